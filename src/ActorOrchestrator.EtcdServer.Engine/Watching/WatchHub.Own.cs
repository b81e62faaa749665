using System.Runtime.CompilerServices;
using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <content>Watches for the server itself.</content>
internal sealed partial class WatchHub
{
    /// <inheritdoc/>
    public async IAsyncEnumerable<IReadOnlyList<Record>> WatchAsync(
        ReadOnlyMemory<byte> key,
        ReadOnlyMemory<byte> end,
        long start,
        [EnumeratorCancellation] CancellationToken stop)
    {
        var watcher = new Watcher(0, WatchedKeys.Of(key.Span, end.Span)) { Next = start, IsBehind = true };
        var feed = new WatchFeed(Options);
        Open(feed);
        Add(watcher.Keys, feed);
        using CancellationTokenRegistration stopping = feed.Alarm.CallOn(stop);
        try
        {
            while (true)
            {
                stop.ThrowIfCancellationRequested();
                List<WatchBatch>? batches = feed.Take(out long missedFrom);
                if (watcher.IsBehind)
                {
                    // The history holds the batches, too.
                    if (LookUp(watcher) is { } missed)
                    {
                        yield return missed;
                    }

                    continue;
                }

                foreach (WatchBatch batch in batches ?? [])
                {
                    if (batch.Revision >= watcher.Next)
                    {
                        watcher.Next = batch.Revision + 1;
                        yield return ChangesOf(batch.Events, watcher.Keys);
                    }
                }

                if (missedFrom != 0)
                {
                    watcher.FallBehind(missedFrom);
                }
                else if (batches is null)
                {
                    await feed.Alarm.WaitAsync().ConfigureAwait(false);
                }
            }
        }
        finally
        {
            Remove(watcher.Keys, feed);
            Close(feed);
        }
    }

    private List<Record>? LookUp(Watcher watcher)
    {
        IHistory history = Newest;
        if (watcher.Next < history.CompactRevision)
        {
            throw new RefusedException(EtcdErrorTexts.Compacted);
        }

        var pass = new HistoryPass(history, Options);
        pass.Add(watcher);
        pass.Run();
        return pass.Readers[0].Events is { } events ? ChangesOf(events, watcher.Keys) : null;
    }

    private static List<Record> ChangesOf(List<WatchEvent> events, WatchedKeys keys)
    {
        var changes = new List<Record>(events.Count);
        foreach (WatchEvent told in events)
        {
            if (keys.Contains(told.Change.KeySpan))
            {
                changes.Add(told.Change);
            }
        }

        return changes;
    }
}
