using ActorOrchestrator.Campaign;
using ActorOrchestrator.Dashboard.Views;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Follows the keys of the election, so that no tenure is missed between two looks. It costs one watch.
/// </summary>
internal sealed class ElectionWatch(Subject subject, ClusterObserver observer, TimeProvider time, ILogger log)
{
    /// <summary>By their create revisions: the first one leads.</summary>
    private readonly SortedList<long, KeyValue> _queue = [];

    /// <summary>Watches until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        string? told = null;
        while (true)
        {
            try
            {
                await WatchAsync(stop);
            }
            catch (EtcdException failed) when (!failed.Code.Equals(told, StringComparison.Ordinal))
            {
                told = failed.Code;
                log.WatchFailed(failed.Code, failed.Message);
            }
            catch (EtcdException)
            {
                // It has been logged once, and the page shows it.
            }

            await Task.Delay(Limits.WatchPause, time, stop);
        }
    }

    private async Task WatchAsync(CancellationToken stop)
    {
        RangeResponse found = await subject.Etcd.Kv.GetAsync(subject.Election, cancellationToken: stop);
        _queue.Clear();
        foreach (KeyValue candidate in found.Kvs)
        {
            _queue[candidate.CreateRevision] = candidate;
        }

        observer.Tenures.Leads(First(since: null));
        observer.Outdate();
        await using IEtcdWatcher watcher =
            subject.Etcd.Watch.Open(new WatchSpec(subject.Election) { StartRevision = found.Header.Revision + 1 });
        await foreach (WatchBatch batch in watcher.ReadAllAsync(stop))
        {
            foreach (IGrouping<long, Event> revision in batch.Events.GroupBy(change => change.Kv.ModRevision))
            {
                await ApplyAsync(revision, stop);
            }
        }
    }

    private async Task ApplyAsync(IGrouping<long, Event> revision, CancellationToken stop)
    {
        DateTimeOffset now = time.GetUtcNow();
        KeyValue? before = _queue.Values.FirstOrDefault();
        foreach (Event change in revision)
        {
            if (change.Type is Event.Types.EventType.Put)
            {
                _queue[change.Kv.CreateRevision] = change.Kv;
            }
            else if (_queue.Values.FirstOrDefault(one => one.Key.Equals(change.Kv.Key)) is { } gone)
            {
                _queue.Remove(gone.CreateRevision);
            }
        }

        Tenure? next = First(now);
        if (before?.CreateRevision == next?.Term)
        {
            return;
        }

        if (before is not null)
        {
            TenureEnding why = await EndingAsync(before, revision.Key, stop);
            observer.Tenures.Ends(now, why);
            observer.Log.Add(News.Of(TenureOf(before, null) with { Ending = why }, now));
        }

        observer.Tenures.Leads(next);
        observer.Outdate();
        observer.Log.Add(next is null ? [] : [News.Of(next, now)]);
    }

    // A resignation is one transaction with its note; the end of a lease takes the member's key along.
    private async Task<TenureEnding> EndingAsync(KeyValue leader, long revision, CancellationToken stop)
    {
        try
        {
            TxnResponse then = await Txn.Of(
                Op.Get(new RangeRequest { Key = subject.Resigned, Revision = revision }),
                Op.Get(new RangeRequest
                {
                    Key = subject.Members.Key,
                    RangeEnd = subject.Members.End,
                    Revision = revision,
                    Limit = Limits.Members,
                })).CommitAsync(subject.Etcd.Kv, new CallOptions { Deadline = Limits.ReadWait }, stop);
            return then.Responses[0].ResponseRange.Kvs is [var note]
                && note.Value.ToStringUtf8().Equals(ResignedText.Of(leader.CreateRevision), StringComparison.Ordinal)
                ? TenureEnding.Resigned
                : then.Responses[1].ResponseRange.Kvs.Any(member => member.Lease == leader.Lease)
                    ? TenureEnding.KeyDeleted
                    : TenureEnding.SessionLost;
        }
        catch (EtcdException)
        {
            return TenureEnding.Unknown; // The revision is compacted, or etcd is away again.
        }
    }

    private Tenure? First(DateTimeOffset? since) => _queue.Values is [var first, ..] ? TenureOf(first, since) : null;

    private Tenure TenureOf(KeyValue candidate, DateTimeOffset? since) =>
        new(candidate.CreateRevision, subject.MemberOf(candidate).Id ?? KeyText.Of(candidate.Key), since);
}
