using ActorOrchestrator.Dashboard.Contracts;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;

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

        Assert.Equal(severity, string.Join(' ', Alerts.OfTasks([task]).Select(concern => concern.Severity)));
    }

    [Fact]
    public void Shards_that_wait_for_a_lock_are_one_warning()
    {
        var report = new ReportRecord("w", 1, Stage.Running, "sync") { WaitsFor = "t-`a`.`b`" };
        var task = new TaskView("t", new TaskRecord(new TaskConfig("t")), "")
        {
            Subtasks = [.. "xy".Select(id => SubtaskView.Of(new SubtaskConfig("t", $"{id}"), "w", report, default))],
        };

        Concern alert = Assert.Single(Alerts.OfTasks([task]));

        Assert.Equal(
            (Severity.Warning, "On x: waiting for lock t-`a`.`b`. Type `ao lock list`."), (alert.Severity, alert.Text));
    }

    [Theory]
    [InlineData("memberID:7 alarm:NOSPACE ", "AO-ETC-0522")]
    [InlineData("memberID:7 alarm:CORRUPT ", "AO-ETC-0594")]
    [InlineData("etcdserver: no leader", "AO-ETC-0580")]
    [InlineData("something new", null)]
    public void An_error_in_the_status_of_etcd_has_its_code_and_says_what_to_type(string error, string? code)
    {
        var status = new StoreStatus("7", null, "3.5.0", 1, 1, 1, 1, 1, 1, default, [error]);
        var store = new StoreInfo([], [new("a", status, null), new("b", status, null)]);

        Concern alert = Assert.Single(Alerts.OfStore(new Look(default) { Store = new(store) }));

        Assert.Equal((Severity.Error, code), (alert.Severity, alert.Code));
        Assert.Contains("`ao ", alert.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Jobs_without_any_member_need_a_person()
    {
        var look = new Look(default) { Jobs = new(new JobsLook([new JobStatus("k", "1", JobState.Waiting)])) };

        Assert.Equal(Severity.Error, Assert.Single(Alerts.Of(look), alert => alert.Area is Area.Job).Severity);
    }

    [Theory]
    [InlineData(JobState.Stuck, true, "Failed")]
    [InlineData(JobState.Waiting, true, "Waiting")]
    [InlineData(JobState.Waiting, false, "NoWorker")]
    [InlineData(JobState.Running, true, "Normal")]
    public void A_job_has_the_states_of_a_subtask(JobState state, bool hasMembers, string health) =>
        Assert.Equal(health, $"{Health.Of(new JobStatus("k", "1", state), hasMembers)}");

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
