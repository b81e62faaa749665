using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Tests.Commands;

/// <summary>
/// Goal: a subtask says whether it will go on by itself, and without a worker how far it was.
/// Method: keys as master and workers write them.
/// </summary>
public sealed class SubtaskHealthTests
{
    private static readonly SubtaskId Id = new("s1", "t");

    [Theory]
    [InlineData(0, "Failed", "On s1: No answer.")]
    [InlineData(9_000, "Retrying", "On s1, retrying: No answer.")]
    public void A_failure_is_final_unless_the_worker_names_a_next_try(long retriesAt, string health, string alert)
    {
        var report = new ReportRecord("w1", 1, Stage.Paused, "sync")
        {
            Code = "AO-TGT-4701",
            Error = "No answer.",
            FailsSince = 2_000,
            RetriesAt = retriesAt,
        };

        SubtaskView subtask = Of(new Pictures().Source("s1", "w1").Subtask("t", "s1", report)).Subtasks[0];

        Assert.Equal((health, alert), ($"{subtask.Health}", subtask.Alert));
        Assert.Equal(2_000, subtask.Since?.ToUnixTimeMilliseconds());
        Assert.Equal(retriesAt, subtask.NextTry?.ToUnixTimeMilliseconds() ?? 0);
    }

    [Theory]
    [InlineData("bound to a dead worker", "Paused", "NoWorker")]
    [InlineData("unbound", "Paused", "NoWorker")]
    [InlineData("paused", "Paused", "Paused")]
    [InlineData("disabled", "Paused", "Paused")]
    [InlineData("finished", "Finished", "Finished")]
    public void Without_a_worker_the_last_progress_is_shown(string situation, string stage, string health)
    {
        Pictures store = new Pictures().Source("s1").Subtask("t", "s1");
        DmKeys keys = store.Keys;
        store.Put(keys.Progress, Id, Progress(store) with { IsFinished = situation is "finished" });
        switch (situation)
        {
            case "bound to a dead worker":
                store.Put(keys.Workers, "w1", new WorkerRecord("w1", ""))
                    .Put(keys.Bounds, new BoundId("w1", "s1"), new BoundRecord("s1", "w1", 1));
                break;
            case "paused":
                store.Put(keys.SubtaskStages, Id, new StageRecord(Stage.Paused));
                break;
            case "disabled":
                store.Put(keys.Sources, "s1", new SourceConfig("s1") { Enable = false });
                break;
        }

        TaskView task = Of(store);

        SubtaskView subtask = task.Subtasks[0];
        Assert.Equal((stage, health), ($"{subtask.Stage}", $"{subtask.Health}"));
        Assert.Equal(("a:7", 5), (subtask.Position, subtask.Rows));
        Assert.Equal(health is "NoWorker", task.IsUnhealthy);
        Assert.Equal(health is "NoWorker", subtask.Alert is not null);
    }

    [Fact]
    public void A_subtask_that_has_registered_its_tables_is_not_new_although_no_progress_was_kept()
    {
        Pictures store = new Pictures().Source("s1").Subtask("t", "s1");
        store.Put(store.Keys.ShardSources, new ShardId("t", "s1"), new ShardSourceRecord(1));

        Assert.Equal(Stage.Paused, Of(store).Subtasks[0].Stage);
    }

    [Fact]
    public void A_paused_subtask_keeps_its_progress_when_its_worker_restarts()
    {
        Pictures store = new Pictures().Source("s1", "w1").Subtask("t", "s1", new ReportRecord("w1", 1, Stage.Paused));
        store.Put(store.Keys.Progress, Id, Progress(store));

        Assert.Equal(5, Of(store).Subtasks[0].Rows);
    }

    [Fact]
    public void The_progress_of_an_earlier_task_of_the_name_is_not_shown()
    {
        Pictures store = new Pictures().Source("s1").Subtask("t", "s1");
        store.Put(store.Keys.Progress, Id, Progress(store) with { Made = 1 });

        Assert.Equal((Stage.New, 0), (Of(store).Subtasks[0].Stage, Of(store).Subtasks[0].Rows));
    }

    private static ProgressRecord Progress(Pictures store) =>
        new(store.Keys.MadeAt(store.Snapshot, Id), "sync", "a:7", Events: 9, Rows: 5, IsFinished: false);

    private static TaskView Of(Pictures store) => Assert.Single(TaskView.Of(store.View, Pictures.Now));
}
