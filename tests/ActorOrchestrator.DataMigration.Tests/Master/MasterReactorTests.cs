using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Master;

/// <summary>
/// Goal: a command is done once and answered with what it did, whatever becomes of it; components neither harm nor
/// overtake each other.
/// Method: the reactor by hand, with components that are functions of the test.
/// </summary>
public sealed class MasterReactorTests
{
    private static readonly DmKeys Keys = DmKeys.Of("default");

    private static readonly MigrationOptions Options = new();

    private readonly RecordingLog _log = new();
    private readonly PlayedComponent _first = new("one");
    private readonly PlayedComponent _second = new("two");
    private readonly ReactorTester _master;

    public MasterReactorTests() => _master = new ReactorTester(
        new MasterReactor(Keys, Options, new MasterWatch(Keys, Options, new HandClock(), _log), _first, _second),
        Keys.Root,
        options => options.Advanced.WriteIdentical = true);

    [Fact]
    public void Components_begin_one_after_the_other_and_commands_wait_for_all()
    {
        _first.Rules = (_, tick) => new Ruling.Accept(tick.Group("done"));
        Ask("c1", new MigrationCommand.RemoveSource("s1"));

        var result = Assert.IsType<TickResult.Continue>(_master.Tick().Result);

        Assert.Equal((1, 0), (_first.Ticks, _second.Ticks));
        Assert.NotNull(result.RequeueAfter);
        Assert.Null(Answer("c1"));

        _master.Tick();

        Assert.Equal((2, 1), (_first.Ticks, _second.Ticks));
        Assert.Equal("", Answer("c1")?.Code);
    }

    [Fact]
    public void An_answer_is_written_with_what_the_command_does()
    {
        Start();
        _second.Rules = (command, tick) => command is MigrationCommand.RemoveWorker remove
            ? new Ruling.Accept(tick.Group("remove")
                .Mutate(Keys.Plans, remove.Name, _ => Patch.Set(new PlanRecord(true))))
            {
                Operation = "o1",
                Notes = ["note"],
            }
            : null;
        Ask("c1", new MigrationCommand.RemoveWorker("w1"));

        _master.Tick();

        Assert.Equal(("", "o1", "note"), (Answer("c1")!.Code, Answer("c1")!.Operation, Answer("c1")!.Details[0]));
        Assert.IsType<Lookup<PlanRecord>.Found>(_master.Get(Keys.Plans, "w1"));
    }

    [Fact]
    public void A_refusal_changes_nothing_else()
    {
        Start();
        _first.Rules = (_, _) => new Ruling.Refuse("AO-SCH-4008", "There is no s1.") { Details = ["why"] };
        Ask("c1", new MigrationCommand.RemoveSource("s1"));

        _master.Tick();

        Assert.Equal(("AO-SCH-4008", "There is no s1."), (Answer("c1")!.Code, Answer("c1")!.Message));
        Assert.Equal(1, _master.Snapshot.Count);
    }

    [Fact]
    public void Commands_with_something_in_common_are_decided_one_after_the_other()
    {
        Start();
        _first.Rules = (_, tick) => new Ruling.Accept(tick.Group($"g{++_first.Ruled}"));
        Ask("c1", new MigrationCommand.TransferSource("s1", "w1"));
        Ask("c2", new MigrationCommand.RemoveWorker("w1"));
        Ask("c3", new MigrationCommand.RemoveSource("s3"));

        var result = Assert.IsType<TickResult.Continue>(_master.Tick().Result);

        Assert.NotNull(Answer("c1"));
        Assert.Null(Answer("c2"));
        Assert.NotNull(Answer("c3"));
        Assert.NotNull(result.RequeueAfter);
        Assert.True(_first.Seen!.IsTouched("source:s1"));
        Assert.False(_first.Seen!.IsTouched("source:s2"));

        _master.Tick();

        Assert.NotNull(Answer("c2"));
    }

