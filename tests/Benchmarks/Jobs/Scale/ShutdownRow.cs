using System.Diagnostics;
using Benchmarks.Core;

namespace Benchmarks.Jobs.Scale;

/// <summary>A second process joins the leader, which has all jobs and then shuts down gracefully.</summary>
internal static class ShutdownRow
{
    public static async IAsyncEnumerable<Figure> RunAsync(ScaleSettings settings)
    {
        List<Round> few = [];
        List<Round> many = [];
        while (many.Count < settings.Rounds)
        {
            few.Add(await MeasureAsync(settings, settings.FewJobs));
            many.Add(await MeasureAsync(settings, settings.DrainedJobs));
        }

        yield return new Figure("median pause of a job", Figure.Median(many.Select(round => round.Pause)), "ms")
            .AtMostTimes(2, Figure.Median(few.Select(round => round.Pause)));
        yield return new Figure("highest exit code", few.Concat(many).Max(round => round.ExitCode), "").AtMost(0);
        yield return new Figure("from the signal to the exit", Figure.Median(many.Select(round => round.Seconds)), "s")
        {
            Peer = Figure.Median(few.Select(round => round.Seconds)),
        };
    }

    private static async Task<Round> MeasureAsync(ScaleSettings settings, int jobs)
    {
        await using var service = new ScaleService(await settings.StartEtcdAsync(), settings);
        await service.StartAsync(jobs);
        await service.AddMemberAsync("b");
        Witness witness = service.Witness;
        string leaving = service.First.Name;

        // The first job that balancing moves shows that the second process is ready.
        await witness.AnyStartedAsync(notOn: leaving);
        long signaled = Stopwatch.GetTimestamp();
        int exitCode = await service.First.TerminateAsync();
        double seconds = Stopwatch.GetElapsedTime(signaled).TotalSeconds;

        List<double> pauses = [];
        foreach (string id in Enumerable.Range(0, jobs).Select(i => $"{i}"))
        {
            // A job that the exit has cut off reports no stop, and counts from the signal.
            long stopped = witness.StoppedAt(id, leaving) ?? signaled;
            long started = await witness.StartedAsync(id, notOn: leaving);
            if (stopped >= signaled)
            {
                pauses.Add(Stopwatch.GetElapsedTime(stopped, started).TotalMilliseconds);
            }
        }

        return new Round(Figure.Median(pauses), exitCode, seconds);
    }

    private sealed record Round(double Pause, int ExitCode, double Seconds);
}
