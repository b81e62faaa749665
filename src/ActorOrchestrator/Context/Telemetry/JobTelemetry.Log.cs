using System.Diagnostics;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Context.Telemetry;

/// <summary>Counts and logs what happens to jobs and their messages: log events 300 to 399.
/// </summary>
internal sealed partial class JobTelemetry(Instruments instruments, ILogger log)
{
    private readonly ILogger _log = log;

    public ActivitySource Activities => instruments.Activities;

    public void Started(string kind, string job, long token)
    {
        instruments.JobsRunning.Add(1, Kind(kind));
        LogStarted(job, token);
    }

    /// <param name="kind">Of the job.</param>
    /// <param name="job">Its path.</param>
    /// <param name="outcome">stopped, finished, failed or lost.</param>
    public void Ended(string kind, string job, string outcome)
    {
        instruments.JobsRunning.Add(-1, Kind(kind));
        instruments.JobEnds.Add(1, Kind(kind), new("outcome", outcome));
        LogEnded(job, outcome);
    }

    public void Saved(string kind) => instruments.JobSaves.Add(1, Kind(kind));

    /// <param name="kind">Of the job that gets it.</param>
    /// <param name="outcome">stored, direct, duplicate, refused, unknown, acknowledged, failed, retried, given_up or
    /// dead_letter.</param>
    public void CountCommand(string kind, string outcome) =>
        instruments.JobCommands.Add(1, Kind(kind), new("outcome", outcome));

    /// <param name="storing">Returns false for a repeated id.</param>
    public async Task<bool> CountAsync(string kind, Task<bool> storing)
    {
        try
        {
            bool isStored = await storing.ConfigureAwait(false);
            CountCommand(kind, isStored ? "stored" : "duplicate");
            return isStored;
        }
        catch (JobException failure)
        {
            CountCommand(kind, failure.IsOutcomeUnknown ? "unknown" : "refused");
            throw;
        }
    }

    public void EntityActivated(string kind)
    {
        instruments.EntitiesActive.Add(1, Kind(kind));
        instruments.EntityActivations.Add(1, Kind(kind));
    }

    public void EntityPassivated(string kind) => instruments.EntitiesActive.Add(-1, Kind(kind));

    public void CountDeclined(string kind, string reason, int calls) =>
        instruments.DeclinedCalls.Add(calls, Kind(kind), new("reason", reason));

    public void RecordDelay(string kind, TimeSpan delay) =>
        instruments.JobCommandDelay.Record(Math.Max(0, delay.TotalSeconds), Kind(kind));

    /// <param name="failure">Null if it was delivered.</param>
    public void Sent(JobException? failure) => instruments.JobMessages.Add(
        1,
        new KeyValuePair<string, object?>("outcome", failure switch
        {
            null => "delivered",
            { IsOutcomeUnknown: true } => "unknown",
            _ => "refused",
        }));

    [LoggerMessage(302, LogLevel.Error, "{Code} {Job} has failed.", EventName = "JobFailed")]
    public partial void Failed(string code, string job, Exception fault);

    [LoggerMessage(303, LogLevel.Error, "{Code} {Job} was asked to stop, and does not end.", EventName = "JobStuck")]
    public partial void Stuck(string code, string job);

    [LoggerMessage(
        304, LogLevel.Warning,
        "{Code} {Job} has not ended within {Timeout}, and may not act or save any more. If it is an actor that "
            + "ignores or stashes StopJob, add a handler that calls Context.Stop(Self), or set JobOptions.StopMessage. "
            + "Otherwise its code is still running, or is waiting for a save.",
        EventName = "JobStopTimedOut")]
    public partial void StopTimedOut(string code, string job, TimeSpan timeout);

    [LoggerMessage(305, LogLevel.Warning, "{Code} Jobs need attention: {Reason}", EventName = "JobsTroubled")]
    public partial void Troubled(string code, string reason);

    [LoggerMessage(
        306, LogLevel.Warning, "{Code} A fire-and-forget message failed: {Reason}", EventName = "MessageFailed")]
    public partial void MessageFailed(string code, string reason);

    [LoggerMessage(
        307, LogLevel.Error, "{Code} The jobs of this process end with its session, since their host has failed.",
        EventName = "JobHostFailed")]
    public partial void HostFailed(string code, Exception? fault);

    [LoggerMessage(
        308, LogLevel.Warning, "{Code} {Count} accepted messages for {Job} are lost or may be lost: {Reason}.",
        EventName = "MessagesDropped")]
    public partial void MessagesDropped(string code, int count, string job, string reason);

