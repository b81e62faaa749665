using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Tells one <c>--wait</c> whether subtasks that were stopped work again.</summary>
/// <remarks>A subtask that meets its error again runs for a moment first, and may apply the events before the faulty
/// one. So it works only when it has caught up, or when a later report shows progress since it began to run. A paused
/// subtask counts too, because a pause removes a failure from the report, but not its cause.</remarks>
internal sealed class Recovery
{
    private readonly Dictionary<string, long> _firstEvents = new(StringComparer.Ordinal);

    /// <param name="before">The subtask before the command.</param>
    /// <param name="now">The same subtask after it.</param>
    /// <returns>Null if it works, or is stopped or waiting.</returns>
    /// <exception cref="CliException">It has failed since the command.</exception>
    public string? MissingOf(SubtaskView before, SubtaskView now)
    {
        if (before.Health is not (HealthState.Failed or HealthState.Paused))
        {
            return null;
        }

        // Until its worker acts, its report still has the failure that it was resumed from.
        string source = now.Config.Source;
        if (now is { Health: HealthState.Failed, Code: not "" } && now.Since != before.Since)
        {
            string again = before.Health is HealthState.Failed ? " again" : "";
            throw new CliException(Refusal.Of(now.Code, now.Reason, [$"It has failed{again} on source {source}."]));
        }

        bool isUnproven =
            now.Stage is Stage.New || (now is { Health: HealthState.Normal, Unit: "sync" } && !Works(now));
        return isUnproven ? $"Task {now.Config.Task} has made no progress on {source} yet." : null;
    }

    private bool Works(SubtaskView running)
    {
        _firstEvents.TryAdd(running.Config.Source, running.Events);
        return (running.Figures.IsCaughtUp ?? running.Percent is not < 100)
            || running.Events > _firstEvents[running.Config.Source];
    }
}
