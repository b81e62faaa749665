using ActorOrchestrator.DataMigration;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Gives the errors of the migration libraries the codes, advice and exit codes of <c>ao</c>.</summary>
internal static class MigrationFaults
{
    public static Fault Of(MigrationException failure) => failure.Kind switch
    {
        MigrationFailure.UnknownTask => Lookups.Unknown("task", failure.TaskName, failure.KnownTasks).Fault,
        MigrationFailure.UnknownTable => CliException.Usage(
            "AO-CLI-9131", failure.Reason,
            $"Run `ao task show {ShellWord.Of(failure.TaskName)} --tables` to see all.").Fault,
        MigrationFailure.TaskPaused => new CliException(
            "AO-CLI-9205", failure.Reason, $"Run `ao task resume {failure.TaskName}`.", ExitCodes.Unhealthy).Fault,
        MigrationFailure.TimedOut => new CliException(
            "AO-CLI-9205", failure.Reason, "Check `ao dm status`, or wait longer with --timeout.",
            ExitCodes.StillGoing).Fault,
        MigrationFailure.TaskFailed =>
            Refusal.Of(failure.Code, failure.Reason, failure.Details) with { Exit = ExitCodes.Unhealthy },
        _ => Refusal.Of(failure.Code, failure.Reason, failure.Details),
    };
}
