using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>The HashKV that a revision had when it was compacted. etcd keeps it, so that members can be compared at
/// that revision before and after. Thread-safe for <see cref="FindAsync"/>.</summary>
/// <param name="core">Computes beside the section.</param>
internal sealed class CompactionHashes(MemberCore core)
{
    // As in etcd.
    private const int HashesKept = 10;

    // A member that catches up applies compactions faster than it could hash them.
    private const int MaxComputing = 2;

    private ImmutableList<Kept> _kept = [];
    private int _computing;

    /// <summary>A compaction is applied, and has not begun to forget.</summary>
    /// <param name="before">The view right before it.</param>
    /// <param name="revision">Its target.</param>
    public void Keep(StoreView before, long revision)
    {
        // A request for revision 0 means the current one.
        if (revision <= 0 || _computing == MaxComputing)
        {
            return;
        }

        _computing++;
        var hash = new TaskCompletionSource<uint?>(core.Continuation);
        ImmutableList<Kept> kept = _kept.Count == HashesKept ? _kept.RemoveAt(0) : _kept;
        Volatile.Write(ref _kept, kept.Add(new Kept(revision, before.CompactRevision, hash)));
        core.Compute(before.OpenImage(), () => before.HashKv(revision), value =>
        {
            _computing--;
            hash.TrySetResult(value);
        });
    }

    /// <summary>The hash of a compaction's target, and the compact revision that it starts from; null if none is kept.
    /// </summary>
    public async ValueTask<(uint Hash, long CompactRevision)?> FindAsync(long revision) =>
        Volatile.Read(ref _kept).Find(kept => kept.Revision == revision) is { } found
        && await found.Hash.Task.ConfigureAwait(false) is { } hash
            ? (hash, found.CompactRevision)
            : null;

    /// <summary>The member has stopped.</summary>
    public void Close() => _kept.ForEach(kept => kept.Hash.TrySetResult(null));

    private sealed record Kept(long Revision, long CompactRevision, TaskCompletionSource<uint?> Hash);
}
