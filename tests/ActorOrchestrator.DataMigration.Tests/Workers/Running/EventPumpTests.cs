using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Workers;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Running;

/// <summary>
/// Goal: batches have the size, the flags and the pace that source, target and task ask for.
/// Method: a scripted log, and the batches as a target gets them.
/// </summary>
public sealed class EventPumpTests
{
    private readonly ConnectorRig _rig = new(TaskMode.Incremental);

    [Fact]
    public async Task The_next_batch_is_read_while_one_commits()
    {
        var read = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _rig.Source.Length = 25;
        _rig.Source.Log = id =>
        {
            _ = id is 20 && read.TrySetResult();
            return ScriptedSource.Insert(id);
        };
        _rig.Target.Batching = new BatchOptions(Rows: 10, ReadsAhead: true);
        _rig.Target.BeforeCommit = batch => batch.Rows.IsEmpty ? Task.CompletedTask : read.Task;

        await _rig.WorkAsync().WaitAsync(RealTime.Patience, MigrationDefaults.Clock);

        Assert.Equal([0, 10, 10, 5], _rig.Target.Batches.Select(batch => batch.Rows.Length));
    }

    [Fact]
    public async Task A_failed_commit_is_reported_while_the_source_writes_only_to_other_tables()
    {
        _rig.Source.Length = long.MaxValue;
        _rig.Source.Log = id => id is 1
            ? ScriptedSource.Insert(id)
            : new LogEvent.Heartbeat(ScriptedSource.At(1), ScriptedSource.At(1), 0);
        _rig.Target.Batching = new BatchOptions(Rows: 1, ReadsAhead: true);
        _rig.Target.BeforeCommit = batch =>
            batch.Rows.IsEmpty ? Task.CompletedTask : throw new RunnerException("TEST-1", "The row is refused.");
        ISubtaskRunner runner = _rig.Runner();

        // The clock stands still, so no later checkpoint reveals the failure.
        await RealTime.UntilAsync(
            async () => await runner.StepAsync(default) is StepOutcome.Failed { Code: "TEST-1" });
    }

    [Fact]
    public async Task A_transaction_of_a_million_rows_is_never_held_whole()
    {
        (long rows, long largest) = (0, 0);
        _rig.Source.Length = 1_000_001;
        _rig.Source.Log = id => id is 1
            ? new LogEvent.TransactionBegin(ScriptedSource.At(0), ScriptedSource.At(1), 0)
            : ScriptedSource.Insert(id);
        _rig.Target.BeforeCommit = batch =>
        {
            (rows, largest) = (rows + batch.Rows.Length, Math.Max(largest, batch.Rows.Length));
            _rig.Target.Batches.Clear();
            return Task.CompletedTask;
        };

        await _rig.WorkAsync();

        Assert.Equal((1_000_000, 100_000), (rows, largest));
    }

    [Fact]
    public async Task A_checkpoint_that_appears_in_the_log_does_not_cause_the_next_one()
    {
        _rig.Source.Log = id => ScriptedSource.Insert(id) with { Table = new TableName("dm_meta", "checkpoint") };
        _rig.Target.BeforeCommit = _ => Task.FromResult(_rig.Source.Length++);
        ISubtaskRunner runner = _rig.Runner();

        for (int second = 0; second < 70; second++)
        {
            await runner.StepAsync(default);
            _rig.Time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(3, _rig.Target.Batches.Count);
    }

    [Theory]
    [InlineData("source", 2)]
    [InlineData("target", 2)]
    [InlineData("duration", 2)]
    [InlineData("task", 4)]
    public async Task Safe_mode_lasts_as_long_as_it_is_asked_for(string by, int rows)
    {
        var settings = new SubtaskSettings
        {
            SafeMode = by is "task",
            SafeModeDuration = by is "duration" ? TimeSpan.FromSeconds(2.5) : null,
        };
        (_rig.Config, _rig.Target.Batching) = (_rig.Config with { Settings = settings }, new BatchOptions(Rows: 1));
        await _rig.WorkAsync();
        _rig.Target.Checkpoint =
            _rig.Target.Checkpoint with { SafeModeUntil = by is "target" ? ScriptedSource.At(2) : null };
        await _rig.WorkAsync();
        _rig.Source.Length = 4;
        _rig.Source.Log = id =>
        {
            _rig.Time.Advance(TimeSpan.FromSeconds(1));
            return ScriptedSource.Insert(id) with { NeedsSafeMode = by is "source" && id <= 2 };
        };

        await _rig.WorkAsync();

        Assert.Equal(
            ConnectorRig.Ids(rows),
            _rig.Target.Batches.Where(batch => batch.IsSafeMode).Select(batch => batch.Rows[0].Values[0]));
    }

    [Fact]
    public async Task Values_that_a_server_has_stored_are_passed_on_unchecked()
    {
        _rig.Source.Definition = "CREATE TABLE t (id DATE PRIMARY KEY, g TEXT AS (MD5(id)))";
        _rig.Source.Length = 1;
        _rig.Source.Log = id => ScriptedSource.Insert(id) with { Values = new(["id"], ["\"2023-02-31\""]) };

        await _rig.WorkAsync();

        Assert.Equal(["\"2023-02-31\""], _rig.Target.Ids);
    }

    [Fact]
    public async Task An_unknown_table_stops_until_the_source_can_describe_it()
    {
        (_rig.Source.Definition, _rig.Source.Length) = (null, 2);
        var failed = Assert.IsType<StepOutcome.Failed>(await _rig.WorkAsync());

        _rig.Source.Definition = "CREATE TABLE t (id INT PRIMARY KEY)";
        await _rig.WorkAsync();

        Assert.Contains("ao dm schema set", failed.Message, StringComparison.Ordinal);
        Assert.Equal(["1", "2"], _rig.Target.Ids);
    }

    [Fact]
    public async Task A_pause_closes_the_source()
    {
        ISubtaskRunner runner = _rig.Runner();
        await WorkAsync(runner);

        await runner.FlushAsync(default);

        Assert.False(_rig.Source.IsOpen);
    }
}
