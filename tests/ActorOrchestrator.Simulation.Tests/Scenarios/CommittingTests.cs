using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>
/// Goal: S4, S6, S7 and S8: a group is committed wholly and once, as one operation a key, whoever else writes.
/// Method: whole members on the model in virtual time; what was sent is read from the model's history.
/// </summary>
public sealed class CommittingTests
{
    [Fact]
    public async Task S04_Two_workers_that_add_a_thousand_each_make_two_thousand() =>
        Assert.InRange(await AddTogetherAsync(seed: 1, times: 1_000, Interleaved(1)), 100, 10_000);

    [Fact]
    public Task S04_No_increment_is_lost_or_doubled_when_answers_are_lost() =>
        Seeds.ForEachAsync(40, seed => AddTogetherAsync(seed, times: 30, Interleaved(seed)
            .With(new FaultTrigger.Chance(0.05), new Fault.DropResponse(), new FaultMatch("Txn"))
            .With(new FaultTrigger.Chance(0.05), new Fault.DropRequest(), new FaultMatch("Txn"))
            .With(new FaultTrigger.Chance(0.05), new Fault.Reorder(), new FaultMatch("Txn"))));

    [Fact]
    public Task S04_What_follows_a_claim_is_done_once_by_whoever_has_claimed() =>
        Seeds.ForEachAsync(20, async seed =>
        {
            List<long> done = [];
            await using TestCluster cluster = await TestCluster.StartAsync(
                members: 3, seed, o => o.Run((snapshot, _) => Claim(snapshot, done), ReactorScope.Member),
                new ModelEtcdOptions
                {
                    Faults = Interleaved(seed).With(
                        new FaultTrigger.Chance(0.1), new Fault.DropResponse(), new FaultMatch("Txn")),
                });

            await cluster.RunUntilAsync(() => cluster.Get(App.N).OrElse(0) == 30);
            await cluster.AdvanceAsync(TimeSpan.FromSeconds(15));

            Assert.Equal(Enumerable.Range(1, 30).Select(job => (long)job), done.Order());
        });

    [Fact]
    public async Task S06_Patches_of_a_group_compose_and_each_key_is_sent_once()
    {
        SingleKey<string> text = App.Texts.At("a");
        SingleKey<string> there = App.Texts.At("there");
        await using TestCluster cluster = await TestCluster.StartAsync(members: 0, configure: o =>
            o.Run((_, context) => context.Tick > 1 ? TickResult.Nothing : TickResult.Commit(
                PatchGroup.Named("fin")
                    .Mutate(text, _ => Patch.Set("begin"))
                    .Mutate(text, old => Patch.Set(old.OrElse("") + ", go on"))
                    .Mutate(text, _ => Patch.Delete)
                    .Mutate(text, old => Patch.Set(old.OrElse("") + "fin")),
                PatchGroup.Named("renew")
                    .Mutate(there, _ => Patch.Delete)
                    .Mutate(there, old => Patch.Set(old is Lookup<string>.Absent ? "new" : "still there")))));
        cluster.Put(there, "old");

        TestMember member = await cluster.AddMemberAsync();
        await cluster.RunUntilAsync(() => cluster.Get(text) is Lookup<string>.Found);

        Assert.Equal("fin", cluster.Get(text).OrElse(""));
        Assert.Equal("new", cluster.Get(there).OrElse(""));
        TxnRequest sent = cluster.TxnsOf(member).Single(txn => txn.On(text.Key).Length > 0);
        Assert.NotNull(Assert.Single(sent.On(text.Key)).RequestPut);
        Assert.NotNull(Assert.Single(sent.On(there.Key)).RequestPut);
    }

    [Fact]
    public Task S07_A_tree_finishes_when_its_last_groups_are_committed_and_not_before() =>
        Seeds.ForEachAsync(20, async seed =>
        {
            SingleKey<string> first = App.Texts.At("1");
            SingleKey<string> second = App.Texts.At("2");
            await using TestCluster cluster = await TestCluster.StartAsync(members: 0, seed, o => o.Run(
                (_, _) => TickResult.Finish(
                    PatchGroup.Named("append").Mutate(first, old => Patch.Set(old.OrElse("") + "fin")),
                    PatchGroup.Named("delete").Mutate(second, _ => Patch.Delete)),
                configure: reactor => reactor.Advanced.OnFinished = OnFinished.Stop));
            cluster.Put(first, "");
            cluster.Put(second, "x");
            var random = new Random(seed);
            TestMember member = await cluster.AddMemberAsync();

            // Somebody else is faster a few times.
            int writes = 0;
            await cluster.RunUntilAsync(() =>
            {
                string text = cluster.Get(first).OrElse("");
                if (writes < 5 && !text.EndsWith("fin", StringComparison.Ordinal) && random.Next(5) == 0)
                {
                    cluster.Put(first, $"{writes++} ");
                }

                bool isFinished = member.Events.OfType<OrchestratorEvent.TreeFinished>().Any();
                Assert.True(!isFinished || (text.EndsWith("fin", StringComparison.Ordinal)
                    && cluster.Find(second.Key) is null));
                return isFinished;
            });

            OrchestratorEvent.TreeFinished finished = member.Events.OfType<OrchestratorEvent.TreeFinished>().Single();
            Assert.Equal(new FinishReport(2, 0, 0, 0, 0, 0), finished.Report);
        });

