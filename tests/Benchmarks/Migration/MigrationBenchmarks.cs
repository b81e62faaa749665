using Benchmarks.Core;

namespace Benchmarks.Migration;

/// <summary>The dashboard of a large migration cluster.</summary>
/// <remarks>The store is an embedded server in memory, the master is a real one, and workers are simulated.</remarks>
internal static class MigrationBenchmarks
{
    private static readonly Row[] Rows =
    [
        new("dashboard", "what the page costs its server; the peer reads the keys", DashboardRow.RunAsync),
    ];

    /// <summary>Runs the rows that are named; all if none is.</summary>
    public static Task<int> RunAsync(string[] names) =>
        RowTable.RunAsync(Rows, names, () => Task.FromResult("embedded server in memory"));
}
