using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Reporting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.DataMigration.Hosting;

/// <content>Log events 4200 to 4299.</content>
internal sealed partial class WorkerDesk
{
    private const int MaxLoggedSql = 1_000;

    private ILogger _log = NullLogger.Instance;

    /// <summary>Where to log, once there is a container.</summary>
    public void LogTo(ILogger log) => _log = log;

    /// <summary>Called by runners, on their threads.</summary>
    public void LogDdl(SubtaskConfig subtask, DdlChange ddl)
    {
        string sql = ddl.Sql.Length > MaxLoggedSql ? $"{ddl.Sql[..MaxLoggedSql]}…" : ddl.Sql;
        DdlDone(subtask.Task, subtask.Source, ddl.IsSkipped ? "skipped" : "applied", ddl.Position, sql);
    }

    private void Log(SubtaskChange change)
    {
        (string task, string source) = (change.Id.IsRelay ? "(relay)" : change.Id.Task, change.Id.Source);
        switch (change.Health)
        {
            case HealthState.Failed:
                Failed(change.Code, task, source, change.Position, change.Reason);
                break;
            case HealthState.Retrying:
                Retrying(change.Code, task, source, change.Reason);
                break;
            case HealthState.Waiting:
                Waiting(task, source, change.Reason);
                break;
            case null:
                Gone(task, source);
                break;
            case { } health:
                Changed(task, source, health, change.Unit, change.Position);
                break;
        }
    }

    [LoggerMessage(
        4201, LogLevel.Warning, "{Code} The leader refused this worker; retrying: {Reason}",
        EventName = "WorkerRefused")]
    private partial void Refused(string code, string reason);

    [LoggerMessage(
        4202, LogLevel.Information, "Task {Task} on {Source} is {State}: unit {Unit}, position {Position}.",
        EventName = "SubtaskChanged")]
    private partial void Changed(string task, string source, HealthState state, string unit, string position);

    [LoggerMessage(4203, LogLevel.Information, "Task {Task} on {Source} waits: {Reason}", EventName = "SubtaskWaiting")]
    private partial void Waiting(string task, string source, string reason);

    [LoggerMessage(
        4204, LogLevel.Warning, "{Code} Task {Task} on {Source} is retrying: {Reason}", EventName = "SubtaskRetrying")]
    private partial void Retrying(string code, string task, string source, string reason);

    [LoggerMessage(
        4205, LogLevel.Error, "{Code} Task {Task} on {Source} has failed at position {Position}: {Reason}",
        EventName = "SubtaskFailed")]
    private partial void Failed(string code, string task, string source, string position, string reason);

    [LoggerMessage(
        4206, LogLevel.Information, "Task {Task} on {Source} no longer runs on this worker.",
        EventName = "SubtaskGone")]
    private partial void Gone(string task, string source);

    [LoggerMessage(
        4207, LogLevel.Information, "Task {Task} on {Source} has {Outcome} the DDL at {Position}: {Sql}",
        EventName = "SubtaskDdl")]
    private partial void DdlDone(string task, string source, string outcome, LogPosition position, string sql);
}
