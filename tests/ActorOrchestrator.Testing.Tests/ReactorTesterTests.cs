using Google.Protobuf;

namespace ActorOrchestrator.Testing.Tests;

/// <summary>
/// Goal: a tick by hand is one of production, but for etcd, actors and time.
/// Method: reactors that are a function, one for each thing that a reactor gets or answers.
/// </summary>
public sealed class ReactorTesterTests
{
    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/app/");
    private static readonly KeySchema Schema = KeySchema.Under(Prefix);
    private static readonly KeyFamily<string, long> Numbers = Schema.Table<string, long>("number/{id}", Codec.Int64);

    [Fact]
    public void Groups_are_committed_in_their_order_and_each_wholly_or_not_at_all()
    {
        var tester = new ReactorTester(new Function((_, _) => TickResult.Commit(
            PatchGroup.Named("first").Mutate(Numbers, "a", old => Patch.Set(old.OrElse(0) + 1)),
            PatchGroup.Named("half").Mutate(Numbers, "a", _ => Patch.Delete)
                .Mutate(Numbers, "b", _ => Patch.Abort("APP-0001", "no")),
            PatchGroup.Named("second").Mutate(Numbers, "a", old => Patch.Set(old.OrElse(0) * 10)),
            PatchGroup.Named("same").Mutate(Numbers, "a", old => Patch.Set(old.OrElse(0))),
            PatchGroup.Named("later").Mutate(Numbers, "b", _ => Patch.RetryLater("not yet")),
            PatchGroup.Named("outside").MutateRaw(EtcdKey.Of("/other"), _ => Patch.Delete))), Prefix);
        tester.Put(Numbers, "a", 1);

        TickReport report = tester.Tick();

        Assert.Equal(20, tester.Get(Numbers, "a").OrElse(0));
        Assert.IsType<Lookup<long>.Absent>(tester.Get(Numbers, "b"));
        Assert.Equal(new GroupOutcome.Committed(3, 1), report["first"]);
        Assert.Equal(new GroupOutcome.Aborted("APP-0001", "no"), report["half"]);
        Assert.Equal(new GroupOutcome.Committed(4, 1), report["second"]);
        Assert.Equal(new GroupOutcome.Unchanged(4), report["same"]);
        Assert.Equal(new GroupOutcome.Abandoned("AO-TXN-3020", "not yet"), report["later"]);
        Assert.Equal("AO-TXN-3014", Assert.IsType<GroupOutcome.Rejected>(report["outside"]).Code);
        ArgumentException unknown = Assert.Throws<ArgumentException>(() => report["x"]);
        Assert.Contains("first, ", unknown.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Work_that_a_tick_has_started_learns_when_the_tenure_is_lost()
    {
        TickContext? seen = null;
        var tester = new ReactorTester(
            new Function((_, context) =>
            {
                seen = context;
                return TickResult.Nothing;
            }),
            Prefix);
        tester.MemberId = "b";
        tester.Tick();
        Assert.Equal(("b", true, false), (seen!.MemberId, seen.MayAct(), seen.Lost.IsCancellationRequested));

        tester.Lose();

        Assert.Equal((false, true), (seen.MayAct(), seen.Lost.IsCancellationRequested));
    }

    [Fact]
    public void Only_a_group_that_is_committed_does_what_follows()
    {
        List<string> done = [];
        var tester = new ReactorTester(
            new Function((_, _) => TickResult.Commit(Claim("free"), Claim("taken"))), Prefix);
        tester.Put(Numbers, "taken", 1);

        tester.Tick();

        Assert.Equal(["free"], done);

        PatchGroup Claim(string job) => PatchGroup.Named(job)
            .Mutate(Numbers, job, old => old is Lookup<long>.Absent ? Patch.Set(1L) : Patch.Abort("APP-1", "taken"))
            .Then(() => done.Add(job));
    }

    [Fact]
    public void A_group_that_fits_into_no_transaction_is_rejected()
    {
        var tester = new ReactorTester(
            new Function((_, _) => TickResult.Commit(Enumerable.Range(0, 9).Aggregate(
                PatchGroup.Named("large"), (group, i) => group.Mutate(Numbers, $"{i}", _ => Patch.Set(1L))))),
            Prefix,
            reactor => reactor.Advanced.MaxOps = 8);

        Assert.Equal("AO-TXN-3004", Assert.IsType<GroupOutcome.Rejected>(tester.Tick()["large"]).Code);
        Assert.Equal(0, tester.Snapshot.Count);
    }

    [Fact]
    public void The_reactor_gets_all_that_it_gets_in_production()
    {
        List<(Snapshot Snapshot, TickContext Context)> ticks = [];
        var tester = new ReactorTester(
            new Function((snapshot, context) =>
            {
                ticks.Add((snapshot, context));
                _ = snapshot.Get(Numbers, "bad");
                return TickResult.Commit(
                    PatchGroup.Named("add").Mutate(Numbers, "a", old => Patch.Set(old.OrElse(0) + 1)));
            }),
            Prefix,
            orchestrator: o => o.AddView<Count>());
        tester.Join("node-1", "http://one");
        tester.Tick();
        tester.Clock.Advance(TimeSpan.FromHours(1));
        tester.Send("an input");
        tester.Settle("earlier", new GroupOutcome.Undetermined("AO-TXN-3003", "a test"));
        tester.Put(Numbers.At("bad").Key, ByteString.CopyFromUtf8("x"));
        tester.Draining = true;
        tester.Leave("node-1");
        tester.Tick();

        (Snapshot snapshot, TickContext context) = ticks[1];
        Assert.Equal(TickReasons.First, ticks[0].Context.Reasons);
        Assert.Equal("http://one", ticks[0].Snapshot.Members.Find("node-1")?.Info.Address);
        Assert.Equal((2, TickReasons.Changes | TickReasons.Input | TickReasons.Drain), (context.Tick, context.Reasons));
        Assert.Equal(DateTimeOffset.UnixEpoch.AddHours(1), context.Now);
        Assert.Equal(tester.Fence, context.Fence);
        Assert.True(context.Draining);
        Assert.Equal<object>(["an input"], context.Inputs);
        Assert.Equal(["add", "earlier"], context.Settled.Select(group => group.Name));
        Assert.Equal(["/app/number/a", "/app/number/bad"], snapshot.Changes.Select(change => change.Key.ToString()));
        Assert.Equal(2, snapshot.View<Count>().Changes);
        Assert.True(snapshot.Members.Find("node-1")?.IsLeaving);
        Assert.IsType<Lookup<long>.Malformed>(snapshot.Get(Numbers, "bad"));
        tester.Clock.Advance(TimeSpan.FromSeconds(5));
        tester.Tick();
        Assert.Empty(ticks[2].Snapshot.Members);
        Assert.Contains(Numbers.At("bad").Key, tester.Snapshot.Quarantine.Keys);
    }

    [Fact]
    public void What_the_reactor_throws_comes_out()
    {
        var tester = new ReactorTester(new Function((_, _) => throw new NotSupportedException("a test")), Prefix);

        Assert.Throws<NotSupportedException>(tester.Tick);
    }

    private sealed class Function(Func<Snapshot, TickContext, TickResult> tick) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => tick(snapshot, context);
    }

    private sealed record Count(int Changes) : IView<Count>
    {
        public static Count Empty { get; } = new(0);

        public Count Apply(in KeyChange change) => new(Changes + 1);
    }
}
