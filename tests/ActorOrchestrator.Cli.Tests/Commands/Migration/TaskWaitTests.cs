using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.Cli.Tests.Commands.Migration;

/// <summary>
/// Goal: <c>MigrationClient</c> shows and awaits a task, and <c>ao</c> gives its errors the documented exit codes.
/// Method: keys as master and workers write them, in an etcd in memory, in virtual time.
/// </summary>
public sealed class TaskWaitTests
{
    private static readonly ReportRecord Copying = new("n1", 1, Stage.Running, "load");
    private static readonly ReportRecord Syncing = Copying with { Unit = "sync", Position = "binlog.000002:40" };
    private static readonly ReportRecord CaughtUp =
        Syncing with { Figures = Throughput.None with { IsCaughtUp = true } };

    private static readonly ReportRecord Failed =
        Copying with { Stage = Stage.Paused, Code = "AO-TGT-4701", Error = "No answer." };

    private readonly AoOnModel _ao = new();
    private readonly PlayedLeader _leader;

    public TaskWaitTests()
    {
        _leader = new PlayedLeader(_ao.Etcd, _ => new AnswerRecord());
        _ao.Others = _leader.Lead;
        DmKeys keys = _leader.Keys;
        _leader.Put(keys.Workers, ("n1", new("n1", "", 2)));
        _leader.Put(keys.Alive, ("n1", new("n1", 1, "1")));
        _leader.Put(keys.Tasks, ("orders", new(new TaskConfig("orders")) { Sources = ["east", "west"] }));
        foreach (string source in (string[])["east", "west"])
        {
            _leader.Put(keys.Sources, (source, new(source)));
            _leader.Put(keys.Bounds, (new("n1", source), new(source, "n1", 1)));
            _leader.Put(keys.Subtasks, (new SubtaskId(source, "orders"), new("orders", source)));
            Report(source, CaughtUp);
        }
    }

