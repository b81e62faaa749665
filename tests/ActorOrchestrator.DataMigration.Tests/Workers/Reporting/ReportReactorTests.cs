using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Reporting;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Reporting;

/// <summary>
/// Goal: others learn at once what is new about a subtask and once a second how far it is, and a worker is not told
/// what others report.
/// Method: the reactor by hand; the test says what the worker has to tell.
/// </summary>
public sealed class ReportReactorTests
{
    private static readonly DmKeys Keys = DmKeys.Of("default");
    private static readonly SubtaskId Subtask = new("s1", "t1");

    private readonly ReactorTester _reporter = new(
        new ReportReactor(Keys, "w/1"), Keys.ReportsOf("w/1"), options => options.Advanced.WriteIdentical = true);

    [Fact]
    public void How_far_a_subtask_is_is_told_once_a_second_and_its_stage_at_once()
    {
        Tell(new ReportRecord("w/1", 7, Stage.Running) { Events = 1 });
        Assert.Equal(1, Told?.Events);

        Tell(new ReportRecord("w/1", 7, Stage.Running) { Events = 2 });
        Assert.Equal(1, Told?.Events);

        _reporter.Clock.Advance(TimeSpan.FromSeconds(1));
        _reporter.Tick();
        Assert.Equal(2, Told?.Events);

        Tell(new ReportRecord("w/1", 7, Stage.Paused) { Events = 3 });
        Assert.Equal((3, Stage.Paused), (Told?.Events, Told?.Stage));
    }

    [Fact]
    public void What_waits_to_be_told_is_told_without_another_reason()
    {
        Tell(new ReportRecord("w/1", 7, Stage.Running) { Events = 1 });
        _reporter.Clock.Advance(TimeSpan.FromMilliseconds(300));

        TickReport report = Tell(new ReportRecord("w/1", 7, Stage.Running) { Events = 2 });

        Assert.Equal(
            TimeSpan.FromMilliseconds(700), Assert.IsType<TickResult.Continue>(report.Result).RequeueAfter);
    }

    [Fact]
    public void A_table_that_is_left_behind_is_told_at_once()
    {
        Tell(new ReportRecord("w/1", 7, Stage.Running));
        Tell(new ReportRecord("w/1", 7, Stage.Running) { Parked = ["a: waits"] });

        Assert.Equal(["a: waits"], Told!.Parked.AsEnumerable());
    }

    [Fact]
    public void A_subtask_that_has_ended_is_reported_no_longer()
    {
        Tell(new ReportRecord("w/1", 7, Stage.Running));

        _reporter.Send(new CrewReports(ImmutableSortedDictionary.Create<SubtaskId, ReportRecord>(SubtaskOrder.ById)));
        _reporter.Tick();

        Assert.Null(Told);
    }

    [Fact]
    public void A_report_of_a_subtask_that_was_removed_is_none_of_its_successor()
    {
        var store = new ReactorTester(new ReportReactor(Keys, "w1"), Keys.Root);
        store.Put(Keys.SubtaskStages, Subtask, new StageRecord(Stage.Running));
        var stage = Assert.IsType<Lookup<StageRecord>.Found>(store.Get(Keys.SubtaskStages, Subtask));
        store.Put(Keys.Reports, new ReportId("w1", Subtask), new ReportRecord("w1", 7, Stage.Running)
        {
            Made = stage.State.CreateRevision,
        });
        Assert.NotNull(Keys.ReportOf(store.Snapshot, "w1", Subtask));

        store.Delete(Keys.SubtaskStages.At(Subtask).Key);
        Assert.Null(Keys.ReportOf(store.Snapshot, "w1", Subtask));

        store.Put(Keys.SubtaskStages, Subtask, new StageRecord(Stage.Running));
        Assert.Null(Keys.ReportOf(store.Snapshot, "w1", Subtask));
    }

    [Theory]
    [InlineData("relay")]
    [InlineData("task:")]
    [InlineData("a/b %")]
    public void Reports_are_found_by_worker_and_no_other_worker_watches_them(string task)
    {
        var id = new ReportId("w/1", new SubtaskId("s1", task));
        EtcdKey key = Keys.Reports.At(id).Key;

        Assert.True(Keys.Reports.TryParse(key, out ReportId read));
        Assert.Equal(id, read);
        Assert.True(Keys.ReportsOf("w/1").Contains(key));
        Assert.False(Keys.ReportsOf("w").Contains(key));
        Assert.False(Keys.Work.Contains(key));
        Assert.NotEqual(key, Keys.Reports.At(new ReportId("w/1", SubtaskId.RelayOf("s1"))).Key);
    }

    private ReportRecord? Told => _reporter.Snapshot.ValueOf(Keys.Reports, new ReportId("w/1", Subtask));

    private TickReport Tell(ReportRecord report)
    {
        _reporter.Send(new CrewReports(
            ImmutableSortedDictionary.Create<SubtaskId, ReportRecord>(SubtaskOrder.ById).Add(Subtask, report)));
        return _reporter.Tick();
    }
}
