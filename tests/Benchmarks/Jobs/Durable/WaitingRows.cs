using Benchmarks.Core;

namespace Benchmarks.Jobs.Durable;

/// <summary>Whether a command and a failover cost the same when ten times as much waits.</summary>
internal static class WaitingRows
{
    private const int Few = 10_000;
    private const int Many = 100_000;
    private const int WarmUpRounds = 2;
    private const int MeasuredRounds = 5;
    private const int LoneCommands = 30;
    private const double MaxFactor = 1.5;

    private static readonly TimeSpan RoundTime = TimeSpan.FromSeconds(0.5);

    public static IAsyncEnumerable<Figure> BacklogAsync(StoreKind kind) => RunAsync(kind, count => (count, 0));

    public static IAsyncEnumerable<Figure> RemindersAsync(StoreKind kind) => RunAsync(kind, count => (0, count));

    private static async IAsyncEnumerable<Figure> RunAsync(
        StoreKind kind, Func<int, (int Commands, int Reminders)> waiting)
    {
        await using LoadedService small = await StartAsync(Few);
        await using LoadedService large = await StartAsync(Many);

        // In turns, so that the compiler and other work on the machine affect both sizes alike.
        List<(Round Few, Round Many)> rounds = [];
        for (int i = 0; i < WarmUpRounds + MeasuredRounds; i++)
        {
            rounds.Add((await MeasureAsync(small), await MeasureAsync(large)));
        }

        rounds.RemoveRange(0, WarmUpRounds);
        await small.CheckAsync(waiting(Few).Commands, waiting(Few).Reminders);
        await large.CheckAsync(waiting(Many).Commands, waiting(Many).Reminders);
        yield return Compare($"one command, with {CommandLoad.Callers} callers", "µs", round => 1e6 / round.Rate);
        yield return Compare("a lone command", "ms", round => round.Lone);
        yield return Compare("failover, per job", "ms", round => round.Failover.Elapsed);
        yield return Compare("  CPU time of the members and the store", "ms", round => round.Failover.Cpu);

        Task<LoadedService> StartAsync(int count) =>
            LoadedService.StartAsync(kind, waiting(count).Commands, waiting(count).Reminders);

        Figure Compare(string what, string unit, Func<Round, double> of)
        {
            double peer = Figure.Median(rounds.Select(pair => of(pair.Few)));
            double value = Figure.Median(rounds.Select(pair => of(pair.Many)));
            return new Figure(what, value, unit) { Peer = peer }.AtMost(MaxFactor * peer);
        }
    }

    // Two failovers, there and back, because only one of the members is the leader and the sender.
    private static async Task<Round> MeasureAsync(LoadedService service)
    {
        double rate = await service.Load.RateAsync(RoundTime);
        double lone = await service.Load.LoneMillisecondsAsync(LoneCommands);
        (double Elapsed, double Cpu) there = await service.FailOverAsync();
        (double Elapsed, double Cpu) back = await service.FailOverAsync();
        return new Round(rate, lone, ((there.Elapsed + back.Elapsed) / 2, (there.Cpu + back.Cpu) / 2));
    }

    private sealed record Round(double Rate, double Lone, (double Elapsed, double Cpu) Failover);
}
