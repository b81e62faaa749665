using System.Text.Json;
using ActorOrchestrator.DataMigration;

namespace ActorOrchestrator.Dashboard.Tests.Support;

/// <summary>Three sources of event logs, each with a shard of the tables orders and customers.</summary>
internal sealed class Shards(string folder)
{
    private const string Rules = "route-rules: [all], block-allow-list: one";

    public static readonly ImmutableArray<string> Sources = ["east", "north", "west"];

    private readonly Lock _gate = new();
    private int _rows;

    /// <summary>Writes the files, and returns the commands that start everything.</summary>
    public IEnumerable<MigrationCommand> Create()
    {
        foreach (string source in Sources)
        {
            Directory.CreateDirectory(Path.Combine(folder, source, "log"));
            string schemas = Directory.CreateDirectory(Path.Combine(folder, source, "schema")).FullName;
            File.WriteAllText(
                Path.Combine(schemas, "shard.orders.sql"), "CREATE TABLE orders (id BIGINT PRIMARY KEY, total INT)");
            File.WriteAllText(
                Path.Combine(schemas, "shard.customers.sql"),
                "CREATE TABLE customers (id BIGINT PRIMARY KEY, name VARCHAR(40), email VARCHAR(80))");
            Insert(source, "orders", 20);
            Insert(source, "customers", 10);
            yield return new MigrationCommand.AddSource(
                new SourceConfig(source) { From = new Upstream(Path.Combine(folder, source)) });
        }
    }

    /// <summary>A task that merges one table.</summary>
    public MigrationCommand Merge(string table, string shardMode)
    {
        string file = Path.Combine(folder, $"{table}.yaml");
        File.WriteAllText(file, $$"""
            name: {{table}}
            task-mode: all
            shard-mode: {{shardMode}}
            target-database: { kind: files, directory: ./merged }
            mysql-instances:
            {{string.Join('\n', Sources.Select(id => $"  - {{ source-id: {id}, {Rules} }}"))}}
            routes:
              all: { schema-pattern: shard, table-pattern: {{table}}, target-schema: shop, target-table: {{table}} }
            block-allow-list:
              one: { do-tables: [{ db-name: shard, tbl-name: {{table}} }] }
            """);
        return new MigrationCommand.StartTask(MigrationFiles.ReadTask(file));
    }

    public void Insert(string source, string table, int count) =>
        Append(source, Enumerable.Range(0, count).Select(_ => new
        {
            table = $"shard.{table}",
            row = new { id = Interlocked.Increment(ref _rows) },
            ts = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(),
        }));

    public void Alter(string source, string sql) =>
        Append(
            source, [new { op = "ddl", schema = "shard", sql, ts = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() }]);

    public void Append(string source, IEnumerable<object> events)
    {
        lock (_gate)
        {
            File.AppendAllLines(
                Path.Combine(folder, source, "log", "000001.jsonl"),
                events.Select(one => JsonSerializer.Serialize(one)));
        }
    }
}
