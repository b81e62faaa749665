using ActorOrchestrator.DataMigration.MySql.Tests.Differential;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Merging;

/// <summary>One database of the application, at some step of its history. No two shards use the same number.</summary>
internal sealed class AppShard(MergeCluster cluster, int number, IReadOnlyList<AppStep> history, Random random)
{
    private int _counter;

    public int Version { get; private set; }

    public bool IsDone => Version == history.Count;

    /// <summary>Runs further steps, with writes between most of them.</summary>
    public async Task UpgradeAsync(int steps)
    {
        for (int left = steps; left > 0 && !IsDone; left--)
        {
            await cluster.RunAsync(number, history[Version++].Sql);
            await WriteAsync(random.Pick(0, 0, 2, 5));
        }
    }

    public async Task WriteAsync(int count)
    {
        if (count > 0 && Version > 0)
        {
            string[] writes =
                [.. Enumerable.Range(0, count).Select(_ => WriteTo(random.Pick(history[Version - 1].Tables)))];
            string sql = string.Join("; ", writes);
            await cluster.RunAsync(number, random.Chance(30) ? $"BEGIN; {sql}; COMMIT" : sql);
        }
    }

    private int NextNumber() => (++_counter * 10) + number;

    private string ValueOf(AppColumn column) => column switch
    {
        { IsNullable: true } when random.Chance(15) => "NULL",
        { IsTime: true } => $"'2020-01-01' + INTERVAL {NextNumber()}.{random.Next(1_000_000):D6} SECOND",
        _ => $"{NextNumber()}",
    };

    private string WriteTo(AppTable table)
    {
        string anyRow = $"ORDER BY CRC32(id + {random.Next(1000)}) LIMIT 1";
        switch (random.Next(10))
        {
            case < 2:
                return $"DELETE FROM {table.Name} {anyRow}";
            case < 4:
                AppColumn changed = random.Pick(table.Columns);
                return $"UPDATE {table.Name} SET {changed.Name} = {ValueOf(changed)} {anyRow}";
            default:
                string parent = table.Parent is { Table: var name } ? $"(SELECT id FROM {name} {anyRow})" : "NULL";
                return $"INSERT INTO {table.Name} SET id = {NextNumber()}, ref = {parent}, "
                    + string.Join(", ", table.Columns.Select(column => $"{column.Name} = {ValueOf(column)}"));
        }
    }
}
