using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Tests.Commands.Migration;

/// <summary>
/// Goal: <c>--wait</c> succeeds only if a stopped subtask works again, and ends with the error if it fails.
/// Method: after the leader's answer, the test writes a worker's reports, a second apart in virtual time.
/// </summary>
public sealed class RecoveryTests
{
    private const string Position = "binlog.000002:40";

    private static readonly SubtaskId Subtask = new("east", "orders");
    private static readonly ReportId Report = new("n1", Subtask);

    private static readonly ReportRecord Behind = new("n1", 1, Stage.Running, "sync")
    {
        Position = Position,
        Events = 5,
        Figures = Throughput.None with { IsCaughtUp = false },
    };

    private static readonly ReportRecord Failed = Behind with
    {
        Stage = Stage.Paused,
        Code = "AO-TGT-4710",
        Error = "It collides.",
        Statement = Position,
        FailsSince = 1,
    };

    [Theory]
    [InlineData("task resume orders", false, "failed again", ExitCodes.Failed)]
    [InlineData("task resume orders", true, "failed again", ExitCodes.Failed)]
    [InlineData("task resume orders", true, "behind", ExitCodes.StillGoing)]
    [InlineData("task resume orders", true, "moved on", ExitCodes.Done)]
    [InlineData("task resume orders", true, "caught up", ExitCodes.Done)]
    [InlineData("task resume orders", true, "in an empty event log", ExitCodes.Done)]
    [InlineData("statement skip orders east", false, "failed again", ExitCodes.Failed)]
    [InlineData("statement skip orders east", false, "moved on", ExitCodes.Done)]
    [InlineData("statement skip orders east", true, "moved on", ExitCodes.Usage)]
    public void A_wait_outlasts_the_moment_in_which_a_subtask_runs(string command, bool isPaused, string end, int exit)
    {
        var ao = new AoOnModel();
        var leader = new PlayedLeader(ao.Etcd, _ => new AnswerRecord());
        DmKeys keys = leader.Keys;
        leader.Put(keys.Workers, ("n1", new("n1", "", 2)));
        leader.Put(keys.Alive, ("n1", new("n1", 1, "1")));
        leader.Put(keys.Tasks, ("orders", new(new TaskConfig("orders")) { Sources = ["east"] }));
        leader.Put(keys.Sources, ("east", new("east")));
        leader.Put(keys.Bounds, (new("n1", "east"), new("east", "n1", 1)));
        leader.Put(keys.Subtasks, (Subtask, new("orders", "east")));
        leader.Put(keys.SubtaskStages, (Subtask, new(isPaused ? Stage.Paused : Stage.Running)));
        leader.Put(keys.Reports, (Report, isPaused ? Behind with { Stage = Stage.Paused } : Failed));
        ao.Others = () => leader.Lead(async () =>
        {
            await leader.PutAsync(keys.Reports, (Report, Behind with { Stage = Stage.New }));
            await Task.Delay(TimeSpan.FromSeconds(1), ao.Etcd.Time);
            await leader.PutAsync(keys.Reports, (Report, Behind with { Events = 6 }));
            await Task.Delay(TimeSpan.FromSeconds(1), ao.Etcd.Time);
            await leader.PutAsync(keys.Reports, (Report, ReportOf(end)));
        });

        AoOnModel.Result result = ao.Run(["dm", .. command.Split(' '), "--yes", "--wait"]);

        Assert.True(result.Exit == exit, $"{result}");
        Assert.Equal(exit is ExitCodes.Usage, result.Error.Contains("Resume it", StringComparison.Ordinal));
        Assert.Equal(exit is ExitCodes.Failed, result.Error.Contains("It collides.", StringComparison.Ordinal));
    }

    private static ReportRecord ReportOf(string state) => state switch
    {
        "failed again" => Failed with { FailsSince = 2 },
        "moved on" => Behind with { Events = 7 },
        "caught up" => Behind with { Figures = Throughput.None with { IsCaughtUp = true } },
        "in an empty event log" => Behind with { Figures = Throughput.None },
        _ => Behind,
    };
}
