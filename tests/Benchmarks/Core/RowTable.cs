using System.Diagnostics;
using System.Globalization;
using ActorOrchestrator.Etcd;

namespace Benchmarks.Core;

/// <summary>Something that is required, with the figures that show whether it is reached.</summary>
/// <param name="Name">What one types to run it alone.</param>
/// <param name="What">What is measured.</param>
/// <param name="Run">Measures it; the number is the seed of the run.</param>
internal sealed record Row(string Name, string What, Func<int, IAsyncEnumerable<Figure>> Run)
{
    /// <summary>How long one figure may take.</summary>
    public TimeSpan Patience { get; init; } = RowTable.RowMax;
}

/// <summary>Runs rows one after the other, and prints their figures.</summary>
internal static class RowTable
{
    // A row that hangs must not hold the others back.
    public static readonly TimeSpan RowMax = TimeSpan.FromMinutes(5);

    /// <summary>Runs the rows that are named; all if none is.</summary>
    /// <param name="rows">All that there are.</param>
    /// <param name="names">What was typed.</param>
    /// <param name="store">Says which store they run on; not asked if a name is wrong.</param>
    /// <returns>The exit code of the process.</returns>
    public static async Task<int> RunAsync(Row[] rows, string[] names, Func<Task<string>> store)
    {
        string[] known = [.. rows.Select(row => row.Name)];
        if (names.Except(known, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            await Console.Error.WriteLineAsync($"Unknown row '{unknown}': type some of {string.Join(", ", known)}.")
                .ConfigureAwait(false);
            return 2;
        }

        string? given = Environment.GetEnvironmentVariable("AO_SEED");
        int seed = given is null ? Environment.ProcessId : int.Parse(given, CultureInfo.InvariantCulture);
        string about = await store().ConfigureAwait(false);
        Console.WriteLine(
            $"{EtcdDefaults.Clock.GetUtcNow():yyyy-MM-dd HH:mm} UTC, {about}, seed {seed} (AO_SEED repeats it)");
        Console.WriteLine(Figure.Heading);
        bool all = true;
        foreach (Row row in rows.Where(row => names is [] || names.Contains(row.Name, StringComparer.Ordinal)))
        {
            all &= await RunAsync($"{row.Name}  {row.What}", row.Run(seed), row.Patience).ConfigureAwait(false);
        }

        return all ? 0 : 1;
    }

    private static async Task<bool> RunAsync(string heading, IAsyncEnumerable<Figure> figures, TimeSpan patience)
    {
        long start = Stopwatch.GetTimestamp();
        Console.WriteLine(heading);
        IAsyncEnumerator<Figure> each = figures.GetAsyncEnumerator();
        bool isDone = true;
        try
        {
            while (await each.MoveNextAsync().AsTask().WaitAsync(patience, EtcdDefaults.Clock).ConfigureAwait(false))
            {
                Console.WriteLine(each.Current);
            }
        }
        catch (Exception failure)
        {
            // The others can still tell something. What hangs ends with the process.
            Console.WriteLine($"  FAILED: {failure.GetType().Name}: {failure.Message}");
            isDone = false;
        }

        Console.WriteLine($"  ({Stopwatch.GetElapsedTime(start).TotalSeconds:N0} s, load {Load()})");
        return isDone;
    }

    // What else the machine does: figures of a busy one are compared with their peers only.
    private static string Load() =>
        File.Exists("/proc/loadavg") ? File.ReadAllText("/proc/loadavg").Split(' ')[0] : "unknown";
}
