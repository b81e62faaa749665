using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Tests.Commands;

/// <summary>
/// Goal: one look at a task tells whether it is well (C4), and what each part of it waits for.
/// Method: stages of subtasks as words; keys as master and workers write them.
/// </summary>
public sealed class TaskViewTests
{
    [Theory]
    [InlineData("Running Running", "Running")]
    [InlineData("Running Paused", "Paused")]
    [InlineData("Running Paused!", "Error – some error occurred in subtask")]
    [InlineData("New New", "New")]
    [InlineData("Finished Finished", "Finished")]
    [InlineData("Stopped", "Stopped")]
    [InlineData("Finished Running", "Running")]
    [InlineData("New Finished", "Running")]
    [InlineData("Running Running-", "Error – relay status is Paused")]
    [InlineData("Paused! Running-", "Error – some error occurred in subtask")]
    public void C4_A_task_is_as_its_worst_subtask(string stages, string summary)
    {
        // '!' has an error, '-' reads from a relay that is paused.
        ImmutableArray<SubtaskView> subtasks =
        [
            .. from word in stages.Split(' ')
               select new SubtaskView(new SubtaskConfig("t", "s"), Enum.Parse<Stage>(word.TrimEnd('!', '-')))
               {
                   Unit = "sync",
                   Code = word.EndsWith('!') ? "AO-WRK-4212" : "",
                   HeldRelay = word.EndsWith('-') ? Stage.Paused : null,
               },
        ];

        var task = new TaskView("t", new TaskRecord(new TaskConfig("t")), TaskView.SummaryOf(subtasks))
        {
            Subtasks = subtasks,
        };
        Assert.Equal(summary, task.Summary);
        Assert.Equal(summary.StartsWith("Error", StringComparison.Ordinal), task.HasError);
        Assert.Equal(summary is "Running", task.IsRunning);
    }

    [Fact]
    public void C4_An_unbound_source_says_so()
    {
        Pictures store = new Pictures().Source("s1").Subtask("t", "s1");

        Assert.Equal("no worker assigned", Of(store).Reason);
    }

    [Fact]
    public void What_a_former_worker_has_reported_does_not_count()
    {
        Pictures store = new Pictures().Source("s1", "w2").Subtask("t", "s1", new ReportRecord("w1", 1, Stage.Running));

        Assert.Equal((Stage.New, "w2 has not reported yet"), (Of(store).Stage, Of(store).Reason));
    }

    [Theory]
    [InlineData(500, 1_000, 50.0, 60)]
    [InlineData(1_000, 1_000, 100.0, 0)]
    [InlineData(9_999, 10_000, 99.9, 60)]
    [InlineData(0, 0, null, 60)]
    public void Progress_and_delay_are_of_what_is_known(long done, long known, double? percent, int delay)
    {
        var report = new ReportRecord("w1", 1, Stage.Running, "sync")
        {
            BytesDone = done,
            BytesKnown = known,
            LastEventAt = (Pictures.Now - TimeSpan.FromMinutes(1)).ToUnixTimeMilliseconds(),
        };
        Pictures store = new Pictures().Source("s1", "w1").Subtask("t", "s1", report);

        Assert.Equal((percent, TimeSpan.FromSeconds(delay)), (Of(store).Percent, Of(store).Delay));
    }

    [Fact]
    public void A_subtask_whose_rows_wait_says_so()
    {
        var report = new ReportRecord("w1", 1, Stage.Running, "sync")
        {
            BytesDone = 9,
            BytesKnown = 9,
            Parked = ["`a`.`t` stays before \"x\"", "`b`.`t` stays before \"x\"", "`c`.`t` stays before \"x\""],
        };
        Pictures store = new Pictures().Source("s1", "w1").Subtask("t", "s1", report);

        Assert.Equal(
            "rows are waiting: `a`.`t` stays before \"x\"; also rows of 2 more tables", Of(store).Reason);
    }

    [Fact]
    public void A_subtask_names_the_lock_that_it_waits_for()
    {
        var report = new ReportRecord("w1", 1, Stage.Running, "sync") { WaitsFor = "t-`db`.`t`", WaitsSince = 1_000 };
        Pictures store = new Pictures().Source("s1", "w1").Subtask("t", "s1", report);

        Assert.Equal(("waiting for lock t-`db`.`t`", 1), (Of(store).Reason, Of(store).WaitsSince?.ToUnixTimeSeconds()));
    }

    private static SubtaskView Of(Pictures store) =>
        Assert.Single(Assert.Single(TaskView.Of(store.View, Pictures.Now)).Subtasks);
}
