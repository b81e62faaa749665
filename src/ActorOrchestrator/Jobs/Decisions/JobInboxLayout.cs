using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Jobs;

/// <summary>The inboxes of jobs: a receiver is a job's spec.</summary>
internal sealed class JobInboxLayout(JobKeys keys) : IInboxLayout
{
    public InboxKeys Inbox => keys.Inbox;

    public EtcdKey PutMarker => keys.PutMarker;

    public EtcdKey ReceiverKey(JobAddress address) => keys.Specs.At(address).Key;

    public EtcdKey ClaimKey(JobAddress address) => keys.Claims.At(address).Key;

    public bool IsBeingDeleted(KeyState receiver) =>
        receiver.Read(keys.Specs.Form) is Lookup<JobSpec>.Found { Value.Deleted: true };

    public bool ShouldRun(KeyState receiver) =>
        receiver.Read(keys.Specs.Form) is Lookup<JobSpec>.Found { Value.ShouldRun: true };

    public Func<TxnResponse, RunningDelivery?> ReadRunningDelivery(JobAddress address, TxnRequest request)
    {
        request.Success.Add(TxnParts.Read(keys.Claims.At(address).Key));
        request.Success.Add(TxnParts.Read(keys.Reports.At(address).Key, withValue: true));
        return answer =>
        {
            KeyState? claim = TxnParts.StateOf(answer.Responses[^2]);
            KeyState? stored = TxnParts.StateOf(answer.Responses[^1]);
            JobReport? report = (stored?.Read(keys.Reports.Form) as Lookup<JobReport>.Found)?.Value;
            return report?.Token == claim?.CreateRevision ? report?.Delivery : null;
        };
    }
}
