using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.ChangeCapture.Tests.Running;

/// <summary>Goal: whatever happens to captures, a consumer ends with the keys of the store, never hears from a former
/// capture, and gets nothing twice unless one has crashed. Method: the real reactors and processors with the etcd
/// source, in virtual time.</summary>
public sealed class CaptureSimulationTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Takeover_drain_pause_and_removal_lose_nothing()
    {
        await Seeds.ForEachAsync(100, async seed =>
        {
            await using var world = new World(await TestCluster.StartAsync(0, seed));
            await world.PlayAsync(new Random(seed), crashes: seed % 2 is 0);
        });
    }

    [Fact]
    public async Task A_sink_that_is_away_for_ten_minutes_is_a_warning_at_once_and_an_idle_feed_writes_nothing()
    {
        await using var world = new World(await TestCluster.StartAsync(0));
        await world.StartAsync();
        world.Consumer.Before = _ => throw new SinkException("k1 refuses.");
        world.Write("a");

        world.Advance(5);
        Assert.Equal(
            (FeedState.Warning, "AO-CAP-8203", "k1 refuses."), (world.Feed.State, world.Feed.Code, world.Feed.Reason));
        world.Advance(595);
        Assert.InRange(world.Feed.Delay.TotalSeconds, 599, 601);

        world.Consumer.Before = _ => Task.CompletedTask;
        world.Advance(90);
        Assert.Equal((FeedState.Normal, 1), (world.Feed.State, world.Consumer.Changes.Length));
        long revision = world.Revision;
        world.Advance(3_600);
        Assert.Equal(revision, world.Revision);
    }

    [Fact]
    public async Task A_sink_that_hangs_is_a_warning_though_the_wall_clock_is_put_back()
    {
        TestCluster cluster = await TestCluster.StartAsync(0);
        await using var world = new World(cluster);
        await world.StartAsync();
        world.Consumer.Before = _ => Task.Delay(TimeSpan.FromSeconds(20), cluster.Time);
        world.Write("a");
        world.Advance(1);

        cluster.Etcd.ClockOf(world.Feed.Capture!).Jump(TimeSpan.FromHours(-1));
        world.Advance(5);

        Assert.Equal((FeedState.Warning, "AO-CAP-8203"), (world.Feed.State, world.Feed.Code));
    }

    [Fact]
    public async Task A_sink_that_always_needs_five_seconds_is_a_warning_only_until_that_is_known()
    {
        TestCluster cluster = await TestCluster.StartAsync(0);
        await using var world = new World(cluster);
        await world.StartAsync();
        world.Consumer.Before = _ => Task.Delay(TimeSpan.FromSeconds(5), cluster.Time);
        world.Write("a");
        world.Advance(7);

        for (int second = 0; second < 30; second++)
        {
            world.Write("a");
            world.Advance(1);
            Assert.Equal(FeedState.Normal, world.Feed.State);
        }
    }

    [Theory]
    [InlineData(8, 0)]
    [InlineData(20, 1)]
    public async Task A_pause_logs_a_write_that_it_abandons(int writeSeconds, int warnings)
    {
        TestCluster cluster = await TestCluster.StartAsync(0);
        await using var world = new World(cluster);
        await world.StartAsync();
        world.Consumer.Before = _ => Task.Delay(TimeSpan.FromSeconds(writeSeconds), cluster.Time);
        world.Write("a");
        world.Advance(1);

        cluster.Time.Run(() => world.Feeds.PauseAsync("shop"));
        world.Advance(30);

        Assert.Equal(warnings, world.Log.All.Count(line => line.Contains("waiting 10 s", StringComparison.Ordinal)));
    }

    private sealed class World(TestCluster cluster) : IAsyncDisposable
    {
        private static readonly FeedDefinition Definition =
            FeedDefinition.Parse("{ name: shop, source: { type: etcd, prefix: /s/ }, sink: { type: memory } }");

        private readonly FeedKeys _keys = new("default");
        private readonly FeedMeters _meters = new("default");
        private readonly IEtcdClient _etcd = cluster.Etcd.CreateClient("user");
        private readonly List<long> _epochs = [];
        private int _writes;

        public Consumer Consumer { get; } = new();

        public ReferenceTests.Lines Log { get; } = new();

        public long Revision => cluster.Etcd.Revision;

        public FeedView Feed => cluster.Time.Run(() => Feeds.GetAsync("shop"));

        public FeedClient Feeds => new(_etcd, time: cluster.Time);

        public void Advance(double seconds) => cluster.Time.Advance(TimeSpan.FromSeconds(seconds));

        public void Write(string key, bool deletes = false) => cluster.Time.Run(() =>
            Txn.Of(deletes ? Op.Delete($"/s/{key}") : Op.Put($"/s/{key}", $"{++_writes}")).CommitAsync(_etcd.Kv)
                .AsTask());

        public async Task StartAsync()
        {
            for (int count = 0; count < 3; count++)
            {
                await SimulatedCapture.AddAsync(
                    cluster, (_, context, time) => new ProcessSink(this, context, time), _meters, log: Log);
            }

            cluster.Time.Run(() => Feeds.ApplyAsync(Definition));
            Advance(3);
        }

        public async Task PlayAsync(Random random, bool crashes)
        {
            Write("first");
            await StartAsync();
            Consumer.Before = _ => Task.Delay(TimeSpan.FromMilliseconds(random.Next(1, 900)), cluster.Time);
            for (int step = 0; step < 6; step++)
            {
                Traffic(random);
                TestMember busy =
                    cluster.Members.FirstOrDefault(one => one.Name.Equals(Feed.Capture, StringComparison.Ordinal))
                    ?? cluster.Members[0];
                int fault = random.Next(crashes ? 6 : 2);
                await (fault switch
                {
                    0 => cluster.StopAsync(busy),
                    1 => Command(() => Feeds.PauseAsync("shop")),
                    2 => cluster.KillAsync(busy),
                    3 => cluster.IsolateAsync(busy),
                    4 => cluster.PauseAsync(busy),
                    _ => Command(() => Feeds.SnapshotAsync("shop", ["etcd.kv"])),
                });
                Traffic(random);
                Advance(random.Next(2) * 12);
                await (busy.IsPaused ? cluster.ResumeAsync(busy) : busy.IsRunning ? cluster.HealAsync(busy)
                    : cluster.RestartAsync(busy));
                await Command(() => fault is 1 ? Feeds.ResumeAsync("shop") : Task.CompletedTask);
            }

            Advance(60);
            Verify(crashes);
            await Command(() => Feeds.RemoveAsync("shop"));
            Advance(3);
            int sent = Consumer.Changes.Length;
            Write("late");
            Advance(3);
            Assert.Equal(
                (sent, null, null),
                (Consumer.Changes.Length, cluster.Find(_keys.Statuses.At("shop").Key),
                    cluster.Find(_keys.Assignments.At("shop").Key)));
        }

        public ValueTask DisposeAsync()
        {
            _meters.Dispose();
            return cluster.DisposeAsync();
        }

        private Task Command(Func<Task> command)
        {
            cluster.Time.Run(command);
            return Task.CompletedTask;
        }

        private void Traffic(Random random)
        {
            for (int count = 0; count < 4; count++)
            {
                Write($"{random.Next(6)}", deletes: random.Next(4) is 0);
                Advance(random.NextDouble() / 2);
            }
        }

        private void Verify(bool crashes)
        {
            string seed = $"Seed {cluster.Seed}: {Feed}";
            IEnumerable<string> stored =
                cluster.Time.Run(() => _etcd.Kv.GetAsync(KeyRange.Prefix("/s/")).AsTask()).Kvs.Select(
                one => $"{one.Key.ToStringUtf8()},{one.Value.ToStringUtf8()},{one.CreateRevision},"
                    + $"{one.ModRevision},{one.Version},0");
            Change[] all = Consumer.Changes;
            Assert.True(Feed.State is FeedState.Normal && stored.SequenceEqual(Consumer.Rows), seed);
            Assert.True(all.Select(one => one.After?["value"]).OfType<string>().Distinct().Count() == _writes, seed);
            Assert.True(_epochs.SequenceEqual(_epochs.Order()), seed);
            Assert.True(crashes || all.DistinctBy(one => one.Ts).Count() == all.Length, seed);
        }

        /// <summary>The answer to a batch waits for the process, which may be suspended.</summary>
        private sealed class ProcessSink(World world, SinkContext context, TimeProvider time) : IChangeSink
        {
            public async ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
            {
                world._epochs.Add(context.Epoch);
                await world.Consumer.WriteAsync(batch, CancellationToken.None).ConfigureAwait(false);
                await Task.Delay(TimeSpan.FromMilliseconds(1), time, CancellationToken.None).ConfigureAwait(false);
            }

            public ValueTask DisposeAsync() => ValueTask.CompletedTask;
        }
    }
}
