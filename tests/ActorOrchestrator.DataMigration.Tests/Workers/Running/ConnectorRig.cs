using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Tests.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Running;

/// <summary>Runners between a registered source and a registered target.</summary>
internal sealed class ConnectorRig(TaskMode mode)
{
    private long _epoch;

    public SubtaskConfig Config { get; set; } =
        new("task", "s1", mode) { Flavor = "script", To = new TargetDatabase("record") };

    public ScriptedSource Source { get; } = new();

    public RecordingTarget Target { get; } = new();

    public HandClock Time { get; } = new();

    public static IEnumerable<string> Ids(int count) => Enumerable.Range(1, count).Select(id => $"{id}");

    public ISubtaskRunner Runner()
    {
        ConnectorSet connectors = ConnectorSet.Default.WithTarget("record", _ => Target).WithSource(
            "script",
            (_, tracker) =>
            {
                (Source.Tracker, Source.IsOpen) = (tracker, true);
                return Source;
            });
        return new RunnerFactory(new(Time), new MemoryFiles(), connectors)
            .Create(new RunnerSetting(Config, ++_epoch, "worker", Time));
    }

    /// <summary>Lets a new runner do all that it can.</summary>
    public Task<StepOutcome> WorkAsync() => RunnerRig.WorkAsync(Runner());

    public async Task<string> FailureAsync() => Assert.IsType<StepOutcome.Failed>(await WorkAsync()).Code;

    /// <summary>Makes the commit with this number fail, once.</summary>
    public void FailAt(int commit, bool isPassing = true) => Target.BeforeCommit =
        _ => --commit is 0 ? throw new RunnerException("TEST-1", "The target is down.", isPassing) : Task.CompletedTask;
}
