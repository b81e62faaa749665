using ActorOrchestrator.Testing;

namespace ActorOrchestrator.Tests.Reactors;

/// <summary>
/// Goal: each key is looked at when it has changed or is due, and one that fails delays no other.
/// Method: a reactor that copies numbers below ten, ticked by hand.
/// </summary>
public sealed class KeyReactorTests
{
    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/copy/");
    private static readonly KeySchema Schema = KeySchema.Under(Prefix);
    private static readonly KeyFamily<string, long> Numbers = Schema.Table<string, long>("number/{id}", Codec.Int64);
    private static readonly KeyFamily<string, long> Copies = Schema.Table<string, long>("copy/{id}", Codec.Int64);

    private readonly Copier _copier = new();
    private readonly ReactorTester _tester;

    public KeyReactorTests() => _tester = new ReactorTester(_copier, Prefix);

    [Fact]
    public void It_looks_at_what_has_changed_and_at_nothing_else()
    {
        _tester.Put(Numbers, "a", 1);
        _tester.Put(Numbers, "b", 2);
        Assert.Equal("a b", Tick());
        Assert.Equal("", Tick());
        _tester.Put(Numbers, "b", 3);
        Assert.Equal("b", Tick());
        Assert.Equal((1, 3), (_tester.Get(Copies, "a").OrElse(0), _tester.Get(Copies, "b").OrElse(0)));

        _tester.Delete(Numbers.At("a").Key);
        Assert.Equal("-a", Tick());
        Assert.False(_tester.Get(Copies, "a").TryGet(out _));
    }

    [Fact]
    public void A_key_that_throws_delays_no_other_and_is_looked_at_again_later_and_later()
    {
        _tester.Put(Numbers, "a", 1);
        _tester.Put(Numbers, "bad", 13);
        _tester.Put(Numbers, "c", 3);

        TickReport report = _tester.Tick();

        Assert.IsType<GroupOutcome.Committed>(report["copy/c"]);
        var fault = Assert.IsType<GroupOutcome.Aborted>(report["Copier/bad"]);
        Assert.Equal(("AO-TXN-3021", "InvalidOperationException: 13 is too much."), (fault.Code, fault.Reason));
        _ = _copier.Seen();
        Assert.Equal("", Tick());
        Assert.Equal("bad", TickAfter(seconds: 1));
        Assert.Equal("", TickAfter(seconds: 1));
        Assert.Equal("bad", TickAfter(seconds: 1));
        _tester.Put(Numbers, "bad", 5);
        Assert.Equal("bad", Tick());
        Assert.Equal("", TickAfter(seconds: 60));
    }

    [Fact]
    public void A_key_that_gives_up_is_no_other_case()
    {
        _tester.Put(Numbers, "a", 99);
        _tester.Put(Numbers, "b", 1);

        TickReport report = _tester.Tick();

        Assert.IsType<GroupOutcome.Aborted>(report["Copier/a"]);
        Assert.IsType<GroupOutcome.Committed>(report["copy/b"]);
    }

    [Fact]
    public void A_refused_group_is_tried_again()
    {
        _tester.Put(Numbers, "a", 1);
        _ = Tick();
        _tester.Settle("copy/a", new GroupOutcome.Undetermined("AO-TXN-3003", "test"));

        Assert.Equal("", Tick());
        Assert.Equal("a", TickAfter(seconds: 1));
    }

    [Fact]
    public void A_key_can_ask_to_be_looked_at_again()
    {
        _tester.Put(Numbers, "a", 0);

        var first = Assert.IsType<TickResult.Continue>(_tester.Tick().Result);

        Assert.Equal(TimeSpan.FromSeconds(10), first.RequeueAfter);
        _ = _copier.Seen();
        Assert.Equal("", TickAfter(seconds: 9));
        Assert.Equal("a", TickAfter(seconds: 1));
    }

    [Fact]
    public void Another_key_and_members_can_lead_to_it()
    {
        _tester.Put(Numbers, "a", 1);
        _tester.Put(Numbers, "b", 2);
        _ = Tick();
        _tester.Put(Copies, "b", 7);
        Assert.Equal("b", Tick());

        _tester.Join("m1");
        Assert.Equal("a b", Tick());
        _tester.Join("m1", "elsewhere");
        Assert.Equal("", Tick());
        _tester.Leave("m1");
        _tester.Join("m1");
        Assert.Equal("a b", Tick());
    }

