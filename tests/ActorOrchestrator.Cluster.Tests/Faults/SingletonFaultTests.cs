using System.Collections.Concurrent;
using Xunit.Abstractions;

namespace ActorOrchestrator.Cluster.Tests.Faults;

/// <summary>
/// Goal: whatever happens to a singleton's node, no write of an older singleton follows one of a newer, the other nodes
/// survive, and a node that has lost ends by itself.
/// Method: three processes on a real etcd suffer each fault once. AO_LONG=1 runs 105 faults on five clusters with the
/// default timings, and prints take-over times and what an idle node costs.
/// </summary>
[CollectionDefinition(nameof(SingletonFaultTests), DisableParallelization = true)]
[Collection(nameof(SingletonFaultTests))]
[Trait(Tier.Name, Tier.Alone)]
public sealed class SingletonFaultTests(ITestOutputHelper log)
{
    private readonly ConcurrentBag<(Fault Fault, Ledger.Tenure Next)> _takeovers = [];

    [Fact]
    public async Task No_fault_lets_two_singletons_write()
    {
        Fault[] all = Enum.GetValues<Fault>();
        Fault[][] plans = TestRun.IsLong
            ? [.. Enumerable.Repeat<Fault[]>([.. all, .. all, .. all], 5)]
            : [all[..3], all[3..]];

        await Task.WhenAll(plans.Select((plan, seed) => RunAsync(TestRun.IsLong ? Shuffled(plan, seed) : plan)));

        foreach (IGrouping<Fault, Ledger.Tenure> runs in _takeovers.GroupBy(one => one.Fault, one => one.Next))
        {
            log.WriteLine($"{runs.Key}, {runs.Count()} runs: no write for {Spread(runs.Select(run => run.Gap))}; "
                + $"no singleton for {Spread(runs.Select(run => run.Vacancy))}");
        }
    }

    private static string Spread(IEnumerable<TimeSpan> times)
    {
        double[] seconds = [.. times.Select(time => time.TotalSeconds).Order()];
        return $"{seconds[seconds.Length / 2]:0.0} s in the median, {seconds[^1]:0.0} s at most";
    }

    private static Fault[] Shuffled(Fault[] plan, int seed)
    {
        Fault[] shuffled = [.. plan];
        new Random(seed).Shuffle(shuffled);
        return shuffled;
    }

    private async Task RunAsync(Fault[] plan)
    {
        await using FaultyCluster cluster = await FaultyCluster.StartAsync(
            TimeSpan.FromSeconds(TestRun.IsLong ? 10 : 5), TimeSpan.FromSeconds(TestRun.IsLong ? 7 : 4));
        await cluster.WholeAsync();
        if (TestRun.IsLong)
        {
            await RealTime.DelayAsync(TimeSpan.FromMinutes(1));
            log.WriteLine(await cluster.IdleCostAsync(TimeSpan.FromMinutes(1)));
        }

        foreach (Fault fault in plan)
        {
            _takeovers.Add((fault, await cluster.SufferAsync(fault)));
        }

        long[] tokens = [.. cluster.Ledger.Tenures.Select(tenure => tenure.Token)];
        log.WriteLine($"{tokens.Length} singletons, {cluster.Ledger.Writes} writes, {cluster.Ledger.Refused} refused");
        Assert.False(cluster.Ledger.Following.IsCompleted);
        Assert.True(tokens.Length > plan.Length);
        Assert.Equal(tokens.Distinct().Order(), tokens);
    }
}
