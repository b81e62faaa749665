using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Reporting;

/// <summary>
/// Goal: each change of a subtask's state leaves one line in its worker's log, and its progress leaves none.
/// Method: the reactor by hand; its reports go to the desk that logs.
/// </summary>
public sealed class SubtaskLogTests : WorkerPlay
{
    private readonly WorkerDesk _logging = new();
    private readonly RecordingLog _log = new();

    public SubtaskLogTests()
    {
        _logging.LogTo(_log);
        Serve();
    }

    [Fact]
    public void Progress_is_not_logged_and_a_new_unit_a_pause_and_the_end_are()
    {
        Say(Stage.New, new());
        Say(Stage.Running, new() { Unit = "load", Position = "a" });
        Say(Stage.Running, new() { Unit = "sync", Position = "b" });
        Say(Stage.Running, new() { Unit = "sync", Position = "c", Rows = 7 });
        Say(Stage.Paused, new() { Unit = "sync", Position = "d" });
        Worker.Send(new CrewStatus(Desk.Orders.Incarnation));
        Worker.Tick();
        _logging.Tell(Desk.Last!);

        Assert.Equal(
            [
                "Task t1 on s1 is Normal: unit load, position a.", "Task t1 on s1 is Normal: unit sync, position b.",
                "Task t1 on s1 is Paused: unit sync, position d.",
            ],
            _log.Of(4202));
        Assert.Equal(["Task t1 on s1 no longer runs on this worker."], _log.Of(4206));
    }

    [Fact]
    public void Retries_are_one_warning_the_recovery_is_told_and_a_failure_is_an_error()
    {
        var runner = new RunnerStatus { Unit = "sync", Position = "a" };

        Say(Stage.Running, runner, "AO-TGT-4701", "No answer in 1 s.");
        Say(Stage.Running, runner, "AO-TGT-4701", "No answer in 2 s.");
        Assert.Equal(1_000, Told().RetriesAt - Told().FailsSince);
        Say(Stage.Running, runner);
        Assert.Equal((0, 0), (Told().RetriesAt, Told().FailsSince));
        Say(Stage.Paused, runner, "AO-TGT-4710", "A duplicate key.");

        Assert.Equal(["AO-TGT-4701 Task t1 on s1 is retrying: No answer in 1 s."], _log.Of(4204));
        Assert.Single(_log.Of(4202));
        Assert.Equal(["AO-TGT-4710 Task t1 on s1 has failed at position a: A duplicate key."], _log.Of(4205));
    }

    [Fact]
    public void A_wait_says_what_it_is_for()
    {
        Worker.Clock.Advance(TimeSpan.FromSeconds(1));
        Say(Stage.Running, new() { Hindrance = "The replica stands." });
        Assert.Equal(Worker.Clock.GetUtcNow().ToUnixTimeMilliseconds(), Told().WaitsSince);
        Say(Stage.Running, new() { Ddl = new DdlWait("a", Target, Table) });

        Assert.Equal(
            ["Task t1 on s1 waits: The replica stands.", "Task t1 on s1 waits: for the lock t1-`db`.`t`"],
            _log.Of(4203));
    }

    private void Say(Stage stage, RunnerStatus runner, string code = "", string error = "")
    {
        var status = new SubtaskStatus(Order.Epoch, stage, runner)
        {
            IsOpen = true,
            Code = code,
            Error = error,
            RetryAfter = code is not "" && stage is Stage.Running ? TimeSpan.FromSeconds(1) : null,
        };
        var all = new CrewStatus(Desk.Orders.Incarnation);
        Worker.Send(all with { Subtasks = all.Subtasks.Add(Id, status) });
        Worker.Tick();
        _logging.Tell(Desk.Last!);
    }
}
