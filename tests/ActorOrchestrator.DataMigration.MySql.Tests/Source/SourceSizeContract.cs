using Xunit.Abstractions;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: memory does not grow with rows. <b>Method</b>: the live heap is sampled while they pass.
/// AO_LONG=1 gives the full sizes; only there is a transaction larger than what the runner may hold.</summary>
[Collection(nameof(HeapSamplers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class SourceSizeContract(SourceServers servers, ITestOutputHelper output)
{
    private const string Table = "CREATE TABLE t (id INT PRIMARY KEY, n INT, v VARCHAR(64))";
    private const string Sums = "SELECT COUNT(*), SUM(CRC32(CONCAT(id, n, v))) FROM t";

    [Fact]
    public async Task A_row_of_20_megabytes_passes_the_copy_and_the_log()
    {
        const string Value = "REPEAT(x'00ff5c2780', 4000000)";
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"CREATE TABLE t (id INT PRIMARY KEY, v LONGBLOB); INSERT t VALUES (1, {Value})");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync($"INSERT t VALUES (2, {Value})");

        await subtask.AssertEqualAsync("SELECT id, LENGTH(v), CRC32(v) FROM t ORDER BY id");
    }

    [Fact]
    public async Task A_large_table_is_copied_in_flat_memory()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);

        foreach (string insert in Inserts(TestRun.IsLong ? 10_000_000 : 250_000))
        {
            await subtask.WriteAsync(insert);
        }

        await subtask.WriteAsync("ANALYZE TABLE t");
        await AssertFlatAsync(subtask, megabytes: 40);
    }

    [Fact]
    public async Task A_large_transaction_passes_in_flat_memory()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.CatchUpAsync();

        await subtask.WriteAsync($"BEGIN; {string.Concat(Inserts(TestRun.IsLong ? 1_000_000 : 150_000))} COMMIT");

        // The runner commits 100,000 rows of a transaction while it reads as many more.
        await AssertFlatAsync(subtask, megabytes: TestRun.IsLong ? 140 : 80);
    }

    private static IEnumerable<string> Inserts(int rows) => Enumerable.Range(0, rows / 10_000).Select(at =>
        $"INSERT t SELECT n + {at}0000 - 500, n, SHA2(n + {at}0000, 256) FROM {Subtask.Numbers(4)} ORDER BY n;");

    private async Task AssertFlatAsync(Subtask subtask, int megabytes)
    {
        (long before, long growth, int steps) = (GC.GetTotalMemory(true), 0, 0);
        subtask.AfterStep =
            () => growth = ++steps % 23 > 0 ? growth : Math.Max(growth, GC.GetTotalMemory(true) - before);

        await subtask.AssertEqualAsync(Sums);

        output.WriteLine($"{subtask.Status.Rows} rows; the live heap grew by at most {growth / 1_000_000} MB.");
        Assert.InRange(growth, 0, megabytes * 1_000_000L);
    }
}
