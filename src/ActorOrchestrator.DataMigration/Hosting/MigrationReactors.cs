using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Reporting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.DataMigration.Hosting;

/// <summary>Adds the reactors of a migration cluster to an orchestrator: the same in production, in tests and in
/// simulations.</summary>
internal static class MigrationReactors
{
    /// <summary>By which its orchestrator knows the reactor of the master.</summary>
    public const string Master = "dm-master";

    // A DDL passes through five to ten ticks, one after the other.
    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(5);

    // Whatever is lost between reactor and runners is said again then.
    private static readonly TimeSpan IdleTickInterval = TimeSpan.FromSeconds(1);

    // A delete is a conflict for who creates a key beside it: work/subtask/stage is such a place, and not all of work/.
    private const int MasterShard = 3;

    public static void AddMaster(
        OrchestratorOptions orchestrator, DmKeys keys, MigrationOptions options,
        Func<IReadOnlyList<IComponent>> components)
    {
        orchestrator.Advanced.Root ??= keys.Root;
        orchestrator.AddReactor(
            Master, keys.Root,
            services => new MasterReactor(keys, options, Watch(services, keys, options), [.. components()]),
            ReactorScope.Owner,
            reactor =>
            {
                Configure(reactor);
                reactor.Advanced.ShardSegments = MasterShard;
                reactor.RestoreGuard = keys.Restore;
            });
    }

    public static void AddWorker(
        OrchestratorOptions orchestrator, DmKeys keys, WorkerSetting setting, IWorkerDesk desk)
    {
        orchestrator.Advanced.Root ??= keys.Root; // Else it would stand beside the others, below what it watches.
        orchestrator.AddReactor(
            WorkerReactor.Name, keys.Work, () => new WorkerReactor(keys, setting, desk), ReactorScope.Member,
            reactor =>
            {
                Configure(reactor);
                reactor.RestoreGuard = keys.Restore;
                reactor.ReportTrouble(() => desk.Refusal);
            });
        orchestrator.AddReactor(
            ReportReactor.Name, keys.ReportsOf(setting.Name), () => new ReportReactor(keys, setting.Name),
            ReactorScope.Member, Configure);
    }

    private static void Configure(ReactorOptions reactor)
    {
        reactor.Advanced.WriteIdentical = true;
        reactor.TickInterval = TickInterval;
        reactor.Advanced.IdleTickInterval = IdleTickInterval;
    }

    private static MasterWatch Watch(IServiceProvider? services, DmKeys keys, MigrationOptions options) => new(
        keys, options, services?.GetService<TimeProvider>() ?? MigrationDefaults.Clock,
        new EscapingLogger(
            services?.GetService<ILoggerFactory>()?.CreateLogger<MasterReactor>() ?? (ILogger)NullLogger.Instance));
}
