using ActorOrchestrator.Dashboard.Contracts;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Operations;
using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Dashboard.Tests.Views;

/// <summary>
/// Goal: what will not heal by itself is an error, and what is being retried is not.
/// Method: views made by hand.
/// </summary>
public sealed class AlertsTests
{
    [Theory]
    [InlineData("Failed", "Error")]
    [InlineData("NoWorker", "Error")]
    [InlineData("Retrying", "Warning")]
    [InlineData("Paused", "")]
    [InlineData("Waiting", "")]
    public void The_health_of_a_subtask_decides_the_severity(string health, string severity)
    {
        var subtask = new SubtaskView(new SubtaskConfig("t", "s"), Stage.Paused)
        {
            Health = Enum.Parse<HealthState>(health),
        };
        var task = new TaskView("t", new TaskRecord(new TaskConfig("t")), "") { Subtasks = [subtask] };

        Assert.Equal(severity, string.Join(' ', TaskAlerts.Of(task, default).Select(alert => alert.Severity)));
    }

    [Fact]
    public void Shards_that_wait_for_a_lock_are_one_warning()
    {
        var report = new ReportRecord("w", 1, Stage.Running, "sync") { WaitsFor = "t-`a`.`b`" };
        var task = new TaskView("t", new TaskRecord(new TaskConfig("t")), "")
        {
            Subtasks = [.. "xy".Select(id => SubtaskView.Of(new SubtaskConfig("t", $"{id}"), "w", report, default))],
        };

        Alert alert = Assert.Single(TaskAlerts.Of(task, default));

        Assert.Equal(
            (Severity.Warning, "On x: waiting for lock t-`a`.`b`. Run `ao lock list`."), (alert.Severity, alert.Text));
    }

    [Theory]
    [InlineData(false, 86_400L, 11, "")]
    [InlineData(false, 86_400L, 13, "needs in 11 hours.")]
    [InlineData(false, 86_400L, 25, "needs at any moment.")]
    [InlineData(true, 86_400L, 13, "")]
    [InlineData(false, null, 13, "")]
    public void A_task_that_is_behind_by_half_of_the_binlogs_retention_has_an_alert_with_the_time_left(
        bool isCaughtUp, long? retention, int hoursBehind, string says)
    {
        DateTimeOffset now = DateTimeOffset.UnixEpoch.AddYears(57);
        var report = new ReportRecord("w", 1, Stage.Paused, "sync")
        {
            LastEventAt = now.AddHours(-hoursBehind).ToUnixTimeMilliseconds(),
            Figures = new Throughput { IsCaughtUp = isCaughtUp, BinlogRetentionSeconds = retention },
        };
        var task = new TaskView("t", new TaskRecord(new TaskConfig("t")), "")
        {
            Subtasks = [SubtaskView.Of(new SubtaskConfig("t", "s"), "w", report, now)],
        };

        Alert[] alerts = [.. TaskAlerts.Of(task, now)];

        Assert.Equal(says is "" ? [] : [now.AddHours(24 - hoursBehind)], alerts.Select(alert => alert.Deadline!.Value));
        Assert.All(alerts, alert => Assert.Contains(says, alert.Text, StringComparison.Ordinal));
    }

    [Fact]
    public void Jobs_without_any_member_need_a_person()
    {
        ImmutableArray<JobStatus> jobs = [new JobStatus("k", "1", JobState.Waiting)];
        JobSummary summary = JobSummary.Empty with { Alerts = JobAlerts.Of(jobs) };
        var look = new Look(default) { Jobs = new(new JobsLook(summary, At: default)) };

        Assert.Equal(Severity.Error, Assert.Single(Alerts.Of(look), alert => alert.Area is Area.Job).Severity);
    }

    [Theory]
    [InlineData(JobState.Stuck, true, "Failed")]
    [InlineData(JobState.Waiting, true, "Waiting")]
    [InlineData(JobState.Waiting, false, "NoWorker")]
    [InlineData(JobState.Running, true, "Normal")]
    public void A_job_has_the_states_of_a_subtask(JobState state, bool hasMembers, string health) =>
        Assert.Equal(health, $"{JobAlerts.HealthOf(state, hasMembers)}");

    [Theory]
    [InlineData(WaitReason.NotDue, 0)]
    [InlineData(WaitReason.Barrier, 40)]
    public void Writes_to_other_keys_are_no_lag(WaitReason waits, long lag)
    {
        var tree = new TreeStatus("r", ReactorScope.Owner, TreePhase.Ready)
        {
            Lag = 40,
            Waits = waits,
            WaitsSince = TimeSpan.FromSeconds(3),
        };
        var member = new ClusterMember("n1", "", "", default, 0, "")
        {
            Status = new NodeStatus("o", "n1", 1, OrchestratorPhase.Running, default, true, false, null, 0, [tree]),
        };
        var series = new Series();

        series.Add(new Look(default), new Look(default) { Members = new([member]) });

        Assert.Equal(lag, Assert.Single(series.After(null, null, null)).Lag);
    }

    [Fact]
    public void A_cluster_without_members_needs_a_person() =>
        Assert.Equal(Severity.Error, Assert.Single(Alerts.Of(new Look(DateTimeOffset.UnixEpoch))).Severity);
}
