using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Watching;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Hands the changes of published revisions to the watches, each revision whole and once.</summary>
/// <param name="from">The first revision that was not handed over yet.</param>
internal sealed class RevisionFeed(long from)
{
    private readonly List<Record> _revision = [];
    private long _next = from;

    /// <summary>Tells everything up to the newest revision of a view.</summary>
    public void Tell(WatchHub hub, IHistory view)
    {
        if (view.Revision < _next)
        {
            return;
        }

        long position = view.PositionOf(_next);
        for (ReadOnlySpan<Record?> run = view.ReadAt(position); !run.IsEmpty; run = view.ReadAt(position))
        {
            foreach (Record? change in run)
            {
                // Nothing of this can be compacted yet.
                Add(change ?? throw new InvalidOperationException(
                    "A change was dropped before it was published."), hub);
            }

            position += run.Length;
        }

        Flush(hub);
        _next = view.Revision + 1;
    }

    private void Add(Record change, WatchHub hub)
    {
        if (_revision.Count > 0 && _revision[^1].Main != change.Main)
        {
            Flush(hub);
        }

        _revision.Add(change);
    }

    private void Flush(WatchHub hub)
    {
        hub.Publish(System.Runtime.InteropServices.CollectionsMarshal.AsSpan(_revision));
        _revision.Clear();
    }
}
