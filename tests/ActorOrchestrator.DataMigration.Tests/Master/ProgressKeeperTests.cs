using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Master;

/// <summary>
/// Goal: the leader keeps each subtask's progress beyond its worker's session, seldom, and not beyond the subtask.
/// Method: the master's reactor by hand, without components.
/// </summary>
public sealed class ProgressKeeperTests
{
    private static readonly DmKeys Keys = DmKeys.Of("default");
    private static readonly SubtaskId Id = new("s1", "t");
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly ReactorTester _master;

    public ProgressKeeperTests()
    {
        var options = new MigrationOptions();
        _master = new ReactorTester(
            new MasterReactor(Keys, options, new MasterWatch(Keys, options, new HandClock(), new RecordingLog())),
            Keys.Root);
        _master.Put(Keys.Subtasks, Id, new SubtaskConfig("t", "s1"));
        _master.Put(Keys.SubtaskStages, Id, new StageRecord(Stage.Running));
        _master.Put(Keys.Serving, "s1", new ServingRecord("w1", 1, "1"));
        Report("sync", rows: 5);
        Tick(TimeSpan.Zero);
        Tick(Interval);
    }

    private long? Rows => Keys.ProgressOf(_master.Snapshot, Id)?.Rows;

    [Fact]
    public void Progress_is_copied_once_in_an_interval_and_an_idle_leader_rests()
    {
        Report("sync", rows: 6);

        Assert.Equal(Interval / 2, Tick(Interval / 2));
        Assert.Equal(5, Rows);

        Tick(Interval / 2);
        Assert.Equal(6, Rows);

        Tick(Interval);
        Assert.Null(Tick(TimeSpan.Zero));
    }

    [Fact]
    public void A_new_phase_is_kept_at_once()
    {
        Report("load", rows: 7);
        Tick(TimeSpan.Zero);

        Assert.Equal(7, Rows);
    }

    [Fact]
    public void The_binlog_that_a_paused_subtask_needs_is_kept_at_once()
    {
        var paused = new ReportRecord("w1", 1, Stage.Paused, "sync")
        {
            LastEventAt = 1_000,
            Figures = new Throughput { IsCaughtUp = false, BinlogRetentionSeconds = 60 },
        };

        _master.Put(Keys.Reports, new ReportId("w1", Id), paused);
        Tick(TimeSpan.Zero);

        Assert.Equal(new NeededBinlog(1_000, 60), Keys.ProgressOf(_master.Snapshot, Id)?.NeededBinlog);
    }

    [Fact]
    public void A_runner_that_has_not_read_its_checkpoint_does_not_erase_it()
    {
        Report("", rows: 0);
        Tick(Interval);

        Assert.Equal(5, Rows);
    }

    [Fact]
    public void It_is_deleted_after_its_subtask()
    {
        Assert.Single(_master.Snapshot.All(Keys.Progress));
        _master.Delete(Keys.Subtasks.At(Id).Key);
        _master.Delete(Keys.SubtaskStages.At(Id).Key);
        Tick(Interval);

        Assert.Empty(_master.Snapshot.All(Keys.Progress));
    }

    private void Report(string unit, long rows) => _master.Put(
        Keys.Reports, new ReportId("w1", Id), new ReportRecord("w1", 1, Stage.Running, unit) { Rows = rows });

    private TimeSpan? Tick(TimeSpan later)
    {
        _master.Clock.Advance(later);
        return Assert.IsType<TickResult.Continue>(_master.Tick().Result).RequeueAfter;
    }
}
