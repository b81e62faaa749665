using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.ShardDdl.Pessimism;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.DataMigration.Tests.Simulation;

/// <summary>A whole migration cluster in one process and in virtual time: masters, workers, store, sources and
/// downstream. Each node is master and worker.</summary>
internal sealed class MigrationCluster : IAsyncDisposable
{
    private readonly Dictionary<string, SimulatedCrew> _crews = new(StringComparer.Ordinal);
    private readonly Func<string, RunnerMaker> _maker;
    private readonly Func<IReadOnlyList<IComponent>> _components;
    private readonly Random _random;
    private int _users;

    /// <param name="cluster">Without members.</param>
    /// <param name="components">What the master does.</param>
    /// <param name="maker">Makes the runners of a node; it gets its folder.</param>
    public MigrationCluster(
        TestCluster cluster, Func<IReadOnlyList<IComponent>> components, Func<string, RunnerMaker> maker)
    {
        (Cluster, _components, _maker) = (cluster, components, maker);
        _random = new Random(cluster.Seed);
    }

    public static DmKeys Keys { get; } = DmKeys.Of("default");

    public TestCluster Cluster { get; }

    public MigrationOptions Options { get; init; } = new();

    /// <summary>How long a process that has lost its session goes on before it notices.</summary>
    public TimeSpan LossNoticedAfter { get; init; }

    /// <summary>A cluster with all that a master does, and runners of event logs in memory.</summary>
    public static async Task<MigrationCluster> StartAsync(
        int nodes, MemoryFiles? files = null, ModelEtcdOptions? etcd = null, TimeSpan lossNoticedAfter = default)
    {
        TestCluster cluster = await TestCluster.StartAsync(members: 0, etcd: etcd);
        files ??= new MemoryFiles();
        var downstreams = new Downstreams(cluster.Time);
        var factory = new RunnerFactory(downstreams, files);
        var migration = new MigrationCluster(
            cluster,
            () => [new SchedulerComponent(), new PessimistComponent(), new OptimistComponent()],
            folder => new RunnerMaker(factory, files, folder, cluster.Time))
        {
            Downstreams = downstreams,
            LossNoticedAfter = lossNoticedAfter,
        };
        for (int i = 0; i < nodes; i++)
        {
            await migration.AddAsync();
        }

        return migration;
    }

    /// <summary>Where tasks write to.</summary>
    public Downstreams? Downstreams { get; private init; }

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();

    /// <summary>What the process of a node runs.</summary>
    public SimulatedCrew CrewOf(TestMember member) => _crews[member.Name];

    /// <summary>Asks for something, and does not move the time.</summary>
    public Task<MigrationReply> Ask(MigrationCommand command) =>
        new MigrationClient(Cluster.Etcd.CreateClient($"user-{++_users}"), time: Cluster.Time).AskAsync(command);

    /// <summary>Asks for something that must be accepted: so it also shows that the leader works.</summary>
    public async Task AskAsync(MigrationCommand command)
    {
        Task<MigrationReply> asked = Ask(command);
        await Cluster.RunUntilAsync(() => asked.IsCompleted);
        Assert.True(await asked is MigrationReply.Accepted, $"{await asked}");
    }

    public async Task AddAsync()
    {
        string name = $"node-{Cluster.Members.Count + 1}";
        TestMember? member = null;
        member = await Cluster.AddMemberAsync(options => Configure(options, name, () => member!));
        Guard(member);
    }

    /// <summary>What <see cref="MasterGuardActor"/> is in production.</summary>
    private void Guard(TestMember member)
    {
        var patience = new MasterPatience(Options.StartTimeout);
        Task<OrchestratorStatus>? asking = null;
        Cluster.Time.CreateTimer(
            _ =>
            {
                if (!member.IsRunning || member.IsPaused)
                {
                    return;
                }

                if (asking is { IsCompletedSuccessfully: true } && patience.WhyResign(asking.Result) is { } reason)
                {
                    _ = member.Send(new OrchestratorProtocol.Resign(reason));
                }

                asking = member.Send(new OrchestratorProtocol.GetStatus());
            },
            null, Limits.PatienceLook, Limits.PatienceLook);
    }

    /// <summary>Called at each start of the node's process.</summary>
    private void Configure(OrchestratorOptions options, string name, Func<TestMember> member)
    {
        _crews.GetValueOrDefault(name)?.Kill();
        var crew = new SimulatedCrew(member, _maker($"/{name}").Make, Cluster.Time, new Random(_random.Next()))
        {
            LossNoticedAfter = LossNoticedAfter,
        };
        _crews[name] = crew;
        MigrationReactors.AddMaster(options, Keys, Options, _components);
        MigrationReactors.AddWorker(options, Keys, new WorkerSetting(name, $"sim://{name}"), crew);
    }
}
