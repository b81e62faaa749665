namespace ActorOrchestrator.Context.Options;

/// <summary>A schedule as the program has added it. Its expression and zone are not checked yet.</summary>
internal sealed record ScheduleDefinition(
    string Name, string Expression, string TimeZone, ScheduleOptions Options,
    Func<ScheduledRun, CancellationToken, Task> Run)
{
    /// <summary>The kind of the jobs that run schedules. Users' kinds cannot have a dot.</summary>
    public const string Kind = "ao.schedules";
}
