using System.Collections.Concurrent;
using System.Diagnostics;
using ActorOrchestrator;
using Benchmarks.Core;
using Benchmarks.Jobs;
using Benchmarks.Jobs.Durable;

namespace Benchmarks.Entities;

/// <summary>The calls to healthy accounts, while others are in trouble. The row fails unless the host survives, and its
/// successor after a kill has every deposit.</summary>
internal static class MixRow
{
    private const int Callers = 8;
    private const int HealthyAccounts = 100;
    private const int Day = 86_400;
    private const double MaxFactor = 3;
    private const ulong HeapLimit = 256 << 20;

    private static readonly TimeSpan Window = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    private static readonly Kind[] Kinds =
    [
        new("large", Accounts: 200, Commands: 200, new Trouble(StateBytes: 100_000)),
        new("slow", Accounts: 100, Commands: 300, new Trouble(Seconds: 2)),
        new("failing", Accounts: 200, Commands: 200, new Trouble(Fails: true)),
        new("hung", Accounts: 100, Commands: 100, new Trouble(Seconds: Day)),
        new("flooded", Accounts: 1, Commands: 1_000, new Trouble(Seconds: Day, Padding: new string('x', 5_000))),
    ];

    public static async IAsyncEnumerable<Figure> RunAsync()
    {
        using DiskStore store = await DiskStore.ForOneHostAsync(StoreKind.Etcd);
        var settings = new BankSettings("host", $"{store.Server!.Endpoint}") { HeapLimitBytes = HeapLimit };
        using MemberProcess host = BankProgram.Start(settings);
        await host.ResultAsync();
        await using BankHost client = await BankHost.StartAsync(new("caller", settings.Etcd) { IsClient = true });
        long[] deposits = new long[HealthyAccounts];
        await MeasureAsync(client, deposits); // For the JIT.
        double undisturbed = await MeasureAsync(client, deposits);
        foreach (int size in (int[])[1, 10])
        {
            var troubles = Task.WhenAll(Kinds.Select(kind => SendAsync(client, kind, size)));
            double disturbed = await MeasureAsync(client, deposits);
            await troubles;
            yield return new Figure($"p99 of healthy calls at {size} times the mix", disturbed, "ms")
            {
                Peer = undisturbed,
            }.AtMost(MaxFactor * undisturbed);
        }

        yield return new Figure("the host's heap", await host.MeasureAsync(BankProgram.Heap), "MB");
        host.Kill();
        var clock = Stopwatch.StartNew();
        using MemberProcess successor = BankProgram.Start(settings with { Name = "successor" });
        await successor.ResultAsync();
        await Task.WhenAll(deposits.Select((count, account) => CheckAsync(client, account, count)));
        yield return new Figure("from a kill until all healthy accounts answer", clock.Elapsed.TotalSeconds, "s");
    }

    /// <returns>The 99th percentile in milliseconds.</returns>
    private static async Task<double> MeasureAsync(BankHost client, long[] deposits)
    {
        ConcurrentBag<double> times = [];
        int calls = 0;
        var clock = Stopwatch.StartNew();
        await Task.WhenAll(Enumerable.Range(0, Callers).Select(async _ =>
        {
            while (clock.Elapsed < Window)
            {
                int account = Interlocked.Increment(ref calls) % HealthyAccounts;
                TimeSpan began = clock.Elapsed;
                await client.DepositAsync($"{account}");
                times.Add((clock.Elapsed - began).TotalMilliseconds);
                Interlocked.Increment(ref deposits[account]);
                await Task.Delay(Pause);
            }
        }));
        return times.Order().ElementAt(times.Count * 99 / 100);
    }

    // They arrive evenly during the window.
    private static async Task SendAsync(BankHost client, Kind kind, int size)
    {
        int count = kind.Commands * size;
        var clock = Stopwatch.StartNew();
        List<Task> sends = [];
        for (int i = 0; i < count; i++)
        {
            if ((Window * i / count) - clock.Elapsed is { TotalMilliseconds: >= 1 } early)
            {
                await Task.Delay(early);
            }

            sends.Add(EnqueueAsync($"{Trouble.Prefix}-{kind.Name}-{size}-{i % (kind.Accounts * size)}"));
        }

        await Task.WhenAll(sends);

        async Task EnqueueAsync(string account)
        {
            try
            {
                await client.Accounts.EnqueueAsync(account, kind.Command);
            }
            catch (JobException refusal) when (refusal.Message.Contains(account, StringComparison.Ordinal))
            {
                // Only its own inbox may be full.
            }
        }
    }

    private static async Task CheckAsync(BankHost client, int account, long deposits)
    {
        Balance balance = await client.Accounts.CallAsync<Balance>($"{account}", new Flush());
        if (balance.Cents != deposits)
        {
            throw new InvalidOperationException($"{account} has {balance.Cents} cents after {deposits} deposits.");
        }
    }

    private sealed record Kind(string Name, int Accounts, int Commands, Trouble Command);
}
