using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Relaying;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Makes the runners of one worker, each with its place in the worker's folder.</summary>
/// <param name="factory">Makes those of subtasks.</param>
/// <param name="files">Logs, and the worker's folder.</param>
/// <param name="folder">The worker's.</param>
/// <param name="time">The clock.</param>
internal sealed class RunnerMaker(
    ISubtaskRunnerFactory factory, ISourceFiles files, string folder, TimeProvider time)
{
    private readonly WorkerFolder _folder = new(folder);

    /// <inheritdoc cref="RunnerSetting.OnDdl"/>
    public Action<SubtaskConfig, DdlChange>? OnDdl { get; init; }

    public ISubtaskRunner Make(SubtaskOrder order)
    {
        string source = order.Config.Source;
        string copy = _folder.CopyOf(source);
        if (order.Relay is RelayUse.Write or RelayUse.Delete)
        {
            string log = $"{order.Config.From.Directory}/log";
            return new LogRelay(files, order, log, copy, time);
        }

        string own = _folder.Of(new ShardId(order.Config.Task, source));
        var setting = new RunnerSetting(order.Config, order.Epoch + order.EpochOffset, own, time)
        {
            StartRevision = order.StartRevision,
            LogCopy = order.Relay is RelayUse.Read ? copy : "",
            Forced = order.Forced,
            CopyOrder = order.CopyOrder,
            OnDdl = OnDdl,
        };
        return factory.Create(
            order.Statements is { } statements ? setting with { Replaced = statements.Replaced } : setting);
    }
}
