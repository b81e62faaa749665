using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Reactor;

/// <summary>
/// Goal: the cost of idle ticks is logged once, and only if the user did not choose their interval.
/// Method: the counter with given times; a member in virtual time.
/// </summary>
public sealed class IdleCostTests
{
    [Fact]
    public void Only_idle_ticks_count()
    {
        var cost = new IdleCost();

        int[] reports = [.. Enumerable.Range(0, 400).Where(tick => cost.Add(
            tick <= 10 ? TickReasons.Changes : TickReasons.Timer,
            tick == 20 ? TickResult.Commit(PatchGroup.Named("a")) : TickResult.Nothing,
            TimeSpan.FromMilliseconds(125), TimeSpan.FromSeconds(tick / 2.0)))];

        Assert.Equal([131], reports);
        Assert.Equal((2.0, 25.0), (cost.TicksPerSecond, cost.PercentOfCore));
    }

    [Fact]
    public async Task Only_the_default_interval_is_reported_and_once()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1, configure: o => o
            .AddReactor<Hosting.Teller>(App.Prefix, configure: r =>
                r.Advanced.IdleTickInterval = TimeSpan.FromSeconds(1))
            .AddReactor("plain", App.Prefix, () => new Hosting.Teller()));

        await cluster.AdvanceAsync(TimeSpan.FromSeconds(130));

        TestLogLine line = Assert.Single(cluster.Log, one => one.EventId == 2506);
        Assert.InRange(line.At.TotalSeconds, 60, 62);
        Assert.Contains("ticks 20 times a second", line.Message, StringComparison.Ordinal);
    }
}
