namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>One watch of a stream. Only the stream's loop touches it.</summary>
internal sealed class Watcher(long id, WatchedKeys keys)
{
    public long Id => id;

    public WatchedKeys Keys => keys;

    /// <summary>The first revision that it was not told of yet. Above the newest one for a watch of the future
    /// (H2).</summary>
    public long Next { get; set; }

    /// <summary>Whether it reads the history, and not what is published.</summary>
    public bool IsBehind { get; set; }

    public bool IsCanceled { get; set; }

    /// <summary>Whether it wants the pair before each change.</summary>
    public bool WithBefore { get; init; }

    public bool WithFragments { get; init; }

    public bool WithProgress { get; init; }

    public bool WithoutPuts { get; init; }

    public bool WithoutDeletes { get; init; }

    /// <summary>H9: whether it was told of an event since the last time that progress was due.</summary>
    public bool IsBusy { get; set; }

    /// <summary>What it is told of the revision that is being sorted.</summary>
    public List<WatchEvent>? Found { get; set; }

    /// <summary>H7: whether the filters leave an event of its keys.</summary>
    public bool Wants(in WatchEvent told) => told.Change.IsTombstone ? !WithoutDeletes : !WithoutPuts;

    /// <summary>H2, H9: whether it hears of revisions as they are published, and the store has come to where it
    /// begins.</summary>
    /// <param name="revision">The newest one that was published.</param>
    public bool IsThere(long revision) => !IsBehind && Next <= revision + 1;

    /// <summary>It has to read the history from some revision on.</summary>
    public void FallBehind(long missedFrom)
    {
        Next = Math.Max(Next, missedFrom);
        IsBehind = true;
    }
}
