namespace ActorOrchestrator.Context.Telemetry;

/// <summary>The latest numbers of a tree: written by its state after each message, read by who measures.</summary>
/// <remarks>Each number is whole by itself; together they may be of two moments.</remarks>
/// <param name="storeRevision">The revision that the client has heard of.</param>
internal sealed class TreeNumbers(Func<long> storeRevision)
{
    private long _revision;
    private int _keys;
    private int _pending;
    private int _badKeys;
    private int _badGroups;

    /// <summary>Up to where the watch has told everything.</summary>
    public long Revision => Volatile.Read(ref _revision);

    /// <summary>How many revisions the store is ahead of what the watch has told.</summary>
    public long Lag => Math.Max(0, storeRevision() - Revision);

    public int Keys => Volatile.Read(ref _keys);

    public int Pending => Volatile.Read(ref _pending);

    public int BadKeys => Volatile.Read(ref _badKeys);

    public int BadGroups => Volatile.Read(ref _badGroups);

    public void Set(long revision, int keys, int pending, int badKeys, int badGroups)
    {
        Volatile.Write(ref _revision, revision);
        Volatile.Write(ref _keys, keys);
        Volatile.Write(ref _pending, pending);
        Volatile.Write(ref _badKeys, badKeys);
        Volatile.Write(ref _badGroups, badGroups);
    }
}
