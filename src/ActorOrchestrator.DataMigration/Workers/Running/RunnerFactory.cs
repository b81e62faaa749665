using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Makes runners with the source and the target that a subtask names.</summary>
/// <param name="downstreams">The built-in targets.</param>
/// <param name="files">Where event logs are.</param>
/// <param name="connectors">All others.</param>
internal sealed class RunnerFactory(Downstreams downstreams, ISourceFiles files, ConnectorSet? connectors = null)
    : ISubtaskRunnerFactory
{
    public string Flavor => "event-log";

    /// <summary>What is moved may change, and where it goes from now on; shards first have to leave the locks of their
    /// tables, and what is there already belongs to one source and one downstream.</summary>
    public string? WhyNotUpdatable(SubtaskConfig current, SubtaskConfig proposed)
    {
        if (proposed.ShardMode is not ShardMode.None && current.ShardMode == proposed.ShardMode
            && !current.Routes.SequenceEqual(proposed.Routes))
        {
            return "routes of shards cannot change while they share locks. Stop the task, and start it again with the "
                + "new file: it continues where it left off.";
        }

        (string from, string to) = (current.From.Directory, proposed.From.Directory);
        (string What, bool IsSame)[] fixedParts =
        [
            ("task-mode", current.Mode == proposed.Mode),
            ("shard-mode", current.ShardMode == proposed.ShardMode),
            ("the directory of the source", from.Equals(to, StringComparison.Ordinal)),
            ("target-database", current.To with { Unknown = null } == proposed.To with { Unknown = null }),
        ];
        return fixedParts.FirstOrDefault(part => !part.IsSame).What is { } changed
            ? $"{changed} cannot change while data is being migrated; only block-allow-list, filters, routes and "
                + "strictness can. Stop the task, and start it again with --remove-meta."
            : null;
    }

    public ISubtaskRunner Create(RunnerSetting setting)
    {
        SubtaskConfig config = setting.Config;
        var context = new ConnectorContext(config, setting.Epoch, setting.Folder, setting.Time);
        return new SubtaskRunner(setting, NewSource, NewTarget);

        ISource NewSource(ISourceTracker tracker) =>
            connectors?.Sources.GetValueOrDefault(config.Flavor) is { } create ? create(context, tracker)
            : setting.IsEventLog ? new EventLogSource(setting, files)
            : throw Missing($"sources of flavor {config.Flavor}");

        ITarget NewTarget() =>
            connectors?.Targets.GetValueOrDefault(config.To.Kind) is { } create ? create(context)
            : config.To.Kind is "files" or "memory"
                ? new DownstreamTarget(downstreams.At(config.To), config.Task, config.Source)
            : throw Missing($"targets of kind {config.To.Kind}");
    }

    private static RunnerException Missing(string what) => new(
        "AO-WRK-4242",
        $"This worker has no connector for {what}. Check the spelling, or add it to MigrationWorkerOptions.Connectors "
        + "in the worker's program; for MySQL and MariaDB call MigrationWorkerOptions.WithMySql().");
}
