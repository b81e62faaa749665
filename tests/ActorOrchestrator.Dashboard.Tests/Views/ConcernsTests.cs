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
public sealed class ConcernsTests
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
            Health = Enum.Parse<SubtaskHealth>(health),
        };
        var task = new TaskView("t", new TaskRecord(new TaskConfig("t")), "") { Subtasks = [subtask] };

        Assert.Equal(severity, string.Join(' ', Concerns.OfTasks([task]).Select(concern => concern.Severity)));
    }

    [Fact]
    public void A_cluster_without_members_needs_a_person() =>
        Assert.Equal(Severity.Error, Assert.Single(Concerns.Of(new Look(DateTimeOffset.UnixEpoch))).Severity);
}
