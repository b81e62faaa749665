using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Tells <c>--wait</c> whether a subtask that was stopped works again. Pure.</summary>
/// <remarks>A subtask that meets its error again runs for a moment first, so its stage does not tell. A paused one
/// counts too, because a pause removes a failure from the report, but not its cause.</remarks>
internal static class Recovery
{
    /// <param name="before">The subtask before the command.</param>
    /// <param name="now">The same subtask after it.</param>
    /// <returns>Null unless it runs, and has neither applied an event nor caught up.</returns>
    /// <exception cref="CliException">It has failed since the command.</exception>
    public static string? MissingOf(SubtaskView before, SubtaskView now)
    {
        if (before.Health is not (HealthState.Failed or HealthState.Paused))
        {
            return null;
        }

        // Until its worker acts, its report still has the failure that it was resumed from.
        if (now is { Health: HealthState.Failed, Code: not "" } && now.Since != before.Since)
        {
            string again = before.Health is HealthState.Failed ? " again" : "";
            throw new CliException(
                Refusal.Of(now.Code, now.Reason, [$"It has failed{again} on source {now.Config.Source}."]));
        }

        bool isCaughtUp = now.Figures.IsCaughtUp ?? now.Percent is not < 100;
        return now is { Health: HealthState.Normal, Unit: "sync" } && !isCaughtUp && now.Events <= before.Events
            ? $"Task {now.Config.Task} has not applied an event on {now.Config.Source} yet."
            : null;
    }
}
