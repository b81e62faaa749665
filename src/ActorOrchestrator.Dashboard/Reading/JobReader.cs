using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.Deciding.Jobs;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Lists the jobs when their status has changed. Used by one look at a time.</summary>
/// <remarks>The store's revision says little, since every checkpoint raises it. So one transaction, which returns no
/// key, asks whether a key of the status was written since the last list, and counts those keys to notice a delete.
/// Checkpoints and mail lie outside these ranges.</remarks>
internal sealed class JobReader(Subject subject, TimeProvider time)
{
    // A key that comes just after the transaction, is listed, and goes before the next one leaves no trace.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(30);

    private static readonly CallOptions Call = new() { Deadline = Limits.ReadWait, Repeat = RepeatRule.Idempotent };

    private readonly KeyRange[] _ranges =
        RangesOf(new JobKeys(new ReservedKeys(subject.Root, subject.ReservedPath).Root));
    private JobsLook _jobs = JobsLook.None;
    private long[] _counts = [];
    private long _revision;
    private (long At, long Revision) _listed;

    /// <param name="revision">Of the store, at the start of this look.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<JobsLook> ReadAsync(long revision, CancellationToken stop)
    {
        bool isOld = revision != _listed.Revision && time.GetElapsedTime(_listed.At) > MaxAge;
        if (revision == _revision && !isOld)
        {
            return _jobs;
        }

        RequestOp[] count = [.. _ranges.Select(CountOf)];
        TxnResponse probe = await Txn.When([.. _ranges.Select(one => Guard.ModRevision(one).LessThan(_revision + 1))])
            .Then(count).Else(count).CommitAsync(subject.Etcd.Kv, Call, stop);
        long[] counts = [.. probe.Responses.Select(response => response.ResponseRange.Count)];
        if (counts[0] == 0)
        {
            _jobs = JobsLook.None;
        }
        else if (!probe.Succeeded || !counts.SequenceEqual(_counts) || isOld)
        {
            _jobs = new JobsLook(await subject.Jobs().ListAsync(kind: null, stop));
            _listed = (time.GetTimestamp(), probe.Header.Revision);
        }

        (_revision, _counts) = (probe.Header.Revision, counts);
        return _jobs;
    }

    private static RequestOp CountOf(KeyRange range) =>
        Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, CountOnly = true });

    private static KeyRange[] RangesOf(JobKeys keys) =>
        [RangeOf(keys.Specs), RangeOf(keys.Claims), RangeOf(keys.Waits), RangeOf(keys.Reports)];

    private static KeyRange RangeOf<T>(KeyFamily<string, T> family) =>
        KeyRange.Prefix(ByteString.CopyFrom(family.Head));
}
