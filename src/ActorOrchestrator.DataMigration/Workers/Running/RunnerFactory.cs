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
    public ISubtaskRunner Create(RunnerSetting setting)
    {
        SubtaskConfig config = setting.Config;
        var context = new ConnectorContext(config, setting.Epoch, setting.Folder, setting.Time)
        {
            StartRevision = setting.StartRevision,
        };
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
        + "in the worker's program; for MySQL and MariaDB call MigrationWorkerOptions.WithMySql().")
    {
        IsWorkerSpecific = true,
    };
}
