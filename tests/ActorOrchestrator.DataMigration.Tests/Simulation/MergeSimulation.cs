using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.ShardDdl.Pessimism;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.DataMigration.Tests.Simulation;

/// <summary>A whole migration from its first command to the last row, with the faults of a seed.</summary>
internal sealed partial class MergeSimulation : IAsyncDisposable
{
    private const int Sources = 3;

    private static readonly ImmutableArray<string> Tables = ["orders", "customers"];

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Flow = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(15);

    private readonly MergeWorld _world;
    private readonly Random _random;
    private readonly MigrationCluster _migration;
    private readonly Downstreams _downstreams;
    private readonly ITimer _watch;
    private readonly List<string> _tooEarly = [];
    private DownstreamState? _seen;

    private MergeSimulation(TestCluster cluster, MergeWorld world)
    {
        (_world, _random) = (world, new Random(cluster.Seed));
        _downstreams = new Downstreams(cluster.Time);
        var factory = new RunnerFactory(
            _downstreams, world.IsRelayed ? new CopiesOnly(world.Files) : world.Files);
        _migration = new MigrationCluster(
            cluster,
            () => [new SchedulerComponent(), new PessimistComponent(), new OptimistComponent()],
            folder => new RunnerMaker(factory, world.Files, folder, cluster.Time));
        _watch = cluster.Time.CreateTimer(_ => Watch(), null, Look, Look);
    }

    public TestCluster Cluster => _migration.Cluster;

    /// <summary>Starts nodes, sources and tasks. No event has happened yet.</summary>
    public static async Task<MergeSimulation> StartAsync(
        int nodes, int rows, int seed, bool hasConflict = false, bool isRelayed = false)
    {
        var world = new MergeWorld(rows, seed, hasConflict) { IsRelayed = isRelayed };
        world.Begin();
        var simulation = new MergeSimulation(await TestCluster.StartAsync(members: 0, seed), world);
        for (int i = 0; i < nodes; i++)
        {
            await simulation._migration.AddAsync();
        }

        var client = new MigrationClient(simulation.Cluster.Etcd.CreateClient("user"), time: simulation.Cluster.Time);
        foreach (MigrationCommand command in world.Commands())
        {
            if (command is MigrationCommand.StartTask)
            {
                await simulation.UntilBoundAsync();
            }

            Task<MigrationReply> asked = client.AskAsync(command, TimeSpan.FromMinutes(1));
            await simulation.Cluster.RunUntilAsync(() => asked.IsCompleted);
            Assert.True(await asked is MigrationReply.Accepted, $"{command}: {await asked}");
        }

        return simulation;
    }

    /// <summary>Lets events happen, and now and then something go wrong.</summary>
    /// <param name="faults">How many; they are over at the end.</param>
    /// <param name="harm">What goes wrong with a member; null is anything.</param>
    public async Task RunAsync(int faults, Func<TestMember, Task>? harm = null)
    {
        // Events come while somebody stands still, too: he wakes up with work that others have done meanwhile.
        await using ITimer feeding = Cluster.Time.CreateTimer(
            _ => _world.Feed(_random.Next(Sources), Cluster.Time.GetUtcNow()), null, Flow, Flow);
        while (!_world.IsFed || faults > 0)
        {
            await Cluster.AdvanceAsync(TimeSpan.FromMilliseconds(_random.Next(50, 2_000)));
            if (faults > 0)
            {
                faults--;
                await (harm ?? HarmAsync)(Cluster.Members[_random.Next(Cluster.Members.Count)]);
            }
        }
    }

    /// <summary>Lets the first source add a column that the others add with another type, and take it back when they
    /// wait for that.</summary>
    public async Task QuarrelAsync()
    {
        FeedHalves(0..Sources, isFirst: true);
        await Cluster.AdvanceAsync(Calm);
        FeedHalves(1..Sources, isFirst: false);
        await Cluster.AdvanceAsync(Calm);
        Assert.Contains(
            OptimistLocks.View(MigrationCluster.Keys, await ReadAsync(), new(), Cluster.Time.GetUtcNow()),
            one => one.State is "detected");
        FeedHalves(0..1, isFirst: false);
    }

    /// <summary>Waits until all is merged, and compares it with the sources.</summary>
    public async Task ExpectMergedAsync()
    {
        TimeSpan until = Cluster.Time.Elapsed + Patience;
        DownstreamState found = DownstreamState.Empty;
        string[] faults = ["Nothing was merged."];
        while (faults.Length > 0 && Cluster.Time.Elapsed < until)
        {
            await Cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
            DownstreamState now = await LookAsync();
            if (!ReferenceEquals(found, now))
            {
                found = now;
                faults = [.. FaultsOf(now)];
            }
        }

        Assert.True(
            faults.Length == 0, $"Seed {Cluster.Seed}: {string.Join('\n', faults.Take(5))}\n{await ExplainAsync()}");

        Assert.True(_tooEarly.Count == 0, $"Seed {Cluster.Seed}: {string.Join('\n', _tooEarly.Take(5))}");

        // Nothing stirs afterwards, and nothing is left behind.
        await Cluster.AdvanceAsync(Calm);
        Assert.Equal([], FaultsOf(await LookAsync()));
        Snapshot last = await ReadAsync();
        Assert.Empty(last.All(MigrationCluster.Keys.PessimistOperations));
        Assert.Empty(last.All(MigrationCluster.Keys.OptimistInfos));
    }

