namespace ActorOrchestrator.Entities.Bounds;

/// <summary>The memory that all entities of an orchestrator may use in this process. Thread-safe.</summary>
/// <remarks>Ids cannot leave the memory while their partition runs, so they come first. Of the rest, waiting commands
/// have their own quarter. Otherwise a backlog could leave no room for working it off.</remarks>
/// <param name="limitBytes">For ids, active entities and bodies together.</param>
/// <param name="maxEntityBytes">For active entities and bodies, however few ids there are.</param>
internal sealed class EntityMemory(long limitBytes, long maxEntityBytes)
{
    private readonly Lock _idLock = new();
    private long _idBytes;
    private long _activeBytes;
    private long _bodyBytes;
    private int _partitions;

    /// <summary>Of the active entities and their uncommitted turns.</summary>
    public long ActiveBytes => Volatile.Read(ref _activeBytes);

    /// <summary>Of the bodies of waiting commands.</summary>
    public long BodyBytes => Volatile.Read(ref _bodyBytes);

    public long IdBytes => Volatile.Read(ref _idBytes);

    /// <summary>Up to which a partition may load its ids.</summary>
    public long IdLimit => limitBytes / 8 * 7;

    /// <summary>Up to which the ids of running partitions may grow. A declined partition fills
    /// <see cref="IdLimit"/> again with each attempt, which must not stop a running one.</summary>
    public long RunningIdLimit => limitBytes / 16 * 15;

    public long BodyLimit => EntityLimit / 4;

    public long ActiveLimit => EntityLimit / 4 * 3;

    /// <summary>The part of <see cref="ActiveLimit"/> that each partition may use, whatever the others do.</summary>
    public long FairShare => ActiveLimit / Math.Max(1, Volatile.Read(ref _partitions));

    private long EntityLimit => Math.Min(maxEntityBytes, limitBytes - IdBytes);

    /// <param name="option">See <see cref="AdvancedOrchestratorOptions.EntityMemoryBytes"/>.</param>
    public static EntityMemory Of(long option, long heapBytes) =>
        option > 0 ? new EntityMemory(option, option) : new EntityMemory(heapBytes / 2, heapBytes / 4);

    /// <summary>Changes what the ids of one partition take.</summary>
    /// <returns>False if they would grow beyond the limit. They then take nothing, so that the partitions which ask
    /// next find room, and do not all fail together.</returns>
    public bool TryResizeIds(long from, long to, long limit)
    {
        lock (_idLock)
        {
            long others = _idBytes - from;
            bool fits = to <= from || others + to <= limit;
            Volatile.Write(ref _idBytes, fits ? others + to : others);
            return fits;
        }
    }

    public void AddPartitions(int count) => Interlocked.Add(ref _partitions, count);

    public void AddActive(long bytes) => Interlocked.Add(ref _activeBytes, bytes);

    public void AddBodies(long bytes) => Interlocked.Add(ref _bodyBytes, bytes);
}
