using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Schedules;

/// <summary>A command of a run, as it is stored until it is in the inbox of its job.</summary>
/// <param name="Version">Of the format.</param>
/// <param name="Number">Its position among all commands of the schedule.</param>
/// <param name="DueAt">Of its run.</param>
/// <param name="Message">Addressed to the path of the job.</param>
internal sealed record OutboxCommand(int Version, long Number, DateTimeOffset DueAt, Envelope Message)
{
    public const int Format = 1;
}
