using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: a runner names the first file of the log that its successor would read (W8).
/// Method: a log of two files, and what keeps a runner back in the first one.
/// </summary>
public sealed class RestartPositionTests
{
    private const string First = "000001.jsonl";
    private const string Second = "000002.jsonl";

    [Fact]
    public async Task Who_has_read_a_file_and_written_its_rows_needs_the_next_one()
    {
        var rig = new RunnerRig();
        rig.Log(RunnerRig.Insert("shard_1.t_1", 1, "a"));
        SubtaskRunner runner = rig.Runner();
        Assert.Equal("", runner.Status.NeededFrom);

        await RunnerRig.WorkAsync(runner);
        Assert.Equal(First, runner.Status.NeededFrom);

        LogMore(rig, RunnerRig.Insert("shard_1.t_1", 2, "b"));
        await RunnerRig.WorkAsync(runner);
        Assert.Equal(Second, runner.Status.NeededFrom);
    }

    [Fact]
    public async Task A_transaction_is_needed_from_its_beginning()
    {
        var rig = new RunnerRig();
        rig.Log("{'op':'begin'}", RunnerRig.Insert("shard_1.t_1", 1, "a"));
        LogMore(rig, RunnerRig.Insert("shard_1.t_1", 2, "b"));
        SubtaskRunner runner = rig.Runner();

        await RunnerRig.WorkAsync(runner);
        Assert.StartsWith(Second, runner.Status.Position, StringComparison.Ordinal);
        Assert.Equal("", runner.Status.NeededFrom);

        LogMore(rig, "{'op':'commit'}");
        await RunnerRig.WorkAsync(runner);
        Assert.Equal(Second, runner.Status.NeededFrom);
    }

    [Fact]
    public async Task A_table_that_is_left_behind_needs_what_it_has_missed()
    {
        var rig = new RunnerRig(ShardMode.Optimistic);
        rig.Log(RunnerRig.Insert("shard_1.t_1", 1, "a"), RunnerRig.Ddl("ALTER TABLE t_1 ADD COLUMN b INT"));
        LogMore(rig, RunnerRig.Insert("shard_1.t_2", 2, "b"));
        SubtaskRunner runner = rig.Runner();

        await rig.WorkAndAnswerAsync(runner, wait => wait.Operation > 0
            ? new DdlAnswer.Proceed(wait.Position)
            : new DdlAnswer.Park(wait.Position, 7));

        Assert.StartsWith(Second, runner.Status.Position, StringComparison.Ordinal);
        Assert.Equal(First, runner.Status.NeededFrom);
    }

    [Fact]
    public async Task Who_moves_only_a_dump_needs_no_log_afterwards()
    {
        var rig = new RunnerRig(task: TaskMode.Full);
        rig.Files.Append("s1/dump/1.jsonl", $"{RunnerRig.Insert("shard_1.t_1", 1, "a").Replace('\'', '"')}\n");
        SubtaskRunner runner = rig.Runner();

        await runner.OpenAsync(default);
        Assert.Equal("", runner.Status.NeededFrom);

        Assert.IsType<StepOutcome.Finished>(await RunnerRig.WorkAsync(runner));
        Assert.Null(runner.Status.NeededFrom);
    }

    private static void LogMore(RunnerRig rig, string line) =>
        rig.Files.Append($"s1/log/{Second}", $"{line.Replace('\'', '"')}\n");
}