    [LoggerMessage(309, LogLevel.Error, "{Code} {Job} is not retried any more: {Reason}", EventName = "JobGivenUp")]
    public partial void GivenUp(string code, string job, string reason);

    [LoggerMessage(
        311, LogLevel.Warning, "{Code} {Message} for {Job} has failed in attempt {Attempt}, and is retried: {Reason}",
        EventName = "DeliveryFailed")]
    public partial void DeliveryFailed(string code, string message, string job, int attempt, string reason);

    [LoggerMessage(
        312, LogLevel.Error, "{Code} {Message} for {Job} is a dead letter after attempt {Attempt}: {Reason}",
        EventName = "DeadLettered")]
    public partial void DeadLettered(string code, string message, string job, int attempt, string reason);

    [LoggerMessage(
        313, LogLevel.Warning,
        "{Code} {Job} returned during the host's shutdown, so it has finished and does not run again. If it should, "
            + "set JobOptions.Lifetime to Continuous and run ao job resume. Otherwise set it to Once.",
        EventName = "JobFinishedByShutdown")]
    public partial void FinishedByShutdown(string code, string job);

    [LoggerMessage(
        314, LogLevel.Warning,
        "{Code} {Job} was deleted with {Count} commands, reminders and dead letters that it had not handled.",
        EventName = "InboxDeleted")]
    public partial void InboxDeleted(string code, string job, long count);

    [LoggerMessage(
        316, LogLevel.Warning, "{Code} {Message} for {Entity} has failed, and its caller gets the exception.",
        EventName = "CallFailed")]
    public partial void CallFailed(string code, string message, string entity, Exception fault);

    private static KeyValuePair<string, object?> Kind(string kind) => new("kind", kind);

    [LoggerMessage(
        317, LogLevel.Warning,
        "{Code} {Address} does not answer direct calls, so they are stored. Check that it is reachable and has the "
            + "same cluster secret. The last failure: {Cause}",
        EventName = "OwnerUnreachable")]
    public partial void OwnerUnreachable(string code, string address, string cause);

    [LoggerMessage(
        358, LogLevel.Warning,
        "{Code} For 30 seconds, most direct calls to {Kind} had to be stored, because {Reason}.",
        EventName = "CallsDeclined")]
    public partial void CallsDeclined(string code, string kind, string reason);

    [LoggerMessage(
        318, LogLevel.Warning, "{Code} {Count} more such lines about {Kind} were left out.",
        EventName = "LinesLeftOut")]
    public partial void LinesLeftOut(string code, long count, string kind);

    [LoggerMessage(
        319, LogLevel.Warning, "{Code} The state of {Entity} has {Bytes} bytes, which is near the limit of 256 KiB.",
        EventName = "StateNearLimit")]
    public partial void StateNearLimit(string code, string entity, int bytes);

    [LoggerMessage(
        350, LogLevel.Warning, "{Code} {Message} for {Entity} is given up: {Reason}", EventName = "CommandGivenUp")]
    public partial void CommandGivenUp(string code, string message, string entity, string reason);

    [LoggerMessage(
        351, LogLevel.Warning,
        "{Code} The handlers of {Kind} are not checked, because its actor could not be created with the id {Id}.",
        EventName = "HandlersUnchecked")]
    public partial void HandlersUnchecked(string code, string kind, string id, Exception fault);

    [LoggerMessage(
        352, LogLevel.Information, "The projection {Name} applies all states of {Kind}.",
        EventName = "ProjectionRebuilds")]
    public partial void ProjectionRebuilds(string name, string kind);

    [LoggerMessage(
        356, LogLevel.Warning, "{Code} The projection {Name} cannot apply {Entity}, and will retry it: {Reason}",
        EventName = "ProjectionStateFailed")]
    public partial void ProjectionStateFailed(string code, string name, string entity, string reason, Exception fault);

    [LoggerMessage(
        357, LogLevel.Warning, "{Code} A call of the projection {Name} has failed, and will be retried.",
        EventName = "ProjectionCallFailed")]
    public partial void ProjectionCallFailed(string code, string name, Exception fault);

    [LoggerMessage(300, LogLevel.Information, "{Job} starts here, with token {Token}.", EventName = "JobStarted")]
    private partial void LogStarted(string job, long token);

    [LoggerMessage(301, LogLevel.Information, "{Job} has ended here: {Outcome}.", EventName = "JobEnded")]
    private partial void LogEnded(string job, string outcome);
}
