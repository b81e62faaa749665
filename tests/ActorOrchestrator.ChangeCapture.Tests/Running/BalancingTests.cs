using ActorOrchestrator.ChangeCapture.Operations;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.ChangeCapture.Tests.Running;

/// <summary>Goal: feeds are spread evenly over the captures, and no move loses or repeats a change. Method: the real
/// reactors and processors with the etcd source, in virtual time.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class BalancingTests
{
    [Fact]
    public async Task Twelve_feeds_are_even_after_a_rolling_restart_and_deliver_each_change_once()
    {
        await Seeds.ForEachAsync(3, async seed =>
        {
            await using World world = await World.StartAsync(captures: 3, feeds: 12, seed);
            foreach (TestMember member in world.Cluster.Members.ToArray())
            {
                world.Write(seconds: 1);
                await world.Cluster.StopAsync(member);
                world.Write(seconds: 1);
                await world.Cluster.RestartAsync(member);

                // Depending on the seed, the next restart comes before, during or after the moves.
                world.Write(seconds: 3 + (seed % 3 * 2));
            }

            world.Write(seconds: 10);

            Assert.Equal([4, 4, 4], world.Loads);
            world.AssertEachChangeArrived(mayRepeat: false);
        });
    }

    [Fact]
    public async Task An_added_capture_gets_running_feeds_and_then_the_cluster_writes_nothing()
    {
        await using World world = await World.StartAsync(captures: 1, feeds: 4);

        await world.AddCaptureAsync();
        world.Write(seconds: 10);

        Assert.Equal([2, 2], world.Loads);
        world.AssertEachChangeArrived(mayRepeat: false);
        world.Advance(120);
        long revision = world.Cluster.Etcd.Revision;
        world.Advance(900);
        Assert.Equal(revision, world.Cluster.Etcd.Revision);
    }

    [Fact]
    public async Task A_capture_that_is_there_only_for_a_moment_gets_no_feed()
    {
        await using World world = await World.StartAsync(captures: 1, feeds: 4);

        TestMember added = await world.AddCaptureAsync();
        world.Advance(3);
        await world.Cluster.StopAsync(added);
        world.Advance(30);

        Assert.Equal(4, world.Starts);
    }

    [Fact]
    public async Task A_feed_moves_even_if_its_capture_never_lets_go()
    {
        await using World world = await World.StartAsync(captures: 1, feeds: 2);
        world.HangsWhenClosed = world.Cluster.Members[0].Name;

        await world.AddCaptureAsync();
        world.Write(seconds: 20);
        Assert.Equal([2], world.Loads);
        world.Advance(25);

        Assert.Equal([1, 1], world.Loads);
        world.AssertEachChangeArrived(mayRepeat: true);
    }

    [Fact]
    public async Task Feeds_that_fail_on_an_added_capture_go_back_and_stay()
    {
        await using World world = await World.StartAsync(captures: 1, feeds: 4);

        world.Broken = (await world.AddCaptureAsync()).Name;
        world.Write(seconds: 30);
        int starts = world.Starts;
        world.Advance(900);

        Assert.Equal([4], world.Loads);
        Assert.Equal(starts, world.Starts);
        world.AssertEachChangeArrived(mayRepeat: false);
    }

    [Fact]
    public async Task The_alert_of_a_failed_feed_keeps_its_age_until_the_feed_runs_on_another_capture()
    {
        await using World world = await World.StartAsync(captures: 0, feeds: 1);
        TestMember broken = await world.AddCaptureAsync();
        world.Broken = broken.Name;
        world.Advance(10);
        Alert alert = Assert.Single(world.Alerts);
        Assert.Equal("AO-CAP-8201", alert.Code);

        await world.Cluster.StopAsync(broken);
        Assert.Contains(alert, world.Alerts);
        await world.Cluster.RestartAsync(broken);
        for (int look = 0; look < 100; look++)
        {
            Assert.Contains(alert, world.Alerts);
            world.Advance(0.1);
        }

        Assert.Equal((2, alert), (world.Starts, Assert.Single(world.Alerts)));
        await world.Cluster.StopAsync(broken);
        await world.AddCaptureAsync();
        world.Advance(10);
        Assert.Empty(world.Alerts);
    }

    [Fact]
    public async Task Waiting_for_a_pause_ends_when_the_last_write_is_in_the_checkpoint()
    {
        await using World world = await World.StartAsync(captures: 1, feeds: 1);
        world.Write(seconds: 1);

        FeedView paused = world.Cluster.Time.Run(async () =>
        {
            await world.Feeds.PauseAsync("f0");
            await world.Feeds.WaitAsync("f0");
            return await world.Feeds.GetAsync("f0");
        });
        world.Advance(5);

        Assert.Equal((FeedState.Stopped, world.ChangesOf("f0")[^1].Ts), (paused.State, paused.CheckpointTs));
    }

    [Fact]
    public async Task Waiting_for_a_snapshot_ends_when_its_rows_are_delivered()
    {
        await using World world = await World.StartAsync(captures: 1, feeds: 1);
        world.Write(seconds: 2);
        world.Advance(3);

        world.Cluster.Time.Run(async () =>
        {
            await world.Feeds.SnapshotAsync("f0", ["etcd.kv"]);
            await world.Feeds.WaitForSnapshotAsync("f0");
        });

        Assert.Contains(world.ChangesOf("f0"), change => change.Kind is ChangeKind.Snapshot);
    }

    private sealed class World(TestCluster cluster) : IAsyncDisposable
    {
        private readonly IEtcdClient _etcd = cluster.Etcd.CreateClient("user");
        private readonly Dictionary<string, Consumer> _consumers = new(StringComparer.Ordinal);
        private readonly List<long> _revisions = [];

        public TestCluster Cluster => cluster;

        public FeedClient Feeds => new(_etcd, time: cluster.Time);

        /// <summary>The capture that cannot create sinks.</summary>
        public string? Broken { get; set; }

        /// <summary>The capture whose sinks never finish closing.</summary>
        public string? HangsWhenClosed { get; set; }

        /// <summary>How often a feed was started on any capture.</summary>
        public int Starts { get; private set; }

        /// <summary>The number of feeds of each capture that has any.</summary>
        public int[] Loads => [.. Views.GroupBy(feed => feed.Capture, StringComparer.Ordinal).Select(on => on.Count())];

        public ImmutableArray<Alert> Alerts => FeedAlerts.ReportOf(Views, cluster.Time.GetUtcNow()).Alerts;

        private ImmutableArray<FeedView> Views => cluster.Time.Run(() => Feeds.ListAsync());

        public static async Task<World> StartAsync(int captures, int feeds, int seed = 1)
        {
            var world = new World(await TestCluster.StartAsync(0, seed));
            for (int count = 0; count < captures; count++)
            {
                await world.AddCaptureAsync();
            }

            foreach (string name in Enumerable.Range(0, feeds).Select(number => $"f{number}"))
            {
                world._consumers[name] = new Consumer();
                world.Cluster.Time.Run(() => world.Feeds.ApplyAsync(FeedDefinition.Parse(
                    $"{{ name: {name}, source: {{ type: etcd, prefix: /s/ }}, sink: {{ type: memory }} }}")));
            }

            world.Advance(3);
            return world;
        }

        public Task<TestMember> AddCaptureAsync() => SimulatedCapture.AddAsync(cluster, CreateSink);

        public void Advance(double seconds) => cluster.Time.Advance(TimeSpan.FromSeconds(seconds));

        public Change[] ChangesOf(string feed) => _consumers[feed].Changes;

        /// <summary>Writes more often than a sink answers, so that each move finds a write in progress.</summary>
        public void Write(int seconds)
        {
            for (int count = 0; count < 5 * seconds; count++)
            {
                _revisions.Add(cluster.Time.Run(() => _etcd.Kv.PutAsync("/s/key", "value").AsTask()).Header.Revision);
                Advance(0.2);
            }
        }

        public void AssertEachChangeArrived(bool mayRepeat)
        {
            Advance(3);
            Assert.All(Views, feed => Assert.Equal(FeedState.Normal, feed.State));
            foreach (string feed in _consumers.Keys)
            {
                IEnumerable<long> arrived = ChangesOf(feed).Select(change => change.Ts);
                Assert.Equal(_revisions, mayRepeat ? arrived.Distinct() : arrived);
            }
        }

        public ValueTask DisposeAsync() => cluster.DisposeAsync();

        private SlowSink CreateSink(string capture, SinkContext context, TimeProvider time)
        {
            Starts++;
            return capture.Equals(Broken, StringComparison.Ordinal)
                ? throw new SinkException("The secret is missing.", isFinal: true)
                : new SlowSink(
                    _consumers[context.Feed], time, () => capture.Equals(HangsWhenClosed, StringComparison.Ordinal));
        }
    }

    private sealed class SlowSink(Consumer consumer, TimeProvider time, Func<bool> hangsWhenClosed) : IChangeSink
    {
        public async ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
        {
            await consumer.WriteAsync(batch, CancellationToken.None).ConfigureAwait(false);
            await Task.Delay(TimeSpan.FromMilliseconds(330), time, CancellationToken.None).ConfigureAwait(false);
        }

        public ValueTask DisposeAsync() => hangsWhenClosed() ? new(new TaskCompletionSource().Task) : default;
    }
}
