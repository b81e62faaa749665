using System.Diagnostics;
using ActorOrchestrator;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Benchmarks.Jobs;

namespace Benchmarks.Entities;

/// <summary>What the ids of a day cost.</summary>
/// <param name="rate">The calls a second that have left them.</param>
internal sealed class AgedRows(int rate, int rounds)
{
    public const int DefaultRate = 850;

    private const int CallsPerRound = 20_000;

    private static readonly TimeSpan CallInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan ClaimsInterval = TimeSpan.FromSeconds(3);

    private static readonly ImmutableArray<string> AccountPerPartition =
    [
        .. Enumerable.Range(0, int.MaxValue).Select(number => $"account{number}")
            .DistinctBy(id => EntityHash.PartitionOf(id, BankHost.Partitions)).Take(BankHost.Partitions),
    ];

    public async IAsyncEnumerable<Figure> CallAsync()
    {
        await using AgedStore fresh = await AgedStore.StartAsync(rate: 0);
        await using AgedStore aged = await AgedStore.StartAsync(rate);
        using MemberProcess freshHost = fresh.StartHost("host");
        using MemberProcess agedHost = aged.StartHost("host");
        await using BankHost freshCaller = await fresh.StartCallerAsync();
        await using BankHost agedCaller = await aged.StartCallerAsync();
        await Task.WhenAll(UntilAllAnswerAsync(freshCaller), UntilAllAnswerAsync(agedCaller));

        // The sides alternate, so that other load on the machine affects both. The first half warms the JIT up.
        List<(double Fresh, double Aged)> costs = [];
        while (costs.Count < 2 * rounds)
        {
            costs.Add((await CpuPerCallAsync(freshHost, freshCaller), await CpuPerCallAsync(agedHost, agedCaller)));
        }

        double median = Figure.Median(costs.Skip(rounds).Select(cost => cost.Aged));
        yield return new Figure("the host's CPU time for a call with an id", median, "µs")
            .AtMostTimes(1.15, Figure.Median(costs.Skip(rounds).Select(cost => cost.Fresh)));
    }

    public async IAsyncEnumerable<Figure> StartAsync()
    {
        await using AgedStore fresh = await AgedStore.StartAsync(rate: 0);
        await using AgedStore aged = await AgedStore.StartAsync(rate);
        List<(double Aged, double Bare, double Fresh)> times = [];
        while (times.Count < rounds)
        {
            times.Add((await ColdStartAsync(aged), await aged.ReadBareAsync(), await ColdStartAsync(fresh)));
        }

        yield return new Figure("until all partitions answer", Figure.Median(times.Select(time => time.Aged)), "s")
            .AtMostTimes(2, Figure.Median(times.Select(time => time.Bare)));
        yield return new Figure("the same without ids", Figure.Median(times.Select(time => time.Fresh)), "s");
    }

    public async IAsyncEnumerable<Figure> DeployAsync()
    {
        await using AgedStore store = await AgedStore.StartAsync(rate);
        await using BankHost caller = await store.StartCallerAsync();
        List<MemberProcess> hosts = [.. Enumerable.Range(0, 3).Select(number => store.StartHost($"old{number}"))];
        try
        {
            await UntilBalancedAsync();
            await UntilAllAnswerAsync(caller);
            TimedCall[] calls = await CallDuringAsync(caller, kinds: 1, ReplaceAllAsync());
            yield return new Figure("the longest call", calls.Max(call => call.Seconds), "s").AtMost(2);
        }
        finally
        {
            hosts.ForEach(host => host.Dispose());
        }

        Task UntilBalancedAsync() => BankHost.UntilBalancedAsync(store.Client, [.. hosts.Select(host => host.Name)]);

        async Task ReplaceAllAsync()
        {
            foreach ((int number, MemberProcess old) in hosts.ToList().Index())
            {
                hosts.Add(store.StartHost($"new{number}"));
                await UntilBalancedAsync();
                await old.TerminateAsync();
                hosts.Remove(old);
                old.Dispose();
                await UntilBalancedAsync();
            }
        }
    }

