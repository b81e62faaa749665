using System.Diagnostics;

namespace Benchmarks.Soak;

/// <summary>The soak program saves as fast as it can, and is killed after each part of the run.</summary>
internal static class SavesRow
{
    private static readonly TimeSpan MaxStandstill = TimeSpan.FromMinutes(2);

    /// <returns>For each part: the peaks of memory and disk, and the times of the restart that follows it.</returns>
    public static async IAsyncEnumerable<Sample> RunAsync(string folder, long saves, int jobs, int parts)
    {
        string[] settings = [$"EmbeddedEtcd:DataDir={folder}", $"jobs={jobs}"];
        var program = SoakProcess.Member(settings);
        try
        {
            for (int part = 1; part <= parts; part++)
            {
                (double memory, double disk) = (0, 0);
                (long before, long began) = (program.Last.Saves, Stopwatch.GetTimestamp());
                long goal = saves * part / parts;
                SoakReport last = await UntilAsync(program, report =>
                {
                    (memory, disk) = (Math.Max(memory, program.Megabytes), Math.Max(disk, MegabytesIn(folder)));
                    return report.Saves >= goal && report.Started == jobs;
                });
                double rate = (last.Saves - before) / Stopwatch.GetElapsedTime(began).TotalSeconds;

                program.Dispose();
                long killed = Stopwatch.GetTimestamp();
                program = SoakProcess.Member(settings);
                await UntilAsync(program, _ => program.HasReported);
                double opened = Stopwatch.GetElapsedTime(killed).TotalSeconds;
                SoakReport resumed = await UntilAsync(program, report => report.Started == jobs);
                if (resumed.Saves < last.Saves)
                {
                    throw new InvalidOperationException($"{last.Saves - resumed.Saves} acknowledged saves were lost.");
                }

                yield return new Sample(
                [
                    new("saves", last.Saves), new("saves/s", rate), Reading.Size("memory MB", memory),
                    Reading.Size("disk MB", disk), Reading.Time("host starts s", opened),
                    Reading.Time("all jobs run s", Stopwatch.GetElapsedTime(killed).TotalSeconds),
                ]);
            }
        }
        finally
        {
            program.Dispose();
        }
    }

    private static async Task<SoakReport> UntilAsync(SoakProcess program, Func<SoakReport, bool> isReached)
    {
        (SoakReport seen, long changed) = (program.Last, Stopwatch.GetTimestamp());
        while (!isReached(seen))
        {
            await Task.Delay(100);
            if (program.Last is var now && now != seen)
            {
                (seen, changed) = (now, Stopwatch.GetTimestamp());
            }
            else if (Stopwatch.GetElapsedTime(changed) > MaxStandstill)
            {
                throw new TimeoutException($"The program has stopped saving. Its log ends:\n{program.Log}");
            }
        }

        return seen;
    }

    // The server may delete a file between its listing and the question for its size.
    private static double MegabytesIn(string folder) =>
        new DirectoryInfo(folder).EnumerateFiles("*", SearchOption.AllDirectories)
            .Sum(file => file.Exists ? file.Length : 0) / 1e6;
}
