using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Workers.Downstream.Files;
using Benchmarks.Core;

namespace Benchmarks.Migration;

/// <summary>What the rows of a file target cost in memory, and how fast they are found on disk.</summary>
internal static class FileTargetRow
{
    private const int Rows = 500_000;
    private const int Updates = 100_000;
    private const int BatchRows = 1000;

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        string folder = Path.Combine(AppContext.BaseDirectory, $"data-{Path.GetRandomFileName()}");
        var table = new TableName("db", "t");
        var insert = new RowKind(table, new RowOrigin("s", table), [], ["id", "note"]) { MustExist = true };
        var files = new FileDownstream(folder, TimeProvider.System);
        var batch = new DownstreamBatch("task", "s", Epoch: 1, Follows: 0);
        long before = GC.GetTotalMemory(forceFullCollection: true);
        try
        {
            var create = new DdlChange(table, "CREATE TABLE t (id BIGINT PRIMARY KEY, note TEXT)", LogPosition.Start);
            await files.CommitAsync(batch with { Ddls = [create] }, default).ConfigureAwait(false);
            yield return await WriteAsync("inserts", insert, Rows).ConfigureAwait(false);
            long held = GC.GetTotalMemory(forceFullCollection: true) - before;
            yield return new Figure("memory", held / 1e6, "MB").AtMost(20);
            yield return await WriteAsync("updates", insert with { KeyNames = ["id"] }, Updates).ConfigureAwait(false);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        async Task<Figure> WriteAsync(string what, RowKind kind, int count)
        {
            var random = new Random(seed);
            IEnumerable<RowChange> changes =
                from row in Enumerable.Range(0, count)
                let id = $"{random.NextInt64()}"
                select new RowChange(
                    kind, kind.KeyNames.IsEmpty ? [] : [id], [id, $"\"some words about {id}\""], new("1", row), 0);
            double rate = await Rounds.RateAsync(count, async () =>
            {
                foreach (RowChange[] rows in changes.Chunk(BatchRows))
                {
                    batch = batch with { Follows = batch.Follows + 1 };
                    await files.CommitAsync(batch with { Rows = [.. rows] }, default).ConfigureAwait(false);
                }

                await files.Compaction.ConfigureAwait(false);
            }).ConfigureAwait(false);
            return new Figure(what, rate, "rows/s").AtLeast(10_000);
        }
    }
}