    public async IAsyncEnumerable<Figure> JoinAsync(int kinds)
    {
        await using AgedStore store = await AgedStore.StartAsync(rate, kinds);
        await using BankHost caller = await store.StartCallerAsync();
        using MemberProcess first = store.StartHost("first");
        await UntilAllAnswerAsync(caller, kinds);

        var clock = Stopwatch.StartNew();
        using MemberProcess second = store.StartHost("second");
        TimedCall[] calls = await CallDuringAsync(caller, kinds, UntilJoinedAsync());
        yield return new Figure($"calls that time out, of {calls.Length:N0}", calls.Count(call => call.HasTimedOut), "")
            .AtMost(0);
        yield return new Figure("the median call", Figure.Median(calls.Select(call => call.Seconds)), "s");
        yield return new Figure("the longest call", calls.Max(call => call.Seconds), "s");
        yield return new Figure("the join", clock.Elapsed.TotalSeconds, "s");

        async Task UntilJoinedAsync()
        {
            while (await CountOpenedAsync(store, second.Name) < kinds * BankHost.Partitions / 2)
            {
                await RealTime.DelayAsync(ClaimsInterval);
            }
        }
    }

    private static async Task<int> CountOpenedAsync(AgedStore store, string member)
    {
        KeyRange range = AgedStore.Jobs.ClaimsPrefix.Range;
        var read = new RangeRequest { Key = range.Key, RangeEnd = range.End };
        RangeResponse claims = await store.Client.Kv.RangeAsync(read, Store.Slow);
        return claims.Kvs.Select(stored => KeyState.Of(stored).Read(AgedStore.Jobs.Claims.Form))
            .OfType<Lookup<Claim>.Found>()
            .Count(claim => !claim.Value.IsOpening && claim.Value.Member.Equals(member, StringComparison.Ordinal));
    }

    private static async Task<double> ColdStartAsync(AgedStore store)
    {
        await using BankHost caller = await store.StartCallerAsync();
        var clock = Stopwatch.StartNew();
        using MemberProcess host = store.StartHost("host");
        await host.ResultAsync();
        await UntilAllAnswerAsync(caller);
        double seconds = clock.Elapsed.TotalSeconds;
        await host.TerminateAsync();
        return seconds;
    }

    private static async Task<double> CpuPerCallAsync(MemberProcess host, BankHost caller)
    {
        double before = Usage.Of(host.Id).CpuSeconds;
        await Parallel.ForAsync(
            0,
            CallsPerRound,
            new ParallelOptions { MaxDegreeOfParallelism = DepositLoad.Callers },
            async (call, _) => await caller.DepositAsync($"account{call % 100}"));
        return (Usage.Of(host.Id).CpuSeconds - before) * 1e6 / CallsPerRound;
    }

    private static async Task UntilAllAnswerAsync(BankHost caller, int kinds = 1)
    {
        for (int kind = 0; kind < kinds; kind++)
        {
            await Task.WhenAll(AccountPerPartition.Select(account =>
                RealTime.UntilAsync(async () => !(await TimeAsync(caller, kind, account)).HasTimedOut)));
        }
    }

    // No call waits for an earlier one, so a pause cannot hide the calls that it would have delayed.
    private static async Task<TimedCall[]> CallDuringAsync(BankHost caller, int kinds, Task change)
    {
        List<Task<TimedCall>> calls = [];
        using var timer = new PeriodicTimer(CallInterval, RealTime.Clock);
        while (!change.IsCompleted && await timer.WaitForNextTickAsync())
        {
            string account = AccountPerPartition[calls.Count % BankHost.Partitions];
            calls.Add(TimeAsync(caller, Random.Shared.Next(kinds), account));
        }

        await change;
        return await Task.WhenAll(calls);
    }

    private static async Task<TimedCall> TimeAsync(BankHost caller, int kind, string account)
    {
        var clock = Stopwatch.StartNew();
        try
        {
            await caller.DepositAsync(kind, account);
            return new TimedCall(clock.Elapsed.TotalSeconds, HasTimedOut: false);
        }
        catch (JobException failure) when (failure.IsOutcomeUnknown)
        {
            return new TimedCall(clock.Elapsed.TotalSeconds, HasTimedOut: true);
        }
    }

    private sealed record TimedCall(double Seconds, bool HasTimedOut);
}
