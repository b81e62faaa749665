using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: one failure is one alert, a short wait is none, and a long retry needs an operator.
/// Method: reports made by hand.
/// </summary>
public sealed class AlertListTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(57);

    [Theory]
    [InlineData("Waiting", 9, "")]
    [InlineData("Waiting", 10, "Warning")]
    [InlineData("Waiting", null, "Warning")]
    [InlineData("Retrying", 0, "Warning")]
    [InlineData("Retrying", 3_599, "Warning")]
    [InlineData("Retrying", 3_600, "Error")]
    [InlineData("Failed", 0, "Error")]
    public void The_state_and_its_duration_decide_the_severity(string health, int? seconds, string severity)
    {
        Alert alert = Alert.Of(Enum.Parse<HealthState>(health), Area.Task, "t", "text") with
        {
            Since = seconds is { } age ? Now.AddSeconds(-age) : null,
        };

        Assert.Equal(severity, string.Join(' ', AlertList.Of([new([alert])], Now).Select(one => one.Severity)));
    }

    [Theory]
    [InlineData(JobState.Retrying, "AO-JOB-0311", "Job")]
    [InlineData(JobState.Stuck, "AO-JOB-0312", "Job")]
    [InlineData(JobState.Waiting, "AO-JOB-0313", "Job")]
    [InlineData(JobState.Retrying, "AO-JOB-0316", "Member Job")]
    [InlineData(JobState.Running, "AO-JOB-0311", "Member")]
    public void A_member_does_not_repeat_the_alert_of_a_job(JobState state, string trouble, string areas)
    {
        WorkloadReport member = new([.. MemberAlerts.Of("a", [new(trouble, "", IsFatal: false, default)], [], Now)]);

        ImmutableArray<Alert> alerts = AlertList.Of([member, new(JobAlerts.Of([new("k", "1", state)]))], Now);

        Assert.Equal(areas, string.Join(' ', alerts.Select(alert => alert.Area)));
    }

    [Fact]
    public void Jobs_that_keep_failing_are_one_alert_also_during_an_attempt()
    {
        JobStatus Job(string id, JobState state, int minutes) =>
            new("k", id, state) { FailingSince = Now.AddMinutes(-minutes), LastError = "boom" };
        WorkloadReport report = new(JobAlerts.Of([Job("1", JobState.Retrying, 5), Job("2", JobState.Running, 61)]));

        Alert alert = Assert.Single(AlertList.Of([report], Now));

        Assert.Equal(
            (Severity.Error, "Retries have failed for over an hour. 2 jobs are retrying, such as 1: boom"),
            (alert.Severity, alert.Text));
    }

    [Fact]
    public void All_that_is_held_after_a_restore_is_one_alert()
    {
        WorkloadReport member = new([.. MemberAlerts.Of("a", [new("AO-ORC-0111", "", false, default)], [], Now)]);

        Alert alert = Assert.Single(
            AlertList.Of([member, new([]) { Held = ["task t"] }, new([]) { Held = ["feed f"] }], Now));

        Assert.Contains("held: task t, feed f.", alert.Text, StringComparison.Ordinal);
    }
}
