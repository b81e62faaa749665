using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Inboxes;

/// <summary>The inbox of a job, with the segment that takes its new commands.</summary>
/// <param name="tail">Null if the job does not exist.</param>
internal sealed class JobTarget(InboxGate gate, InboxDemand prepared, InboxTail? tail) : IInboxTarget
{
    public JobAddress Path => prepared.Path;

    public InboxKeys Keys => gate.Keys;

    public JobException? FindAbsence(bool isOwn)
    {
        if (tail is null)
        {
            return InboxGate.NoSuchJob(Path);
        }

        // A job that is being deleted may finish its last handler, which may set its own next reminder.
        return tail.IsDeleted && !isOwn ? InboxGate.BeingDeleted(Path) : null;
    }

    public JobException? TryReserve(InboxDemand demand) =>
        demand.FindOversized("InboxLimit") ?? gate.TryReserve(demand);

    public string NameOf(OutgoingMessage command) => InboxKeys.CommandName(tail!.Segment, command.Stamp);

    /// <summary>Requires that the job is as it was seen, so its deletion has not begun since, and that its segment is
    /// still open. So all commands of a segment are committed before those of the next one.</summary>
    public Action? Require(TxnRequest request, IEnumerable<OutgoingMessage> messages, TxnBatch batch, bool readsGuards)
    {
        var key = KeyRange.Single(tail!.Key);
        request.Compare.Add(Guard.ModRevision(KeyRange.Single(tail.SpecKey)).EqualTo(tail.SpecModified));
        request.Compare.Add(Guard.Version(key).EqualTo(tail.Segment));
        request.Failure.Add(Op.Get(key));
        if (readsGuards && prepared.Source is DemandSource.Outside)
        {
            request.Failure.Add(Op.Get(new RangeRequest { Key = tail.SpecKey, KeysOnly = true }));
        }

        if (!gate.IsSegmentFull(Path) || !batch.TryCloseSegment(Path))
        {
            return null;
        }

        request.Success.Add(Op.Put(key.Key, Google.Protobuf.ByteString.Empty));
        return () => gate.Advance(Path, tail, tail.Segment + 1);
    }

    public JobException? FindRefusal(IEnumerable<OutgoingMessage> messages, Dictionary<string, KeyValue> found) => null;

    // Release 0.3.0 deletes a job without its ids, and those do not count for a later job.
    public bool HasSameReceiver(Dictionary<string, KeyValue> found) =>
        found.GetValueOrDefault(tail!.SpecKey.ToStringUtf8())?.CreateRevision == tail.SpecCreated;

    public bool Learn(Dictionary<string, KeyValue> found)
    {
        long segment = found.GetValueOrDefault(Keys.Tail(Path))?.Version ?? 0;
        if (segment > tail!.Segment)
        {
            gate.Advance(Path, tail, segment);
        }

        return segment > tail.Segment;
    }

    public void Forget() => gate.Forget(Path);
}