    [Fact]
    public void Who_is_never_fast_enough_is_told_after_eight_times()
    {
        Start();
        _first.Rules = (_, tick) => new Ruling.Accept(tick.Group("late").Require(
            Keys.Plans, "w1", _ => Requirement.Abort("AO-SCH-4005", "w1 is online again.")));
        Ask("c1", new MigrationCommand.RemoveWorker("w1"));

        for (int i = 0; i < 8; i++)
        {
            Assert.Null(Answer("c1"));
            _master.Tick();
        }

        _master.Tick();

        Assert.Equal("AO-SCH-4041", Answer("c1")!.Code);
        Assert.Contains("w1 is online again.", Answer("c1")!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void What_a_component_throws_is_its_own_affair()
    {
        Start();
        _first.Rules = (_, _) => throw new InvalidOperationException("broken");
        _first.Plans = _ => throw new InvalidOperationException("broken");
        Ask("c1", new MigrationCommand.RemoveSource("s1"));
        int before = _second.Ticks;

        _master.Tick();
        _master.Tick();

        Assert.Equal("AO-MST-4305", Answer("c1")!.Code);
        Assert.Equal(before + 2, _second.Ticks);
        int tries = _first.Ticks;
        _master.Clock.Advance(TimeSpan.FromSeconds(1.1));
        _master.Tick();
        Assert.Equal(tries + 1, _first.Ticks);
    }

    [Fact]
    public void A_leader_that_cannot_begin_makes_way()
    {
        _master.Tick();
        _master.Clock.Advance(TimeSpan.FromSeconds(31));

        Assert.IsType<TickResult.Finished>(_master.Tick().Result);
    }

    [Fact]
    public void Who_comes_behind_a_thousand_commands_is_refused_at_once()
    {
        Start();
        for (int i = 0; i < 1_001; i++)
        {
            Ask($"c{i}", new MigrationCommand.RemoveSource($"s{i}"));
        }

        _master.Tick();

        Assert.Null(Answer("c999"));
        Assert.Equal("AO-MST-4306", Answer("c1000")?.Code);
    }

    [Fact]
    public void The_journal_keeps_the_newest_entries()
    {
        Start();
        for (int i = 0; i < 2_150; i++)
        {
            _master.Put(Keys.Journal, $"{i:D19}-one-00001", new JournalRecord(i, 1, "one", "s", "c"));
        }

        for (int i = 0; i < 64; i++)
        {
            _master.Tick();
        }

        Assert.Equal(2_050, _master.Snapshot.All(Keys.Journal).Count());
        Assert.StartsWith($"{100:D19}", _master.Snapshot.All(Keys.Journal).First().Key, StringComparison.Ordinal);
    }

    [Fact]
    public void What_has_ended_is_shown_for_an_hour()
    {
        Start();
        long now = _master.Clock.GetUtcNow().ToUnixTimeMilliseconds();
        var running = new OperationRecord(new MigrationCommand.RemoveSource("s1"), "step", now);
        _master.Put(Keys.Operations, "running", running);
        _master.Put(Keys.Operations, "over", running with { IsOver = true, Ended = now });

        Pass(TimeSpan.FromMinutes(59));
        Assert.Equal(["over", "running"], _master.Snapshot.All(Keys.Operations).Select(one => one.Key));

        Pass(TimeSpan.FromMinutes(2));
        Assert.Equal(["running"], _master.Snapshot.All(Keys.Operations).Select(one => one.Key));

        void Pass(TimeSpan time)
        {
            _master.Clock.Advance(time);
            for (int i = 0; i < 64; i++)
            {
                _master.Tick();
            }
        }
    }

    private void Start()
    {
        _master.Tick();
        _master.Tick();
    }

    private void Ask(string id, MigrationCommand command) =>
        _master.Put(Keys.Commands, id, new CommandRecord(command));

    private AnswerRecord? Answer(string id) => _master.Get(Keys.Commands, id) is Lookup<CommandRecord>.Found found
        ? found.Value.Answer
        : null;

    private sealed class PlayedComponent(string name) : IComponent
    {
        public string Name => name;

        public int Ticks { get; private set; }

        public int Ruled { get; set; }

        public MasterTick? Seen { get; private set; }

        public Func<MigrationCommand, MasterTick, Ruling?> Rules { get; set; } = (_, _) => null;

        public Func<MasterTick, ComponentPlan> Plans { get; set; } = _ => ComponentPlan.Nothing;

        public Ruling? Rule(MigrationCommand command, MasterTick tick) => Rules(command, tick);

        public ComponentPlan Reconcile(MasterTick tick)
        {
            Ticks++;
            Seen = tick;
            return Plans(tick);
        }
    }
}
