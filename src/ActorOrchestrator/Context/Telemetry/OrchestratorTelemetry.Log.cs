using ActorOrchestrator.Etcd.Protocol;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Context.Telemetry;

/// <content>Log events 1000 to 1999, and those of schema versions.</content>
internal sealed partial class OrchestratorTelemetry
{
    private readonly ILogger _log = new EscapingLogger(logs.CreateLogger($"ActorOrchestrator.{name}"));

    /// <summary>For parts of the client that log by themselves.</summary>
    public ILogger Log => _log;

    [LoggerMessage(
        1000, LogLevel.Information, "{Member} joined the election.",
        EventName = "CandidateQueued")]
    private partial void LogCandidateQueued(string member);

    [LoggerMessage(
        1001, LogLevel.Information, "This process leads, with token {Revision} and lease {LeaseId}.",
        EventName = "LeadershipWon")]
    private partial void LogLeadershipWon(long revision, long leaseId);

    [LoggerMessage(
        1002, LogLevel.Information, "Resigning: {Reason}.",
        EventName = "Resigning")]
    public partial void Resigning(string reason);

    [LoggerMessage(
        1003, LogLevel.Warning, "{Code} The leader key was deleted; another member may lead.",
        EventName = "LeaderKeyDeleted")]
    private partial void LogLeaderKeyDeleted(string code);

    [LoggerMessage(
        1005, LogLevel.Warning, "{Code} The leader key could not be deleted ({Cause}): {Reason}",
        EventName = "ResignRefused")]
    private partial void ResignRefused(string code, string cause, string reason);

    [LoggerMessage(
        1006, LogLevel.Information, "Staying out of the election: {Reason}.",
        EventName = "Evicted")]
    public partial void Evicted(string reason);

    [LoggerMessage(
        1007, LogLevel.Information, "Rejoined the election.",
        EventName = "EvictionCancelled")]
    public partial void EvictionCancelled();

    [LoggerMessage(
        1009, LogLevel.Warning, "{Code} A campaign failed ({Cause}); retrying: {Reason}",
        EventName = "CampaignFailed")]
    private partial void LogCampaignFailed(string code, string cause, string reason);

    [LoggerMessage(
        1500, LogLevel.Information, "Session {Incarnation} with lease {LeaseId} has started ({What}).",
        EventName = "SessionStarted")]
    private partial void LogSessionStarted(string incarnation, long leaseId, string what);

    [LoggerMessage(
        1503, LogLevel.Error, "{Code} The session is lost, and all that depends on it is stopped: {Reason}.",
        EventName = "SessionLost")]
    public partial void SessionLost(string code, string reason);

    [LoggerMessage(
        1504, LogLevel.Warning, "{Code} No session ({Cause}); still retrying: {Reason}",
        EventName = "SessionRefused")]
    private partial void LogSessionRefused(string code, string cause, string reason);

    [LoggerMessage(
        1505, LogLevel.Error, "{Code} Another process is registered as {Member}. Give each its own MemberId.",
        EventName = "MemberIdTaken")]
    private partial void LogMemberIdTaken(string code, string member);

    [LoggerMessage(
        1506, LogLevel.Information, "All work is handed over: {Report}.",
        EventName = "Drained")]
    private partial void LogDrained(FinishReport report);

    [LoggerMessage(
        1507, LogLevel.Warning, "{Code} The process stops before all work was handed over.",
        EventName = "DrainCutOff")]
    private partial void LogDrainCutOff(string code);

    [LoggerMessage(
        1520, LogLevel.Warning,
        "{Code} Akka would end the actors during a drain. Set "
        + "akka.coordinated-shutdown.phases.before-service-unbind.timeout = {Seconds}s.",
        EventName = "DrainPhaseShort")]
    private partial void LogDrainPhaseShort(string code, int seconds);

    [LoggerMessage(
        2720, LogLevel.Information,
        "{Code} Version {Stored} is stored, this program has {Own}. It waits until the last older member has left.",
        EventName = "SchemaOlder")]
    private partial void LogSchemaOlder(string code, long stored, int own);

    [LoggerMessage(
        2704, LogLevel.Information, "The stored keys were migrated from version {From} to {To}.",
        EventName = "Migrated")]
    public partial void Migrated(int from, int to);

    [LoggerMessage(
        2706, LogLevel.Error, "{Code} The stored keys could not be migrated to a new version: {Reason}",
        EventName = "MigrationFailed")]
    private partial void LogMigrationFailed(string code, string reason);

    [LoggerMessage(2707, LogLevel.Error, "{Code} {Reason}", EventName = "SchemaNewer")]
    private partial void LogSchemaNewer(string code, string reason);

    [LoggerMessage(
        2708, LogLevel.Error, "{Code} The reactor {Reactor} cannot continue here: {Reason}.",
        EventName = "TreeGivenUp")]
    private partial void LogTreeGivenUp(string reactor, string code, string reason);

    [LoggerMessage(
        2709, LogLevel.Warning, "{Code} The actor {Shell} stopped; restarting in {After}.",
        EventName = "ShellRestarted")]
    private partial void LogShellRestarted(string code, string shell, TimeSpan after);

    [LoggerMessage(
        2710, LogLevel.Error, "{Code} The actor {Shell} has ended too often, and stays off.",
        EventName = "ShellGivenUp")]
    private partial void LogShellGivenUp(string code, string shell);

    [LoggerMessage(
        2711, LogLevel.Warning, "{Code} The reactor {Reactor} could not be created; retrying when it has to run.",
        EventName = "ReactorNotMade")]
    private partial void LogReactorNotMade(string code, string reactor, Exception fault);

    [LoggerMessage(
        2712, LogLevel.Warning, "{Code} etcd refuses the compaction of its history: {Reason}",
        EventName = "CompactionRefused")]
    public partial void CompactionRefused(string code, string reason);
}
