using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Context.Telemetry;

/// <summary>Counts, measures and logs what happens to session, campaign and trees as a whole.</summary>
internal sealed partial class OrchestratorTelemetry(
    Instruments instruments, ILoggerFactory logs, string name, string member, Func<string, TimeSpan> slowTick)
{
    private const int ToldFailures = 3;

    public JobTelemetry Jobs => field ??= new(instruments, LogOf("jobs"));

    public ScheduleTelemetry Schedules => field ??= new(instruments, LogOf("schedules"));

    public AlertTelemetry Alerts => field ??= new(instruments, LogOf("alerts"));

    public TreeTelemetry Of(string reactor) => new(instruments, LogOf(reactor), reactor, slowTick(reactor));

    /// <summary>Shows whether this process leads, as the board says at the moment of measuring.</summary>
    public void LeaderIs(ILeadership board) => instruments.IsOwner = () => board.IsLeader;

    /// <summary>Shows how long the session may still be relied on; null if there is none.</summary>
    public void SessionIs(EtcdSession? session) => instruments.SessionRemaining = () =>
        session is not null && session.LeaseRemaining > session.Margin
            ? session.LeaseRemaining - session.Margin
            : TimeSpan.Zero;

    public void CandidateQueued() => LogCandidateQueued(member);

    public void CampaignFailed(string cause, string reason, int before) =>
        Sometimes(before, () => LogCampaignFailed("AO-CAM-1001", cause, reason));

    public void LeadershipWon(FenceToken token)
    {
        Count("won");
        LogLeadershipWon(token.CreateRevision, token.LeaseId);
    }

    public void TenureOver(TenureEnd end)
    {
        Count(end switch
        {
            TenureEnd.GivenBack => "resigned",
            TenureEnd.KeyGone => "key_deleted",
            _ => "session_lost",
        });
        if (end is TenureEnd.KeyGone)
        {
            LogLeaderKeyDeleted("AO-CAM-1002");
        }
    }

    public void ResignRefused(string cause, string reason) => ResignRefused("AO-CAM-1004", cause, reason);

    public void SessionStarted(string incarnation, long leaseId, bool isMember) =>
        LogSessionStarted(incarnation, leaseId, isMember ? member : "standalone trees");

    public void SessionRefused(string cause, string reason, int before) =>
        Sometimes(before, () => LogSessionRefused("AO-SES-1503", cause, reason));

    public void MemberIdTaken(string id) => LogMemberIdTaken("AO-SES-1505", id);

    public void Drained(FinishReport report) => LogDrained(report);

    public void DrainCutOff() => LogDrainCutOff("AO-TXN-3016");

    public void DrainPhaseShort(TimeSpan needed) =>
        LogDrainPhaseShort("AO-TXN-3016", (int)Math.Ceiling(needed.TotalSeconds));

    public void SchemaOlder(long stored, int own) => LogSchemaOlder("AO-TRE-2704", stored, own);

    public void MigrationFailed(string reason) => LogMigrationFailed("AO-TRE-2705", reason);

    public void SchemaNewer(string reason) => LogSchemaNewer("AO-TRE-2703", reason);

    public void TreeGivenUp(string reactor, string code, string reason) => LogTreeGivenUp(reactor, code, reason);

    public void ReactorNotMade(string reactor, Exception fault) => LogReactorNotMade("AO-REA-2502", reactor, fault);

    public void ShellRestarted(string shell, TimeSpan after) => LogShellRestarted("AO-TRE-2706", shell, after);

    public void ShellGivenUp(string shell) => LogShellGivenUp("AO-TRE-2707", shell);

    private EscapingLogger LogOf(string part) => new(logs.CreateLogger($"ActorOrchestrator.{name}.{part}"));

    private void Count(string outcome) =>
        instruments.Campaigns.Add(1, new KeyValuePair<string, object?>("outcome", outcome));

    // What is tried again and again is told at first, and then each time that it has failed twice as often.
    private static void Sometimes(int before, Action tell)
    {
        if (before < ToldFailures || System.Numerics.BitOperations.IsPow2(before))
        {
            tell();
        }
    }
}
