namespace ActorOrchestrator.Cli.Tests.Commands;

/// <summary>
/// Goal: a verb that waits for news never waits in silence for a server that is not there.
/// Method: each of them on an etcd in memory that is stopped before it begins, or while it watches.
/// </summary>
public sealed class WatchingTests
{
    public static TheoryData<string> Verbs =>
        ["watch /a", "kv watch /a", "kv watch /a --prefix", "election observe /e"];

    [Theory]
    [MemberData(nameof(Verbs))]
    public void Nobody_reached_is_the_error_of_any_other_verb(string verb)
    {
        var ao = new AoOnModel();
        ao.Etcd.Stop("model-1");

        AoOnModel.Result answer = ao.Run(verb.Split(' '));

        Assert.Equal(ExitCodes.Unreachable, answer.Exit);
        Assert.StartsWith("AO-ETC-0620  No endpoint was reached.", answer.Error, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Verbs))]
    public void A_server_that_goes_and_comes_back_is_told_once_each(string verb)
    {
        var ao = new AoOnModel();
        using ITimer goes = After(ao, TimeSpan.FromSeconds(3), () => ao.Etcd.Stop("model-1"));
        using ITimer returns = After(ao, TimeSpan.FromSeconds(22), () => ao.Etcd.Start("model-1"));

        AoOnModel.Result answer = ao.Run(verb.Split(' '));

        Assert.Equal(ExitCodes.Interrupted, answer.Exit);
        Assert.Single(answer.Error.Split('\n'), line => line.StartsWith("AO-ETC-06", StringComparison.Ordinal));
        Assert.EndsWith("etcd is reachable again.\n", answer.Error, StringComparison.Ordinal);
    }

    private static ITimer After(AoOnModel ao, TimeSpan wait, Action act) =>
        ao.Etcd.Time.CreateTimer(_ => act(), null, wait, Timeout.InfiniteTimeSpan);
}
