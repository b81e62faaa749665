using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Tests.Commands;

/// <summary>
/// Goal: people see of sources and operations what holds, and why something does not get on.
/// Method: keys as master and workers write them.
/// </summary>
public sealed class SchedulingViewTests
{
    [Theory]
    [InlineData("", "", "Unbound", "It is waiting for a worker.")]
    [InlineData("w1", "", "Bound", "w1 is about to take it.")]
    [InlineData("w1", "w2", "Bound", "w1 is waiting for w2 to release it.")]
    [InlineData("w1", "w1", "Served", "")]
    public void A_source_is_served_when_its_own_worker_holds_it(
        string bound, string serving, string state, string reason)
    {
        Pictures store = new Pictures().Source("s1", bound);
        if (serving is not "")
        {
            store.Put(store.Keys.Serving, "s1", new ServingRecord(serving, 1, "1"));
        }

        SourceStatus source = Assert.Single(SourceStatus.Of(store.View));

        Assert.Equal((state, bound), (source.State.ToString(), source.Source.Bound?.Worker.Name ?? ""));
        Assert.Contains(reason, source.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_source_shows_the_last_decision_about_it()
    {
        Pictures store = new Pictures().Source("s1").Source("s2");
        store.Put(store.Keys.Journal, "1", new JournalRecord(1_000, 5, "sch", "source:s1", "first"));
        store.Put(store.Keys.Journal, "2", new JournalRecord(2_000, 5, "sch", "source:s1", "second"));

        Assert.Equal(["second", null], SourceStatus.Of(store.View).Select(one => one.LastMove?.Cause));
    }

    [Fact]
    public void A_source_that_moved_with_others_shows_its_own_cause()
    {
        Pictures store = new Pictures().Source("s1").Source("s2");
        store.Put(store.Keys.Journal, "1", new JournalRecord(1_000, 5, "sch", "source:s1", "first"));
        store.Put(store.Keys.Journal, "2", new JournalRecord(2_000, 5, "sch", "source:s1, source:s2", "together")
        {
            Subjects = ["source:s1", "source:s2"],
            Explain = ["s1 goes to w1", "s2 goes to w2"],
        });

        Assert.Equal(
            ["s1 goes to w1", "s2 goes to w2"], SourceStatus.Of(store.View).Select(one => one.LastMove?.Cause));
    }

    [Fact]
    public void A_source_shows_how_far_the_copies_of_its_log_are()
    {
        Pictures store = new Pictures().Source("s1", "w1");
        store.Put(store.Keys.RelayCopies, new BoundId("gone", "s1"), new CopyRecord());
        store.Put(store.Keys.RelayCopies, new BoundId("w1", "s1"), new CopyRecord());
        Assert.Equal("w1: not in use", Assert.Single(Assert.Single(SourceStatus.Of(store.View)).Copies));

        store.Put(store.Keys.Reports, new ReportId("w1", SubtaskId.RelayOf("s1")), new ReportRecord(
            "w1", 0, Stage.Paused)
        {
            BytesDone = 5,
            BytesKnown = 9,
            Code = "AO-WRK-4214",
            Error = "It is gone.",
        });

        SourceStatus source = Assert.Single(SourceStatus.Of(store.View));

        Assert.Equal("w1: Paused, 5 of 9 bytes, AO-WRK-4214 It is gone.", Assert.Single(source.Copies));
    }

    [Theory]
    [InlineData(false, "", "Running")]
    [InlineData(true, "", "Done")]
    [InlineData(true, "AO-SCH-4032", "Failed")]
    public void An_operation_says_what_it_is_and_how_it_ended(bool isOver, string code, string state)
    {
        var store = new Pictures();
        store.Put(store.Keys.Operations, "7", new OperationRecord(
            new MigrationCommand.TransferSource("s1", "w2"), "pausing", 1_000)
        { IsOver = isOver, Code = code });

        OperationView operation = Assert.Single(OperationView.Of(store.Keys, store.Snapshot));

        Assert.Equal(("transfer-source", state), (operation.Kind, $"{operation.State}"));
        Assert.Equal("source:s1 worker:w2", string.Join(' ', operation.Resources));
    }

    [Theory]
    [InlineData(Stage.Paused, "pause-task")]
    [InlineData(Stage.Running, "resume-task")]
    public void An_operation_tells_a_pause_from_a_resume(Stage stage, string kind)
    {
        var store = new Pictures();
        store.Put(
            store.Keys.Operations, "7", new OperationRecord(new MigrationCommand.SetTaskStage("t", stage), "", 1_000));

        Assert.Equal(kind, Assert.Single(OperationView.Of(store.Keys, store.Snapshot)).Kind);
    }
}
