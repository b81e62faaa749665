using ActorOrchestrator.DataMigration.Keys;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.DataMigration.Master;

/// <content>Log events 4300 to 4399.</content>
internal sealed partial class MasterWatch
{
    private readonly ILogger _log;

    public MasterWatch(DmKeys keys, MigrationOptions options, TimeProvider time, ILogger log)
    {
        (_keys, _options, _time, _log) = (keys, options, time, log);
        _meter.CreateObservableUpDownCounter(
            "actororchestrator.dm.sources", Sources, "{source}", "Sources, by whether a worker serves them.");
        _meter.CreateObservableUpDownCounter(
            "actororchestrator.dm.subtasks", Subtasks, "{subtask}", "Subtasks, by actual stage.");
        _meter.CreateObservableUpDownCounter(
            "actororchestrator.dm.locks", Locks, "{lock}", "Shard DDL locks, by mode and state.");
        _meter.CreateObservableGauge(
            "actororchestrator.dm.lock.age", Ages, "s", "Age of the oldest lock, by mode.");
        SubtaskMeters.AddTo(_meter, SubtasksNow);
        VerifyMeters.AddTo(_meter, VerifiedNow);
    }

    [LoggerMessage(
        4301, LogLevel.Information, "The master is accepting commands as of revision {Revision}.",
        EventName = "MasterReady")]
    private partial void Leading(long revision);

    [LoggerMessage(
        4302, LogLevel.Warning, "{Code} The master is resigning in favor of another member: {Reason}.",
        EventName = "MasterRetired")]
    private partial void Retired(string code, string reason);

    [LoggerMessage(
        4303, LogLevel.Error, "{Code} Component {Component} failed; retrying with backoff.",
        EventName = "ComponentDegraded")]
    private partial void Degraded(string code, string component, Exception cause);

    [LoggerMessage(
        4304, LogLevel.Information, "Component {Component} has recovered.", EventName = "ComponentRecovered")]
    private partial void Recovered(string component);

    [LoggerMessage(4305, LogLevel.Information, "{Subject}: {Cause}", EventName = "MasterDecided")]
    private partial void Decided(string subject, string cause);
}
