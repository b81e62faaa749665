using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Cli.Tests.Commands;

/// <summary>
/// Goal: <c>--wait</c> ends with what became of the job.
/// Method: the keys that a member would write appear a second after the command has begun.
/// </summary>
public sealed class JobWaitTests
{
    private const string Jobs = "/app/__ao__/jobs/";

    [Theory]
    [InlineData("report/k/a", """{"generation":1}""", ExitCodes.Done, "k/a is running on n1.")]
    [InlineData("report/k/a", "{}", ExitCodes.StillGoing, "has not taken effect yet")]
    [InlineData("plan/spec/k/a", "{\"paused\":true,\"failed\":\"boom\"}\n1", ExitCodes.Unhealthy, "again: boom")]
    [InlineData(
        "report/k/a",
        """{"token":3,"generation":1,"error":"no","failedAt":"2000-01-01","nextTry":"2000-01-02"}""",
        ExitCodes.Unhealthy, "again: no")]
    public void A_restart_is_awaited_until_a_new_instance_runs_or_the_job_has_failed(
        string key, string value, int exit, string text)
    {
        var ao = new AoOnModel();
        ao.Run("kv", "put", $"{Jobs}plan/spec/k/a", "{}\n1");
        ao.Run("kv", "put", $"{Jobs}plan/claim/k/a", """{"member":"n1"}""");
        ao.Others = () => ao.Etcd.Time.CreateTimer(
            _ => ao.Etcd.Foreign(new ForeignWrite(Jobs + key, value)), null, TimeSpan.FromSeconds(1),
            Timeout.InfiniteTimeSpan);

        AoOnModel.Result answer = ao.Run("job", "restart", "k", "a", "--yes", "--wait");

        Assert.Contains(text, answer.Out + answer.Error, StringComparison.Ordinal);
        Assert.Equal(exit, answer.Exit);
    }
}
