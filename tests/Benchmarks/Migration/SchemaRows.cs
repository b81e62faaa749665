using System.Diagnostics;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Lattice;
using Benchmarks.Core;

namespace Benchmarks.Migration;

/// <summary>What is decided about schemas, in memory.</summary>
internal static class SchemaRows
{
    private const int Tables = 1_000;
    private const int Columns = 50;

    /// <summary>The join of many tables that have one of two schemas.</summary>
    public static async IAsyncEnumerable<Figure> JoinAsync(int seed)
    {
        const int Times = 100;
        TableSchema[] all = [.. Enumerable.Range(0, Tables).Select(i => ShardedTask.SchemaOf(Columns + (i % 2)))];
        double[] medians = await Rounds.MediansAsync(9, () =>
        {
            TimeSpan began = Figure.Cpu;
            for (int i = 0; i < Times; i++)
            {
                if (SchemaLattice.Join(all).Schema?.Columns.Length != Columns + 1)
                {
                    throw new InvalidOperationException("That is not the join.");
                }
            }

            return Task.FromResult<double[]>([(Figure.Cpu - began).TotalMilliseconds / Times]);
        }).ConfigureAwait(false);
        yield return new Figure("join", medians[0], "ms").AtMost(1);
    }

    /// <summary>All tables of a lock add a column, then all drop it.</summary>
    /// <returns>Milliseconds of one judgement: the median of those that add, and of those that drop.</returns>
    public static double[] Judge(int tables, int columns)
    {
        var target = new TableName("db", "t");
        ShardTableId[] ids =
            [.. Enumerable.Range(0, tables).Select(i => new ShardTableId("task", "s", "db", $"t{i:D4}"))];
        TableSchema old = ShardedTask.SchemaOf(columns);
        OptimistLock now = ids.Aggregate(
            new OptimistLock(new LockId("task", target)), (some, id) => some.With(id, new LockTable(old)));
        (string add, TableSchema wide) = ShardedTask.Change(old, "ADD COLUMN new INT");
        (string drop, TableSchema narrow) = ShardedTask.Change(wide, "DROP COLUMN new");
        return [Median(new ShardChange([add], old, [wide])), Median(new ShardChange([drop], wide, [narrow]))];

        double Median(ShardChange change) => Figure.Median(ids.Select(id =>
        {
            long start = Stopwatch.GetTimestamp();
            now = now.TrySync(id, change);
            double took = Stopwatch.GetElapsedTime(start).TotalMilliseconds;
            OptimistOperation told = now.Operations[id];
            now = now.Told(id, told with { Done = true });
            return told.Stage is ConflictStage.None ? took : throw new InvalidOperationException(told.Message);
        }).ToArray());
    }
}