    [Theory]
    [InlineData("stop")]
    [InlineData("pause")]
    public void A_command_asks_again_if_the_task_was_replaced_during_the_question(string command)
    {
        int questions = 0;
        _ao.Person = "y";
        _ao.WhileAsked = async () =>
        {
            if (++questions > 1)
            {
                _ao.Person = "n";
                return;
            }

            await using IEtcdClient etcd = _ao.Etcd.CreateClient("other");
            KeyValue task = (await etcd.Kv.GetAsync(KeyRange.Prefix("/dm/default/task/"))).Kvs.Single();
            await etcd.Kv.PutAsync(new PutRequest { Key = task.Key, Value = task.Value });
        };

        AoOnModel.Result result = _ao.Run("task", command, "orders");

        Assert.Contains("was updated or replaced", result.Error, StringComparison.Ordinal);
        Assert.Contains("AO-CLI-9006", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_task_has_the_health_and_the_error_of_its_worst_source()
    {
        Report("east", Failed with { RetriesAt = 1, Code = "AO-SRC-4601", Error = "Later." });
        Report("west", Failed);

        MigrationTaskStatus task = Assert.Single(Call(client => client.ListTasksAsync()));

        Assert.Equal(("orders", Stage.Paused, TaskHealth.Failed), (task.Name, task.Stage, task.Health));
        Assert.Equal(("AO-TGT-4701", "No answer."), (task.ErrorCode, task.Error));
        Assert.Equal(
            [("east", "n1", TaskHealth.Retrying, "Later."), ("west", "n1", TaskHealth.Failed, "No answer.")],
            task.Subtasks.Select(subtask => (subtask.Source, subtask.Worker, subtask.Health, subtask.Error)));
        Assert.Null(Call(client => client.GetTaskAsync("other")));
    }

    [Fact]
    public void The_lag_of_a_task_is_that_of_its_slowest_source_and_unknown_if_one_is()
    {
        Assert.Equal(TimeSpan.Zero, Lag());

        Report("west", Syncing with { LastEventAt = _ao.Etcd.Time.GetUtcNow().AddHours(-1).ToUnixTimeMilliseconds() });
        Assert.Equal(60, (int)Lag()!.Value.TotalMinutes);

        Report("west", Copying);
        Assert.Null(Lag());

        TimeSpan? Lag() => Call(client => client.GetTaskAsync("orders"))!.Lag;
    }

    [Theory]
    [InlineData("copying", TaskGoal.Loaded, "AO-MST-4330")]
    [InlineData("retrying", TaskGoal.Loaded, "AO-MST-4330")]
    [InlineData("behind", TaskGoal.Loaded, "reached")]
    [InlineData("behind", TaskGoal.CaughtUp, "AO-MST-4330")]
    [InlineData("caught up", TaskGoal.CaughtUp, "reached")]
    [InlineData("at the end of an event log", TaskGoal.CaughtUp, "reached")]
    [InlineData("paused", TaskGoal.CaughtUp, "AO-MST-4331")]
    [InlineData("just resumed", TaskGoal.CaughtUp, "AO-MST-4330")]
    [InlineData("failed", TaskGoal.CaughtUp, "AO-TGT-4701")]
    [InlineData("caught up", TaskGoal.Paused, "AO-MST-4330")]
    [InlineData("paused", TaskGoal.Paused, "reached")]
    [InlineData("failed", TaskGoal.Paused, "AO-TGT-4701")]
    [InlineData("caught up", TaskGoal.Finished, "AO-MST-4330")]
    [InlineData("finished", TaskGoal.Finished, "reached")]
    public void A_wait_ends_at_its_goal_or_when_the_task_cannot_get_there(string west, TaskGoal goal, string end)
    {
        Report("east", Syncing with { Stage = Stage.Finished });
        Arrange(west);

        Assert.Equal(end, Call(async client =>
        {
            try
            {
                await client.WaitAsync("orders", goal, TimeSpan.FromSeconds(2));
                return "reached";
            }
            catch (MigrationException failure)
            {
                return failure.Code;
            }
        }));
    }

    [Theory]
    [InlineData("orders", "behind", ExitCodes.Done, "")]
    [InlineData("orders", "copying", ExitCodes.StillGoing, "AO-CLI-9205  Still in progress. On west the task")]
    [InlineData("orders", "paused in the copy", ExitCodes.Unhealthy, "AO-CLI-9205  Task orders is paused on west.")]
    [InlineData("orders", "failed", ExitCodes.Unhealthy, "AO-TGT-4701  No answer.")]
    [InlineData("order", "behind", ExitCodes.Usage, "AO-CLI-9131  There is no task order. Did you mean orders?")]
    public void The_command_keeps_its_own_codes_and_exit_codes(string task, string west, int exit, string error)
    {
        Arrange(west);

        AoOnModel.Result result = _ao.Run("task", "wait", task, "--timeout", "2s");

        Assert.Equal(exit, result.Exit);
        Assert.Contains(error, result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("pause", Stage.Paused, Stage.Running)]
    [InlineData("resume", Stage.Running, Stage.Paused)]
    [InlineData("start", Stage.Running, Stage.New)]
    public void A_relay_command_waits_for_the_worker(string verb, Stage wanted, Stage before)
    {
        var relay = new ReportId("n1", SubtaskId.RelayOf("east"));
        _leader.Put(_leader.Keys.Sources, ("east", new("east", EnableRelay: true)));
        _leader.Put(_leader.Keys.RelayStages, ("east", new(wanted)));

        _leader.Put(_leader.Keys.Reports, (relay, new("n1", 0, before)));
        Assert.Equal(ExitCodes.StillGoing, _ao.Run("dm", "relay", verb, "east", "--yes", "--wait").Exit);

        _leader.Put(_leader.Keys.Reports, (relay, new("n1", 0, wanted)));
        Assert.Equal(ExitCodes.Done, _ao.Run("dm", "relay", verb, "east", "--yes", "--wait").Exit);
    }

    [Fact]
    public void Stopping_a_relay_waits_until_its_copy_is_deleted()
    {
        _leader.Put(_leader.Keys.RelayCopies, (new("n1", "east"), new()));

        Assert.Equal(ExitCodes.StillGoing, _ao.Run("dm", "relay", "stop", "east", "--yes", "--wait").Exit);
        Assert.Equal(ExitCodes.Done, _ao.Run("dm", "relay", "stop", "west", "--yes", "--wait").Exit);
    }

    [Fact]
    public void Cancelling_an_operation_waits_until_it_has_ended()
    {
        var transfer = new OperationRecord(new MigrationCommand.TransferSource("east", "n2"), "pausing", 1);
        _leader.Put(_leader.Keys.Operations, ("7", transfer));
        _leader.Put(_leader.Keys.Operations, ("8", transfer with { IsOver = true, Code = "AO-SCH-4026" }));

        Assert.Equal(ExitCodes.StillGoing, _ao.Run("dm", "operation", "cancel", "7", "--yes", "--wait").Exit);
        Assert.Equal(ExitCodes.Done, _ao.Run("dm", "operation", "cancel", "8", "--yes", "--wait").Exit);
    }

    [Theory]
    [InlineData("failed", "Task orders has failed with AO-TGT-4701, but is not paused.")]
    [InlineData("retrying", "Task orders is retrying after AO-TGT-4701.")]
    [InlineData("behind", "Task orders is running.")]
    public void A_refused_update_of_a_source_names_the_real_state_of_its_task(string west, string detail)
    {
        Arrange(west);

        Ruling? ruling = Call(client => client.ReadAsync(default))
            .Rehearse(new MigrationCommand.UpdateSource(new("west")));

        Assert.StartsWith(detail, Assert.IsType<Ruling.Refuse>(ruling).Details.Single(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("source create --help", "source add --help")]
    [InlineData("task create --help", "task start --help")]
    [InlineData("source delete east --dry-run", "source remove east --dry-run")]
    [InlineData("task delete orders --dry-run", "task stop orders --dry-run")]
    [InlineData("worker delete n1 --dry-run", "worker remove n1 --dry-run")]
    public void Create_and_delete_are_accepted_beside_the_older_spellings(string alias, string command) =>
        Assert.Equal(_ao.Run(command.Split(' ')), _ao.Run(alias.Split(' ')));

    private void Arrange(string west)
    {
        ReportRecord report = west switch
        {
            "copying" => Copying,
            "behind" => Syncing,
            "at the end of an event log" => Syncing with { BytesDone = 9, BytesKnown = 9 },
            "paused" or "just resumed" => CaughtUp with { Stage = Stage.Paused },
            "paused in the copy" => Copying with { Stage = Stage.Paused },
            "failed" => Failed,
            "retrying" => Failed with { RetriesAt = 1 },
            "finished" => Syncing with { Stage = Stage.Finished },
            _ => CaughtUp,
        };
        Report("west", report, west.StartsWith("paused", StringComparison.Ordinal) ? Stage.Paused : Stage.Running);
    }

    private void Report(string source, ReportRecord report, Stage wanted = Stage.Running)
    {
        var subtask = new SubtaskId(source, "orders");
        _leader.Put(_leader.Keys.SubtaskStages, (subtask, new StageRecord(wanted)));
        _leader.Put(_leader.Keys.Reports, (new("n1", subtask), report));
    }

    private T Call<T>(Func<MigrationClient, Task<T>> call)
    {
        T result = default!;
        _ao.Etcd.Time.Run(async () =>
        {
            await using IEtcdClient etcd = _ao.Etcd.CreateClient("service");
            result = await call(new MigrationClient(etcd, time: _ao.Etcd.Time));
        });
        return result;
    }
}
