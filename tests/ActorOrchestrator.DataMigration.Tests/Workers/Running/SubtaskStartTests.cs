using ActorOrchestrator.DataMigration.Workers;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Running;

/// <summary>
/// Goal: a full copy of a source that changes is loaded exactly once, or the subtask says why it cannot be.
/// Method: a scripted source whose copies differ, and runners that end half way.
/// </summary>
public sealed class SubtaskStartTests
{
    private readonly ConnectorRig _rig = new(TaskMode.All) { Source = { CopyRows = 3000, Length = 3010 } };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_failure_at_any_commit_loses_no_row_and_needs_no_second_copy(bool readsAhead)
    {
        for (int commit = 1; commit <= 7; commit++)
        {
            var rig = new ConnectorRig(TaskMode.All) { Source = { CopyRows = 3000, Length = 3010 } };
            rig.Target.Batching = new BatchOptions(ReadsAhead: readsAhead);
            rig.FailAt(commit, isPassing: false);
            ISubtaskRunner runner = rig.Runner();

            Assert.Equal("TEST-1", Assert.IsType<StepOutcome.Failed>(await WorkAsync(runner)).Code);
            Assert.False(rig.Source.IsOpen);
            Assert.IsType<StepOutcome.Idle>(await WorkAsync(runner));

            Assert.Equal(ConnectorRig.Ids(3010), rig.Target.Ids);
            Assert.Single(rig.Target.Ddls);
            Assert.Equal(3000, rig.Target.Batches.Where(batch => batch.IsLoad).Sum(batch => batch.Rows.Length));
            Assert.Equal((1, null, "until 0-1-9"), (rig.Source.Copies, rig.Source.Copy, rig.Source.Tracker.CopyNote));
        }
    }

    [Fact]
    public async Task A_half_loaded_copy_continues_only_with_its_own_files()
    {
        _rig.FailAt(4);
        await _rig.FailureAsync();
        FullCopy copy = _rig.Source.Copy!;

        _rig.Source.Copy = null;
        Assert.Equal("AO-WRK-4240", await _rig.FailureAsync());
        _rig.Source.Copy = copy with { Id = "older" };
        Assert.Equal("AO-WRK-4240", await _rig.FailureAsync());
        _rig.Source.Copy = copy;
        await _rig.WorkAsync();

        Assert.Equal(ConnectorRig.Ids(3010), _rig.Target.Ids);
    }

    [Fact]
    public async Task Tables_are_created_as_the_complete_copy_has_them()
    {
        await InterruptAndAlterAsync();

        await _rig.WorkAsync();

        Assert.Contains("BIGINT", Assert.Single(_rig.Target.Ddls), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_shard_that_was_altered_between_two_copies_stops()
    {
        _rig.Config = _rig.Config with { ShardMode = ShardMode.Pessimistic };
        await InterruptAndAlterAsync();

        Assert.Equal("AO-WRK-4241", await _rig.FailureAsync());
    }

    [Fact]
    public async Task A_dump_keeps_its_copy_and_does_not_pass_for_a_migration()
    {
        _rig.Config = _rig.Config with { Mode = TaskMode.Dump };
        Assert.IsType<StepOutcome.Finished>(await _rig.WorkAsync());
        Assert.IsType<StepOutcome.Finished>(await _rig.WorkAsync());
        Assert.Equal("copy 1", _rig.Source.Copy?.Id);
        Assert.Empty(_rig.Target.Ddls.Concat(_rig.Target.Ids));

        _rig.Config = _rig.Config with { Mode = TaskMode.All };
        await _rig.WorkAsync();
        Assert.Equal(ConnectorRig.Ids(3010), _rig.Target.Ids);

        _rig.Config = _rig.Config with { Mode = TaskMode.Dump };
        Assert.Equal("AO-WRK-4243", await _rig.FailureAsync());
    }

    [Fact]
    public async Task An_incremental_task_continues_a_full_one_of_its_name()
    {
        _rig.Config = _rig.Config with { Mode = TaskMode.Full };
        Assert.IsType<StepOutcome.Finished>(await _rig.WorkAsync());

        _rig.Config = _rig.Config with { Mode = TaskMode.Incremental };
        await _rig.WorkAsync();

        Assert.Equal(ConnectorRig.Ids(3010), _rig.Target.Ids);
    }

    [Theory]
    [InlineData("other", "record")]
    [InlineData("script", "other")]
    public async Task A_connector_that_is_not_registered_stops_the_subtask(string flavor, string kind)
    {
        _rig.Config = _rig.Config with { Flavor = flavor, To = new TargetDatabase(kind) };

        Assert.Equal("AO-WRK-4242", await _rig.FailureAsync());
    }

    private async Task InterruptAndAlterAsync()
    {
        await _rig.Runner().OpenAsync(default);
        _rig.Source.Definition = "CREATE TABLE t (id BIGINT PRIMARY KEY)";
    }
}
