using Benchmarks.Core;

namespace Benchmarks.Migration;

/// <summary>The control plane of migrations against its requirements (data-migration.md 12).</summary>
/// <remarks>The store is an embedded server in memory, and the master a real one. Workers are played: they write their
/// keys in batches, so that what is measured is the master's.</remarks>
internal static class MigrationBenchmarks
{
    private static readonly Row[] Rows =
    [
        new("placement-plan", "10,000 sources for 1,000 workers (processor time)", PlacementPlanRow.RunAsync),
        new("placement-commit", "the same through the store", ClusterRows.PlaceAsync),
        new("leader-recovery", "a new leader on that store", ClusterRows.RecoverAsync),
        new("worker-loss", "100 of 1,000 workers expire", ClusterRows.LoseAsync),
        new("pessimist-lock", "a DDL in 1,000 sources", LockRows.PessimistAsync),
        new("optimist-lock", "a column in 1,000 tables", LockRows.OptimistAsync),
        new("lattice-join", "the join of 1,000 tables with 2 schemas (processor time)", SchemaRows.JoinAsync),
        new("event-log-sync", "one subtask", EventLogRow.RunAsync),
        new("file-target", "500,000 rows with random keys", FileTargetRow.RunAsync),
        new("idle", "1,000 sources to which nothing happens", IdleClusterRow.RunAsync),
        new("dashboard", "what the page costs its server; the peer reads the keys", DashboardRow.RunAsync),
    ];

    /// <summary>Runs the rows that are named; all if none is.</summary>
    public static Task<int> RunAsync(string[] names) =>
        RowTable.RunAsync(Rows, names, () => Task.FromResult("embedded server in memory"));
}
