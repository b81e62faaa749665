using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Master;

/// <summary>
/// Goal: each failure of a subtask, and its end, stands in the journal once.
/// Method: the master's reactor by hand, without components.
/// </summary>
public sealed class FailureJournalTests
{
    private static readonly DmKeys Keys = DmKeys.Of("default");
    private static readonly SubtaskId Id = new("s1", "t");
    private static readonly ReportRecord Running = new("w1", 1, Stage.Running, "sync");
    private static readonly ReportRecord Failed = Running with { Stage = Stage.Paused, Code = "AO-1", Error = "why" };

    [Fact]
    public void A_retry_a_failure_and_the_recovery_are_written_once_each()
    {
        ReactorTester master = Leader(Running);

        Report(master, Failed with { RetriesAt = 1 });
        Report(master, Failed with { RetriesAt = 2, Error = "why, for longer" });
        Report(master, Failed);
        Report(master, Running with { Stage = Stage.Paused });
        Report(master, Running);
        Report(master, Running with { Rows = 1 });

        Assert.Equal(
            ["On s1 it retries after AO-1: why", "On s1 it has failed with AO-1: why", "On s1 it has recovered."],
            Causes(master));
    }

    [Theory]
    [InlineData("On s1 it has failed with AO-1: why", 1)]
    [InlineData("On s1 it has recovered.", 2)]
    public void A_new_leader_writes_only_the_failures_that_the_last_one_has_not(string last, int entries)
    {
        ReactorTester master = Leader(Failed, new JournalRecord(1, 1, FailureJournal.Name, "task:t", last));

        Assert.Equal(entries, Causes(master).Length);
    }

    private static ReactorTester Leader(ReportRecord report, JournalRecord? entry = null)
    {
        var options = new MigrationOptions();
        var master = new ReactorTester(
            new MasterReactor(Keys, options, new MasterWatch(Keys, options, new HandClock(), new RecordingLog())),
            Keys.Root);
        master.Put(Keys.Subtasks, Id, new SubtaskConfig("t", "s1"));
        master.Put(Keys.SubtaskStages, Id, new StageRecord(Stage.Running));
        if (entry is not null)
        {
            master.Put(Keys.Journal, "0", entry);
        }

        Report(master, report);
        return master;
    }

    private static void Report(ReactorTester master, ReportRecord report)
    {
        master.Put(Keys.Reports, new ReportId("w1", Id), report);
        master.Tick();
    }

    private static string[] Causes(ReactorTester master) =>
        [.. master.Snapshot.All(Keys.Journal).Select(entry => entry.Value.Cause)];
}
