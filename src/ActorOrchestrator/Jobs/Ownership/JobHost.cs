using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>The session of a process, as the owners of its jobs share it. Activations, inboxes and messaging get only
/// the <see cref="LoopContext"/>.</summary>
internal sealed class JobHost : LoopContext
{
    public JobHost(ICarrier carrier, OrchestratorSetting setting)
        : base(carrier, setting)
    {
        Keys = new JobKeys(setting.Reserved.Root);
        Txns = new JobTxns(Keys);
        Activations = new ActivationTable(this);
        Contended = new ContendedClaims(this);
        ClaimLeases = new ClaimLeases(this);
        Alarms = new InboxAlarms(this);
        Inboxes = new InboxContext(this, new EtcdCommitStore(setting.Etcd), new JobInboxLayout(Keys), Alarms)
        {
            OtherDestinations = [setting.Entities.DestinationOfSaves],
        };
    }

    public JobKeys Keys { get; }

    public JobTxns Txns { get; }

    public ActivationTable Activations { get; }

    public ContendedClaims Contended { get; }

    public WriteQueue Writers { get; } = new();

    public ClaimLeases ClaimLeases { get; }

    public InboxAlarms Alarms { get; }

    public InboxContext Inboxes { get; }

    /// <summary>Null while jobs may not run.</summary>
    public SessionStarted? Session { get; set; }

    /// <summary>The lease of the session; 0 if there is none.</summary>
    public long Lease => Session?.Session.LeaseId ?? 0;

    public bool IsDraining => Activations.IsDraining;

    /// <summary>How many loops the next request waits for; see <see cref="LoopJob.Commit"/>.</summary>
    public int AwaitedLoops { get; set; }

    /// <summary>Whether this process takes part in the election.</summary>
    public bool IsCandidate { get; set; }

    /// <summary>When the current session began, if an earlier one of this process had ended; else null.</summary>
    public TimeSpan? ReconnectedAt { get; set; }

    public void TellRoot(ILocalMessage message) => Carrier.TellParent(message);
}
