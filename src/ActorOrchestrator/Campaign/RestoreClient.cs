using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.Campaign;

/// <summary>Compares a <see cref="RestoreMark"/> with the store that has it, and writes it.</summary>
internal sealed class RestoreClient(IEtcdClient etcd, RestoreGuard guard, TimeProvider time)
{
    // A server may publish a revision a moment before the Raft index that belongs to it.
    private const int Confirmations = 3;

    /// <summary>Creates the mark, or sets its hold after a restore. Call it before listing the keys.</summary>
    public async Task CheckAsync(CancellationToken stop)
    {
        while (!await HoldIfRestoredAsync(stop).ConfigureAwait(false)
            && !await TryCreateAsync(stop).ConfigureAwait(false))
        {
            // Another process has just created the mark.
        }
    }

    /// <summary>Sets the hold after a restore.</summary>
    /// <returns>False if there is no mark.</returns>
    public async Task<bool> HoldIfRestoredAsync(CancellationToken stop)
    {
        while (await ReadAsync(stop).ConfigureAwait(false) is { Mark: { } mark } read)
        {
            if (mark.IsHeld || !await WasRestoredAsync(read, stop).ConfigureAwait(false))
            {
                return true;
            }

            RestoreMark next = read.HasWorkloads
                ? mark with { IsHeld = true }
                : mark.ContinuedIn(await DescribeStoreAsync(stop).ConfigureAwait(false), time.GetUtcNow());
            if (await TryWriteAsync(next, read.ModRevision, stop).ConfigureAwait(false))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether work is held, or will be as soon as a process checks the mark.</summary>
    public async Task<bool> IsHeldAsync(CancellationToken stop) =>
        await IsHeldAsync(await ReadAsync(stop).ConfigureAwait(false), stop).ConfigureAwait(false);

    /// <summary>Accepts the store as it is, and ends the hold.</summary>
    /// <returns>False if nothing was held.</returns>
    public async Task<bool> ReleaseAsync(CancellationToken stop)
    {
        while (true)
        {
            Reading read = await ReadAsync(stop).ConfigureAwait(false);
            if (!await IsHeldAsync(read, stop).ConfigureAwait(false))
            {
                return false;
            }

            RestoreMark store = await DescribeStoreAsync(stop).ConfigureAwait(false);
            RestoreMark released = read.Mark!.ContinuedIn(store, time.GetUtcNow());
            if (await TryWriteAsync(released, read.ModRevision, stop).ConfigureAwait(false))
            {
                return true;
            }
        }
    }

    private async Task<bool> IsHeldAsync(Reading read, CancellationToken stop) =>
        read.Mark is not null && (read.Mark.IsHeld || await WasRestoredAsync(read, stop).ConfigureAwait(false));

    private async Task<bool> TryCreateAsync(CancellationToken stop)
    {
        try
        {
            RestoreMark store = await DescribeStoreAsync(stop).ConfigureAwait(false);
            return await TryWriteAsync(store, modRevision: 0, stop).ConfigureAwait(false);
        }
        catch (EtcdException full) when (full.Is(EtcdErrorTexts.NoSpace))
        {
            // Running work must survive a full store. The next listing creates the mark.
            return true;
        }
    }

    // The revision is read before the index, which makes their difference an upper bound.
    private async Task<bool> WasRestoredAsync(Reading first, CancellationToken stop)
    {
        for (int i = 0; i < Confirmations; i++)
        {
            ResponseHeader header = i == 0 ? first.Header : (await ReadAsync(stop).ConfigureAwait(false)).Header;
            StatusResponse? status = await StatusAsync(stop).ConfigureAwait(false);
            long? lead = status?.Header.Revision >= header.Revision ? (long)status.RaftIndex - header.Revision : null;
            if (!first.Mark!.IsOfEarlierHistory(new RestoreMark(header.ClusterId, lead)))
            {
                return false;
            }
        }

        return true;
    }

    // The index is read before the revision, which makes their difference a lower bound.
    private async Task<RestoreMark> DescribeStoreAsync(CancellationToken stop)
    {
        StatusResponse? status = await StatusAsync(stop).ConfigureAwait(false);
        ResponseHeader header = (await ReadAsync(stop).ConfigureAwait(false)).Header;
        return new RestoreMark(header.ClusterId, (long?)status?.RaftIndex - header.Revision);
    }

    /// <returns>Null if the server has no Raft index, or tells it only to root.</returns>
    private async Task<StatusResponse?> StatusAsync(CancellationToken stop)
    {
        try
        {
            StatusResponse status = await etcd.Maintenance.StatusAsync(cancellationToken: stop).ConfigureAwait(false);
            return status.RaftIndex == 0 ? null : status;
        }
        catch (EtcdException refused)
            when (refused.Is(EtcdErrorTexts.PermissionDenied) || refused.Status is GrpcStatusCode.Unimplemented)
        {
            return null;
        }
    }

    private async Task<Reading> ReadAsync(CancellationToken stop)
    {
        KeyRange workloads = guard.Workloads.Range;
        var count = new RangeRequest { Key = workloads.Key, RangeEnd = workloads.End, CountOnly = true };
        TxnResponse answer = await Etcd.Txn.Of(Op.Get(KeyRange.Single(guard.Key.Bytes)), Op.Get(count))
            .CommitAsync(etcd.Kv, cancellationToken: stop).ConfigureAwait(false);
        KeyValue? stored = answer.Responses[0].ResponseRange.Kvs.FirstOrDefault();
        return new Reading(
            answer.Header, stored is null ? null : RestoreMark.Read(stored.Value), stored?.ModRevision ?? 0,
            HasWorkloads: answer.Responses[1].ResponseRange.Count > 0);
    }

    private async Task<bool> TryWriteAsync(RestoreMark mark, long modRevision, CancellationToken stop)
    {
        TxnResponse answer = await Etcd.Txn
            .When(Guard.ModRevision(KeyRange.Single(guard.Key.Bytes)).EqualTo(modRevision))
            .Then(Op.Put(guard.Key.Bytes, mark.Write()))
            .CommitAsync(etcd.Kv, new CallOptions { Repeat = RepeatRule.Idempotent }, stop).ConfigureAwait(false);
        return answer.Succeeded;
    }

    private sealed record Reading(ResponseHeader Header, RestoreMark? Mark, long ModRevision, bool HasWorkloads);
}