    /// <summary>Each log has one copy, where its source is served, and only what is needed is in it.</summary>
    public async Task ExpectCopiesAsync()
    {
        Snapshot snapshot = await ReadAsync();
        ISourceFiles files = _world.Files;
        foreach ((string source, ServingRecord serving) in snapshot.All(MigrationCluster.Keys.Serving))
        {
            ImmutableArray<string> log = files.List($"/events/{source}/log");
            Assert.True(log.Length > 1);
            string last = files.ReadText($"/events/{source}/log/{log[^1]}");
            foreach (string copy in Cluster.Members.Select(member => $"/{member.Name}/relay/{source}"))
            {
                string[] wanted = copy.StartsWith($"/{serving.Worker}/", StringComparison.Ordinal) ? [last] : [];
                Assert.Equal(wanted, files.List(copy).Select(name => files.ReadText($"{copy}/{name}")));
            }
        }

        Assert.Equal(Sources, snapshot.All(MigrationCluster.Keys.RelayCopies).Count());
    }

    /// <summary>The DDLs that have changed a merged table.</summary>
    public async Task<string[]> ExecutedAsync(string table) =>
    [
        .. from ddl in (await LookAsync()).History
           where ddl.Outcome is HistoryOutcome.Executed && ddl.Target == new TableName("shop", table)
               && ddl.Sql.StartsWith("ALTER", StringComparison.Ordinal)
           select ddl.Sql,
    ];

    public async ValueTask DisposeAsync()
    {
        await _watch.DisposeAsync();
        await _migration.DisposeAsync();
    }

    private void Watch()
    {
        // In memory it has ended when it returns.
        DownstreamState now = LookAsync().Result;
        if (!ReferenceEquals(now, _seen))
        {
            _seen = now;
            _tooEarly.AddRange(_world.TooEarly(now));
        }
    }

    private async Task<DownstreamState> LookAsync() =>
        await _downstreams.At(new TargetDatabase("memory", "merged")).ReadAsync(CancellationToken.None);

    private IEnumerable<string> FaultsOf(DownstreamState state) => Tables.SelectMany(
        table => state.Tables.GetValueOrDefault(new TableName("shop", table)) is { } merged
            ? _world.Differences(table, merged)
            : [$"There is no {table}."]);

    private void FeedHalves(Range sources, bool isFirst)
    {
        for (int source = sources.Start.Value; source < sources.End.Value; source++)
        {
            _world.FeedHalf(source, isFirst, Cluster.Time.GetUtcNow());
        }
    }

    /// <summary>A task starts on sources that have a worker.</summary>
    private async Task UntilBoundAsync()
    {
        while ((await ReadAsync()).All(MigrationCluster.Keys.Serving).Count() < Sources)
        {
            await Cluster.AdvanceAsync(TimeSpan.FromMilliseconds(100));
        }
    }

    private async Task<Snapshot> ReadAsync()
    {
        Task<Snapshot> reading = Snapshot.ReadAsync(
            Cluster.Etcd.CreateClient("reader"), MigrationCluster.Keys.Root, CancellationToken.None);
        await Cluster.RunUntilAsync(() => reading.IsCompleted);
        return await reading;
    }

    /// <summary>What people would look at.</summary>
    private async Task<string> ExplainAsync()
    {
        Snapshot snapshot = await ReadAsync();
        DateTimeOffset now = Cluster.Time.GetUtcNow();
        var options = new MigrationOptions();
        return string.Join('\n',
        [
            .. SubtaskView.Of(SchedulerView.Of(MigrationCluster.Keys, snapshot), now).Select(
                one => $"{one.Config.Task} {one.Config.Source} {one.Worker} {one.Stage} {one.Position} {one.Code} "
                    + $"{one.Reason} {string.Join(' ', one.Parked)}"),
            .. PessimistLocks.View(MigrationCluster.Keys, snapshot, options, now)
                .Concat(OptimistLocks.View(MigrationCluster.Keys, snapshot, options, now))
                .Select(one => $"{one.Id} {one.State} {string.Join(';', one.Ddls)} {one.Reason}"),
            .. Cluster.Log.TakeLast(10).Select(line => $"{line}"),
        ]);
    }
}
