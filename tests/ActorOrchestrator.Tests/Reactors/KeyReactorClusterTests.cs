using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.Tests.Reactors;

/// <summary>
/// Goal: a key that is due gets its turn, whatever has happened to its reactor before.
/// Method: a cluster in virtual time whose bells ring every ten seconds; the store counts how often one has rung.
/// </summary>
public sealed class KeyReactorClusterTests
{
    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/tower/");
    private static readonly KeySchema Schema = KeySchema.Under(Prefix);
    private static readonly KeyFamily<string, long> Bells = Schema.Table<string, long>("bell/{id}", Codec.Int64);
    private static readonly KeyFamily<string, long> Stuck = Schema.Table<string, long>("stuck/{id}", Codec.Int64);
    private static readonly KeyFamily<string, long> Broken = Schema.Table<string, long>("broken/{id}", Codec.Int64);
    private static readonly KeyFamily<string, DateTimeOffset> Rung =
        Schema.Table<string, DateTimeOffset>("rung/{id}", Codec.DateTimeOffset);

    [Fact]
    public async Task A_key_that_is_due_is_looked_at_without_a_change()
    {
        await using TestCluster cluster = await StartAsync();

        await cluster.AdvanceAsync(TimeSpan.FromSeconds(95));

        Assert.Equal(10, TimesOf(cluster));
    }

    [Fact]
    public async Task A_key_whose_group_was_refused_is_looked_at_again()
    {
        await using TestCluster cluster = await StartAsync();
        cluster.Put(Stuck, "a", 1);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(20));
        Assert.Equal(1, TimesOf(cluster));

        cluster.Delete(Stuck.At("a").Key);

        await cluster.RunUntilAsync(() => TimesOf(cluster) == 3);
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    public async Task A_requeue_is_a_duration_whatever_happens_to_the_wall_clock(int hours)
    {
        var poller = new Poller();
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 1, configure: options => options.AddReactor("poller", Prefix, () => poller));
        cluster.Put(Bells, "a", 10);
        await cluster.RunUntilAsync(() => poller.Polls == 1);

        cluster.Etcd.ClockOf(cluster.Members[0].Name).Jump(TimeSpan.FromHours(hours));
        cluster.Put(Stuck, "tick", 1);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(9));
        Assert.Equal(1, poller.Polls);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(2));
        Assert.Equal(2, poller.Polls);
    }

    [Fact]
    public async Task The_next_leader_goes_on()
    {
        await using TestCluster cluster = await StartAsync();

        await cluster.KillAsync(await cluster.LeaderAsync());

        await cluster.RunUntilAsync(() => TimesOf(cluster) == 4);
    }

    [Fact]
    public async Task A_reactor_that_has_thrown_forgets_no_key()
    {
        await using TestCluster cluster = await StartAsync();
        cluster.Put(Broken, "b", 1);
        await cluster.RunUntilAsync(() => cluster.Log.Any(line => line.Message.Contains("It is broken.")));

        cluster.Delete(Broken.At("b").Key);

        await cluster.RunUntilAsync(() => TimesOf(cluster) == 3);
    }

    [Fact]
    public async Task A_process_that_stops_does_not_wait_for_a_key_that_is_due_later()
    {
        await using TestCluster cluster = await StartAsync(ReactorScope.Member);

        IDrainReply reply = await cluster.Members[0].AskAsync(new OrchestratorProtocol.Drain());

        Assert.IsType<OrchestratorProtocol.Drained>(reply);
    }

    private static async Task<TestCluster> StartAsync(ReactorScope scope = ReactorScope.Owner)
    {
        TestCluster cluster = await TestCluster.StartAsync(
            members: scope is ReactorScope.Owner ? 2 : 1,
            configure: options => options.AddReactor<Ringer>(Prefix, scope));
        cluster.Put(Bells, "a", 10);
        await cluster.RunUntilAsync(() => TimesOf(cluster) == 1);
        return cluster;
    }

    private static long TimesOf(TestCluster cluster) => cluster.Find(Rung.At("a").Key)?.Version ?? 0;

    private sealed class Poller() : KeyReactor<string, long>(Bells)
    {
        public int Polls { get; private set; }

        protected override KeyResult Reconcile(string id, long value, Snapshot snapshot, TickContext context)
        {
            Polls++;
            return KeyResult.Done.Again(TimeSpan.FromSeconds(value));
        }
    }

    private sealed class Ringer() : KeyReactor<string, long>(Bells)
    {
        protected override KeyResult Reconcile(string id, long value, Snapshot snapshot, TickContext context) =>
            snapshot.Get(Rung, id).TryGet(out DateTimeOffset last) && last.AddSeconds(value) > context.Now
                ? KeyResult.Done.Again(last.AddSeconds(value) - context.Now)
                : KeyResult.Commit(PatchGroup.Named($"ring/{id}")
                    .Require(Stuck, id, stuck => stuck.TryGet(out _)
                        ? Requirement.Abort("APP-0001", "It is stuck.")
                        : Requirement.Met)
                    .Mutate(Rung, id, _ => Patch.Set(context.Now)));

        protected override IEnumerable<string> Affected(KeyChange change, Snapshot snapshot) =>
            Broken.TryParse(change.Key, out _) ? throw new InvalidOperationException("It is broken.")
            : Rung.TryParse(change.Key, out string? id) ? [id]
            : [];
    }
}
