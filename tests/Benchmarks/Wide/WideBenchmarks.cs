using System.Globalization;

namespace Benchmarks.Wide;

/// <summary>Times each feature through each interface that users call, and lists the worst gaps first.</summary>
internal static class WideBenchmarks
{
    private const string Short = "--short";

    /// <param name="arguments">Options, and groups of rows; all if none is named.</param>
    public static async Task<int> RunAsync(string[] arguments)
    {
        string? given = Environment.GetEnvironmentVariable("AO_SEED");
        int seed = given is null ? Environment.ProcessId : int.Parse(given, CultureInfo.InvariantCulture);
        bool isShort = arguments.Contains(Short, StringComparer.Ordinal);

        // The seed stretches every input, so that no code is tuned to a size.
        double stretch = (isShort ? 0.1 : 1) * (1 + (new Random(seed).NextDouble() / 4));
        Dictionary<string, Func<Task<IReadOnlyList<WideRow>>>> groups = new(StringComparer.Ordinal)
        {
            ["entities"] = () => CompareAsync(1_000, 10_000, EntityCosts.OfCountAsync),
            ["upgrade"] = () => CompareAsync(1_000, 10_000, EntityCosts.OfUpgradeAsync),
            ["states"] = () => CompareAsync(1_000, 10_000, EntityCosts.OfStateBytesAsync),
            ["jobs"] = () => CompareAsync(200, 2_000, JobCosts.MeasureAsync),
            ["reminders"] = () => CompareAsync(50, 1_500, TestKitCosts.OfRemindersAsync),
            ["kinds"] = TestKitCosts.OfKindsAsync,
            ["keys"] = () => CompareAsync(1_000, 100_000, ToolCosts.OfKeysAsync),
            ["operations"] = () => CompareAsync(1_000, 20_000, ToolCosts.OfEntitiesAsync),
            ["tasks"] = () => CompareAsync(100, 1_000, DatabaseCosts.OfTasksAsync),
            ["feeds"] = () => CompareAsync(100, 1_000, DatabaseCosts.OfFeedsAsync),
        };
        string[] names = [.. arguments.Where(argument => argument is not Short)];
        if (names.FirstOrDefault(name => !groups.ContainsKey(name)) is { } unknown)
        {
            await Console.Error.WriteLineAsync($"Unknown group '{unknown}'. Use {string.Join(", ", groups.Keys)}.");
            return 2;
        }

        List<WideRow> rows = [];
        foreach (string name in names is [] ? [.. groups.Keys] : names)
        {
            rows.AddRange(await groups[name]());
        }

        Console.WriteLine($"Seed {seed} (AO_SEED repeats it). Costs are for one item; growth is large over small.");
        Console.WriteLine(WideRow.Heading);
        rows.OrderByDescending(row => row.Gap).ToList().ForEach(Console.WriteLine);
        return 0;

        Task<IReadOnlyList<WideRow>> CompareAsync(int small, int large, Func<int, IAsyncEnumerable<ItemCost>> measure) =>
            WideRow.CompareAsync((int)(small * stretch), (int)(large * stretch), measure);
    }
}
