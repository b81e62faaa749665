using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Messaging;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Finds the owners of jobs by their claims.</summary>
internal sealed class OwnerDirectory(JobHost host) : IOwnerDirectory
{
    public long LocalLease => host.Lease;

    // Two reads each, within etcd's 128 operations.
    public int MaxLookups => 50;

    public static string WhyOff(JobSpec? spec) => spec switch
    {
        null => "there is no such job",
        { Deleted: true } => "it is being deleted",
        { Finished: true } => "it has finished",
        { Failed: not null } => "it has failed",
        _ => "it is paused",
    };

    public KeyPrefix MailboxOf(long lease) => host.Keys.Mailbox(lease);

    public EtcdKey MarkerOf(long lease) => host.Keys.Marker(lease);

    public void LookUp(JobAddress[] addresses, Action<OwnerLookup[]> then, CancellationToken stop) =>
        _ = LookUpAsync(addresses, then, stop);

    private async Task LookUpAsync(JobAddress[] addresses, Action<OwnerLookup[]> then, CancellationToken stop)
    {
        bool wasDeclaring = !host.Setting.DeclaredJobsStored.Task.IsCompleted;
        var request = new TxnRequest();
        foreach (JobAddress address in addresses)
        {
            request.Success.Add(TxnParts.Read(host.Keys.Specs.At(address).Key, withValue: true));
            request.Success.Add(TxnParts.Read(host.Keys.Claims.At(address).Key, withValue: true));
        }

        var results = new OwnerLookup[addresses.Length];
        try
        {
            TxnResponse read = await host.Setting.Etcd.Kv
                .TxnAsync(request, new CallOptions { Repeat = RepeatRule.Idempotent }, stop).ConfigureAwait(false);
            for (int i = 0; i < addresses.Length; i++)
            {
                KeyState? spec = TxnParts.StateOf(read.Responses[2 * i]);
                KeyState? claim = TxnParts.StateOf(read.Responses[(2 * i) + 1]);
                var job = new StoredJob(host.Keys, addresses[i], spec, claim, ReportKey: null, Checkpoint: null);
                results[i] = OwnerOf(job, isBeingStored: wasDeclaring && IsDeclaredHere(addresses[i]));
            }
        }
        catch (Exception failure)
        {
            Array.Fill(results, new OwnerLookup.Unavailable($"etcd has failed ({StoreFailure.Of(failure).Text})"));
        }

        host.Later(() => then(results));
    }

    private static OwnerLookup OwnerOf(StoredJob job, bool isBeingStored) => job switch
    {
        { SpecKey: null } when isBeingStored => new OwnerLookup.Unavailable("it is not stored yet"),
        { SpecKey: null } => new OwnerLookup.Refused("AO-JOB-0301", WhyOff(spec: null)),
        { Spec.ShouldRun: false } => new OwnerLookup.Refused("AO-JOB-0321", WhyOff(job.Spec)),
        { OwnerSession: { } owner } => new OwnerLookup.Found(owner),
        _ => new OwnerLookup.Unavailable("it is not running"),
    };

    private bool IsDeclaredHere(JobAddress address) => host.Setting.Options.Jobs.Exists(kind =>
        kind.Name.Equals(address.Kind, StringComparison.Ordinal) && kind.Options.Declared.ContainsKey(address.Id));
}
