namespace ActorOrchestrator.Cluster.Tests.Entities;

/// <summary>Makes transfers, and knows from their outcomes what every account must contain. Thread-safe.</summary>
internal sealed class Ledger(IEntities<Balance> accounts)
{
    private const int HotAccounts = 10;

    private static readonly int Accounts = TestRun.IsLong ? 10_000 : 500;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly Lock _gate = new();
    private readonly Balance[] _expected = new Balance[Accounts];
    private readonly List<(Call Call, Outcome Outcome)> _finished = [];
    private int _calls;
    private int _retries;
    private int _repeats;

    public int Applied { get; private set; }

    public int Refused { get; private set; }

    public int Retries => _retries;

    public int Repeats => _repeats;

    /// <summary>Runs one caller, which finishes its last call after <paramref name="stop"/>.</summary>
    public async Task TransferAsync(Random random, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            int to = PickAccount(random);
            var transfer = new Transfer($"{to}", random.Next(1, 100));
            var call = new Call(PickAccount(random), transfer, NextId());
            Outcome outcome = await CompleteAsync(call);
            (Call Call, Outcome Outcome) earlier;
            lock (_gate)
            {
                _finished.Add((call, outcome));
                earlier = _finished[random.Next(_finished.Count)];
                if (outcome.Refusal is null)
                {
                    _expected[call.Account] = _expected[call.Account].Add(-transfer.Cents);
                    _expected[to] = _expected[to].Add(transfer.Cents);
                    Applied++;
                }
                else
                {
                    Refused++;
                }
            }

            if (random.Next(10) == 0)
            {
                await RepeatAsync(earlier.Call, earlier.Outcome);
            }

            await RealTime.DelayAsync(Pause);
        }
    }

    /// <summary>Compares all stored states with the ledger, when the callers have stopped.</summary>
    public async Task CheckAsync()
    {
        var stored = new Balance[Accounts];
        await Parallel.ForAsync(0, Accounts, new ParallelOptions { MaxDegreeOfParallelism = 64 }, async (id, cancel) =>
        {
            await CompleteAsync(new Call(id, new Flush(), NextId()));
            stored[id] = await accounts.GetStateAsync($"{id}", cancel);
        });
        int[] wrong = [.. Enumerable.Range(0, Accounts).Where(id => stored[id] != _expected[id])];
        if (wrong is [var first, ..])
        {
            throw new InvalidOperationException(
                $"{wrong.Length} accounts are wrong. {first} has {stored[first]}, not {_expected[first]}.");
        }
    }

    // Hot accounts get commands while they commit or passivate.
    private static int PickAccount(Random random) => random.Next(random.Next(5) == 0 ? HotAccounts : Accounts);

    private string NextId() => $"call-{Interlocked.Increment(ref _calls)}";

    private async Task RepeatAsync(Call call, Outcome first)
    {
        Outcome again = await CompleteAsync(call);
        Interlocked.Increment(ref _repeats);
        if (again != first)
        {
            throw new InvalidOperationException($"{call} had {first}, but its repetition had {again}.");
        }
    }

    private async Task<Outcome> CompleteAsync(Call call)
    {
        long began = RealTime.Clock.GetTimestamp();
        while (true)
        {
            try
            {
                Balance reply = await accounts.CallAsync<Balance>($"{call.Account}", call.Command, call.Id);
                return new Outcome(reply, Refusal: null);
            }
            catch (JobException refusal) when (refusal.ExceptionType is "System.InvalidOperationException")
            {
                return new Outcome(Reply: null, refusal.Message);
            }
            catch (JobException failure) when (
                failure.ExceptionType is null && RealTime.Clock.GetElapsedTime(began) < RealTime.Patience)
            {
                Interlocked.Increment(ref _retries);
                await RealTime.DelayAsync(Pause);
            }
        }
    }

    private sealed record Call(int Account, object Command, string Id);

    private sealed record Outcome(Balance? Reply, string? Refusal);
}
