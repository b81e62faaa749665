using ActorOrchestrator.DataMigration.Workers;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Running;

/// <summary>
/// Goal: what changes in a target while a task runs reaches the status. Method: a scripted target, in virtual time.
/// </summary>
public sealed class TargetWarningTests
{
    [Fact]
    public async Task A_target_is_asked_again_once_a_minute_and_not_for_each_batch()
    {
        var rig = new ConnectorRig(TaskMode.Incremental);
        await using ISubtaskRunner runner = rig.Runner();
        await WorkAsync(runner);
        rig.Target.Warnings = ["A trigger."];

        rig.Source.Length++;
        await WorkAsync(runner);
        Assert.Empty(runner.Status.Warnings);
        rig.Time.Advance(TimeSpan.FromMinutes(1));
        rig.Source.Length++;
        await WorkAsync(runner);

        Assert.Equal("A trigger.", Assert.Single(runner.Status.Warnings));
    }
}
