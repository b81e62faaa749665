using System.Diagnostics;

namespace Benchmarks.Core;

/// <summary>Repeats what is compared, each time all sides of it, so that what else the machine does meets all of them.
/// </summary>
internal static class Rounds
{
    private const int WarmUps = 2;

    // A busy machine gets fewer rounds, not a longer row.
    private static readonly TimeSpan Enough = TimeSpan.FromSeconds(10);

    /// <summary>Runs rounds of several figures.</summary>
    /// <param name="most">How many count at the most; the first ones, which compile, do not.</param>
    /// <param name="round">Answers the figures of one round, always in the same order.</param>
    /// <returns>The median of each figure.</returns>
    public static async Task<double[]> MediansAsync(int most, Func<Task<double[]>> round)
    {
        List<double[]> all = [];
        long start = Stopwatch.GetTimestamp();
        for (int i = 0; i < WarmUps + most; i++)
        {
            bool isLate = Stopwatch.GetElapsedTime(start) > Enough;
            if (isLate && all.Count > 0)
            {
                break;
            }

            double[] figures = await round().ConfigureAwait(false);
            if (i >= WarmUps || isLate)
            {
                all.Add(figures);
            }
        }

        return [.. Enumerable.Range(0, all[0].Length).Select(i => Figure.Median(all.Select(figures => figures[i])))];
    }

    /// <summary>How long something takes, in milliseconds.</summary>
    public static async Task<double> MillisecondsAsync(Func<Task> work)
    {
        GC.Collect();
        long start = Stopwatch.GetTimestamp();
        await work().ConfigureAwait(false);
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }

    /// <summary>How many operations a second that is.</summary>
    public static async Task<double> RateAsync(int operations, Func<Task> work) =>
        operations * 1000.0 / await MillisecondsAsync(work).ConfigureAwait(false);
}
