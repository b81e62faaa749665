using System.Collections.Concurrent;
using System.Diagnostics;

namespace Benchmarks.Entities;

internal enum Workload
{
    HundredAccounts,
    HotAccount,
    HotAccountThatRunsAhead,
    NewAccounts,
    AsyncHandlers,

    /// <summary><see cref="DepositLoad.CallsForMemory"/> calls to 100 accounts, without a warm-up.</summary>
    Memory,
}

/// <summary>The callers of both entities and Orleans.</summary>
/// <param name="deposit">Adds a cent to an account, and returns the new balance when it is on the disk.</param>
/// <param name="readStored">Reads a balance from the store, and not from its actor.</param>
internal sealed class DepositLoad(Func<string, Task<long>> deposit, Func<string, Task<long>> readStored)
{
    public const int Callers = 64;
    public const int CallsForMemory = 400_000;
    public const string AccountThatRunsAhead = "hot-ahead";
    public const string AsyncAccount = "async";

    private const int NewAccountsPerRound = 2_500;

    // On two cores, the JIT needs at least 12 seconds to optimize both processes.
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(18);
    private static readonly TimeSpan RoundTime = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<string, (long Count, long Sum)> _replies = new(StringComparer.Ordinal);

    /// <returns>Calls per second: the median of three rounds, after one that does not count.</returns>
    /// <exception cref="InvalidOperationException">A reply or a stored balance is wrong.</exception>
    public async Task<double> MeasureAsync(Workload workload)
    {
        if (workload is Workload.Memory)
        {
            return await RateAsync(OneOfHundred, TimeSpan.MaxValue, CallsForMemory);
        }

        if (_replies.IsEmpty)
        {
            await RateAsync(OneOfHundred, WarmUp);
        }

        List<double> rates = [];
        foreach (int round in Enumerable.Range(0, 4))
        {
            rates.Add(await (workload switch
            {
                Workload.HundredAccounts => RateAsync(OneOfHundred, RoundTime),
                Workload.AsyncHandlers => RateAsync(call => AsyncAccount + OneOfHundred(call), RoundTime),
                Workload.HotAccount => RateAsync(_ => "hot", RoundTime),
                Workload.HotAccountThatRunsAhead => RateAsync(_ => AccountThatRunsAhead, RoundTime),
                _ => RateAsync(call => $"new{round}-{call}", TimeSpan.MaxValue, NewAccountsPerRound),
            }));
        }

        foreach (string[] accounts in _replies.Keys.Chunk(Callers))
        {
            await Task.WhenAll(accounts.Select(CheckAsync));
        }

        return rates.Skip(1).Order().ElementAt(1);
    }

    private static string OneOfHundred(int call) => $"account{call % 100}";

    private async Task<double> RateAsync(Func<int, string> accountOf, TimeSpan time, int limit = int.MaxValue)
    {
        int begun = 0;
        var clock = Stopwatch.StartNew();
        await Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => Task.Run(async () =>
        {
            while (clock.Elapsed < time && Interlocked.Increment(ref begun) is var call && call <= limit)
            {
                // The host and the caller each have a load.
                string account = $"{Environment.ProcessId}-{accountOf(call)}";
                long balance = await deposit(account);
                _replies.AddOrUpdate(account, (1, balance), (_, old) => (old.Count + 1, old.Sum + balance));
            }
        })));
        return Math.Min(begun, limit) / clock.Elapsed.TotalSeconds;
    }

    // The replies of an account must add up to 1 + 2 + ... + n.
    private async Task CheckAsync(string account)
    {
        (long count, long sum) = _replies[account];
        long stored = await readStored(account);
        if (stored != count || sum != count * (count + 1) / 2)
        {
            throw new InvalidOperationException(
                $"{account} has {stored} cents after {count} deposits, whose replies add up to {sum}.");
        }
    }
}