    [Fact]
    public void A_sweep_takes_several_ticks_and_a_key_that_changes_meanwhile_goes_first_and_once()
    {
        for (int i = 0; i < 3_003; i++)
        {
            _tester.Put(Numbers, $"{i:d5}", 5);
        }

        var first = Assert.IsType<TickResult.Continue>(_tester.Tick().Result);
        Assert.Equal((3_000, true), (first.Groups.Length, first.HasBacklog));
        _ = _copier.Seen();
        _tester.Put(Numbers, "03001", 6);
        _tester.Put(Numbers, "new", 6);
        _tester.Delete(Numbers.At("03002").Key);

        Assert.False(Assert.IsType<TickResult.Continue>(_tester.Tick().Result).HasBacklog);
        Assert.Equal("03001 -03002 new 03000", _copier.Seen());
    }

    [Fact]
    public void Slow_keys_end_a_tick_by_time_and_each_kind_of_work_has_its_turn()
    {
        var clock = new HandClock();
        _copier.OnKey = () => clock.Advance(TimeSpan.FromSeconds(1));
        var tester = new ReactorTester(new Timed(_copier, clock), Prefix);
        Array.ForEach(["a", "b", "c", "d"], id => tester.Put(Numbers, id, 0));
        tester.Tick();
        Assert.Equal("a", _copier.Seen());

        clock.Advance(TimeSpan.FromSeconds(10));
        Array.ForEach(["x", "y"], id => tester.Put(Numbers, id, 0));
        tester.Tick();

        Assert.Equal("x a b", _copier.Seen());
    }

    [Fact]
    public void A_key_that_asks_for_the_end_of_time_stops_no_other()
    {
        _tester.Put(Numbers, "a", -1);
        _tester.Put(Numbers, "b", 0);

        Assert.Equal(["a b", "b"], [TickAfter(1), TickAfter(10)]);
    }

    [Fact]
    public void It_ticks_once_a_minute_without_changes_unless_somebody_says_it()
    {
        var options = new OrchestratorOptions();
        options.AddReactor<Copier>(Prefix).AddReactor<Hosting.Teller>(Prefix)
            .AddReactor("made", Prefix, () => new Copier());

        Assert.All(options.Reactors, reactor => reactor.Make(null));

        Assert.Equal(
            [TimeSpan.FromMinutes(1), TimeSpan.Zero, TimeSpan.FromMinutes(1)],
            options.Reactors.Select(reactor => reactor.Options.IdleDefault));
    }

    private string Tick()
    {
        _tester.Tick();
        return _copier.Seen();
    }

    private string TickAfter(int seconds)
    {
        _tester.Clock.Advance(TimeSpan.FromSeconds(seconds));
        return Tick();
    }

    /// <summary>Gives a reactor a clock that moves within a tick.</summary>
    private sealed class Timed(IReactor inner, TimeProvider clock) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) =>
            inner.Tick(snapshot, context with { Clock = clock, Elapsed = clock.GetElapsedTime(0) });
    }

    private sealed class Copier() : KeyReactor<string, long>(Numbers)
    {
        private readonly List<string> _seen = [];

        public Action? OnKey { get; set; }

        protected override bool FollowsMembers => true;

        public string Seen()
        {
            string seen = string.Join(' ', _seen);
            _seen.Clear();
            return seen;
        }

        protected override KeyResult Reconcile(string id, long value, Snapshot snapshot, TickContext context)
        {
            _seen.Add(id);
            OnKey?.Invoke();
            return value switch
            {
                0 => KeyResult.Done.Again(TimeSpan.FromSeconds(10)),
                -1 => KeyResult.Done.Again(TimeSpan.MaxValue),
                99 => throw new OperationCanceledException("It was given up."),
                > 10 => throw new InvalidOperationException($"{value} is too much."),
                _ => KeyResult.Commit(PatchGroup.Named($"copy/{id}").Mutate(Copies, id, _ => Patch.Set(value))),
            };
        }

        protected override KeyResult Removed(string id, Snapshot snapshot, TickContext context)
        {
            _seen.Add($"-{id}");
            return KeyResult.Commit(PatchGroup.Named($"drop/{id}").Mutate(Copies, id, _ => Patch.Delete));
        }

        protected override IEnumerable<string> Affected(KeyChange change, Snapshot snapshot) =>
            Copies.TryParse(change.Key, out string? id) && snapshot.Get(Copies, id).OrElse(0) is 7 ? [id] : [];
    }
}
