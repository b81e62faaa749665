using System.Diagnostics;

namespace Benchmarks.Jobs.Durable;

/// <param name="Rate">Commands per second, with all callers.</param>
/// <param name="LoneMilliseconds">From sending a command to an idle system until its balance is stored.</param>
internal sealed record CommandSpeed(double Rate, double LoneMilliseconds);

/// <summary>The callers of every side, including the peers. Each command adds 1 to the balance of an account.</summary>
/// <param name="send">Gets a unique number and an account, and returns when the command is stored.</param>
/// <param name="applied">Is released once for each command whose balance is stored.</param>
internal sealed class CommandLoad(Func<int, int, Task> send, SemaphoreSlim applied)
{
    public const int Accounts = 100;
    public const int Callers = 64;

    // On two cores, the JIT needs this long to optimize a host, and takes a third of the CPU until then.
    private const int WarmUpRounds = 12;
    private const int MeasuredRounds = 5;
    private const int LoneCommands = 200;

    private static readonly TimeSpan RoundTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LonePause = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan MaxStandstill = TimeSpan.FromMinutes(1);

    private int _sent;

    public async Task<CommandSpeed> MeasureAsync()
    {
        List<double> rates = [];
        for (int round = 0; round < WarmUpRounds + MeasuredRounds; round++)
        {
            rates.Add(await RateAsync(RoundTime));
        }

        return new CommandSpeed(Median(rates[WarmUpRounds..]), await LoneMillisecondsAsync(LoneCommands));
    }

    /// <summary>All callers send for a time. The clock runs until 99% of their commands are applied.</summary>
    /// <remarks>Otherwise one job that Hangfire delays by seconds would decide its rate.</remarks>
    public async Task<double> RateAsync(TimeSpan time)
    {
        int before = _sent;
        long start = Stopwatch.GetTimestamp();
        await Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => Task.Run(async () =>
        {
            while (Stopwatch.GetElapsedTime(start) < time)
            {
                await SendAsync();
            }
        })));
        int untimed = (_sent - before) / 100, timed = _sent - before - untimed;
        await WaitUntilAppliedAsync(timed);
        double rate = timed / Stopwatch.GetElapsedTime(start).TotalSeconds;
        await WaitUntilAppliedAsync(untimed);
        return rate;
    }

    /// <summary>The median time of commands that are sent one by one, with pauses between them.</summary>
    public async Task<double> LoneMillisecondsAsync(int commands)
    {
        List<double> times = [];
        for (int i = 0; i < commands; i++)
        {
            await Task.Delay(LonePause);
            long start = Stopwatch.GetTimestamp();
            await SendAsync();
            await WaitUntilAppliedAsync(1);
            times.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
        }

        return Median(times);
    }

    /// <exception cref="InvalidOperationException">A command was lost, or was applied twice.</exception>
    public void CheckTotal(long stored)
    {
        if (stored != _sent)
        {
            throw new InvalidOperationException($"{_sent} commands were sent, but the balances add up to {stored}.");
        }
    }

    private static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);

    private Task SendAsync()
    {
        int number = Interlocked.Increment(ref _sent);
        return send(number, number % Accounts);
    }

    private async Task WaitUntilAppliedAsync(int commands)
    {
        for (int missing = commands; missing > 0; missing--)
        {
            if (!await applied.WaitAsync(MaxStandstill))
            {
                throw new TimeoutException($"{missing} of {commands} commands were not applied.");
            }
        }
    }
}
