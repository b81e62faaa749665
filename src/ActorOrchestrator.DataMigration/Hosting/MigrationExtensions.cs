using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl.Membership;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.ShardDdl.Pessimism;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.DataMigration;

/// <summary>Makes an orchestrator a member of a migration cluster: a master, a worker, or both.</summary>
public static class MigrationExtensions
{
    /// <summary>Lets the process lead the cluster: it schedules sources and coordinates DDLs while it is the leader.
    /// </summary>
    /// <param name="orchestrator">The orchestrator.</param>
    /// <param name="options">How the cluster behaves; all members need the same.</param>
    /// <exception cref="ArgumentException">Options are wrong; the message has all errors.</exception>
    public static OrchestratorOptions AddMigrationMaster(
        this OrchestratorOptions orchestrator, MigrationOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(orchestrator);
        MigrationOptions used = MigrationRules.Checked(options ?? new MigrationOptions());
        var keys = DmKeys.Of(used.Cluster);
        Protect(orchestrator, used.SecretKey);
        used = used.WithKeyOf(() => orchestrator.Client);
        MigrationReactors.AddMaster(
            orchestrator.AddSchema(keys.Schema), keys, used, Components);
        orchestrator.Monitor.Workloads.Add((etcd, time, _) => new TasksWorkload(etcd, used, time));
        return orchestrator.AddActor(MigrationReactors.Master, _ => MasterGuardActor.Props(used.StartTimeout));
    }

    /// <summary>Lets the process serve sources: it moves their data while it holds its session.</summary>
    /// <param name="orchestrator">The orchestrator. Its member gets the name of the worker.</param>
    /// <param name="worker">The worker's name and options.</param>
    /// <param name="options">How the cluster behaves; all members need the same.</param>
    /// <exception cref="ArgumentException">Options are wrong; the message has all errors.</exception>
    public static OrchestratorOptions AddMigrationWorker(
        this OrchestratorOptions orchestrator, MigrationWorkerOptions worker, MigrationOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(orchestrator);
        ArgumentNullException.ThrowIfNull(worker);
        MigrationRules.Check(worker);
        var keys = DmKeys.Of(MigrationRules.Checked(options ?? new MigrationOptions()).Cluster);
        var desk = new WorkerDesk();
        Protect(orchestrator, options?.SecretKey);
        orchestrator.MemberId = worker.Name;
        MigrationReactors.AddWorker(
            orchestrator.AddSchema(keys.Schema), keys,
            new WorkerSetting(worker.Name, worker.Address, worker.Capacity) { Labels = worker.Labels }, desk);
        return orchestrator.AddActor(WorkerReactor.Name, services =>
        {
            TimeProvider time = services?.GetService<TimeProvider>() ?? MigrationDefaults.Clock;
            new WorkerFolder(worker.Folder).Upgrade();
            SecretKey key = options?.SecretKey ?? SecretKey.OfCluster(() => orchestrator.Client);
            ConnectorSet connectors = StoredSecrets.Decrypting(worker.Connectors, key);
            var runners = new RunnerFactory(new Downstreams(time), new FolderFiles(), connectors);
            var maker = new RunnerMaker(runners, new FolderFiles(), worker.Folder, time) { OnDdl = desk.LogDdl };
            if (services?.GetService<ILoggerFactory>() is { } logs)
            {
                desk.LogTo(new EscapingLogger(logs.CreateLogger<WorkerReactor>()));
            }

            return WorkerActor.Props(desk, maker.Make, time);
        });
    }

    /// <summary>Adds a <see cref="MigrationClient"/> as a singleton. It can be injected anywhere, and used once the
    /// orchestrator has started.</summary>
    /// <param name="services">The container.</param>
    /// <param name="orchestrator">The name of the orchestrator whose etcd client it uses.</param>
    /// <param name="options">The cluster's name and secret key, as for its members.</param>
    /// <exception cref="ArgumentException">Options are wrong; the message has all errors.</exception>
    public static IServiceCollection AddMigrationClient(
        this IServiceCollection services, string orchestrator, MigrationOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentException.ThrowIfNullOrEmpty(orchestrator);
        MigrationOptions used = MigrationRules.Checked(options ?? new MigrationOptions());
        return services.AddSingleton(provider =>
        {
            return new MigrationClient(FindEtcd, used, provider.GetService<TimeProvider>()) { By = orchestrator };

            IEtcdClient FindEtcd() => provider.GetKeyedService<IOrchestrator>(orchestrator) is Orchestrator found
                ? found.Setting.Etcd
                : throw new InvalidOperationException(
                    $"There is no orchestrator \"{orchestrator}\". Pass AddMigrationClient the name that you gave to "
                    + "AddActorOrchestrator.");
        });
    }

    /// <summary>The parts of a master, in the order in which they decide.</summary>
    internal static IReadOnlyList<IComponent> Components() =>
    [
        new SchedulerComponent(), new PessimistComponent(), new OptimistComponent(), new MembershipComponent(),
        new EncryptionComponent(),
    ];

    // The application has read the key by itself, so a capture in the same host knows no path that it could refuse.
    private static void Protect(OrchestratorOptions orchestrator, SecretKey? key)
    {
        if (key is not null)
        {
            orchestrator.Secrets.AddRange(key.Disclosures);
        }
    }
}