    [Fact]
    public async Task S08_A_group_that_waits_holds_nobody_back_and_goes_on_after_a_change_or_a_pause()
    {
        SingleKey<long> answer = App.Numbers.At("answer");
        SingleKey<long> ignored = App.Numbers.At("ignored");
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1, configure: o =>
            o.Run((_, context) => context.Tick > 1 ? TickResult.Nothing : TickResult.Commit(
                PatchGroup.Named("waits for a change")
                    .Require(App.N, old => old is Lookup<long>.Found ? Requirement.Met : Requirement.Retry("no n yet"))
                    .Mutate(answer, _ => Patch.Set(42L)),
                PatchGroup.Named("waits a moment").Mutate(App.Numbers, "late", (_, scope) =>
                    scope.Attempt == 1 ? Patch.RetryLater("not at once") : Patch.Set(1L)),
                PatchGroup.Named("independent")
                    .Mutate(ignored, _ => Patch.Ignore)
                    .Mutate(App.Numbers, "free", _ => Patch.Set(1L)))));
        TestMember member = cluster.Members[0];

        await cluster.RunUntilAsync(() => cluster.Get(App.Numbers, "free") is Lookup<long>.Found);
        Assert.Null(cluster.Find(App.Numbers.At("late").Key));
        TxnRequest sent = cluster.TxnsOf(member).Single(txn => txn.On(App.Numbers.At("free").Key).Length > 0);
        Assert.Empty(sent.On(ignored.Key));
        Assert.DoesNotContain(sent.Compare, compare => compare.Key.Equals(ignored.Key.Bytes));

        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        Assert.Equal(1, cluster.Get(App.Numbers, "late").OrElse(0));
        Assert.Null(cluster.Find(answer.Key));

        cluster.Put(App.N, 1);
        await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(20));
        Assert.Equal(42, cluster.Get(answer).OrElse(0));
    }

    // All members want the same job at the same time.
    private static TickResult Claim(Snapshot snapshot, List<long> done)
    {
        long job = snapshot.Get(App.N).OrElse(0) + 1;
        return job > 30 ? TickResult.Nothing : TickResult.Commit(PatchGroup.Named("claim")
            .Mutate(App.N, old => old.OrElse(0) < job ? Patch.Set(job) : Patch.Abort("APP-0001", "it is taken"))
            .Then(() => done.Add(job)));
    }

    private static FaultPlan Interleaved(int seed) => new FaultPlan(seed, []).With(
        new FaultTrigger.Chance(0.3), new Fault.Delay(TimeSpan.FromMilliseconds(1.5)), new FaultMatch("Txn"));

    /// <returns>How many conflicts there were.</returns>
    private static async Task<long> AddTogetherAsync(int seed, int times, FaultPlan faults)
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 2, seed, o => o.AddReactor(
            "adder", App.Prefix, () => new Adder(times), ReactorScope.Member,
            reactor => (reactor.TickInterval, reactor.Advanced.IdleTickInterval) =
                (TimeSpan.FromMilliseconds(5), Timeout.InfiniteTimeSpan)),
            new ModelEtcdOptions { Faults = faults, HistoryMax = 0 });
        Func<long>[] conflicts = [.. cluster.Members.Select(member => member.Measure("txn.conflicts"))];

        await cluster.RunUntilAsync(() => cluster.Get(App.N).OrElse(0) >= 2 * times, TimeSpan.FromMinutes(10));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(15));

        Assert.Equal(2 * times, cluster.Get(App.N).OrElse(0));
        Assert.All(cluster.Members, member => Assert.Empty(member.Faults));
        return conflicts.Sum(count => count());
    }

    /// <summary>Adds 1 so many times, and no more.</summary>
    private sealed class Adder(int times) : IReactor
    {
        private int _done;

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            _done += context.Settled.Count(group => group.Outcome is GroupOutcome.Committed);
            return _done < times ? TickResult.Commit(App.Add(App.N)) : TickResult.Nothing;
        }
    }
}
