using System.Globalization;
using System.Text;

namespace ShardMerge;

/// <summary>Three sources with sharded tables: writes their logs and the files that describe them, and knows what the
/// merged tables must be at the end.</summary>
/// <param name="rows">Events of a source between two schema changes; 1 at least.</param>
/// <param name="seed">The same seed gives the same events.</param>
/// <param name="hasConflict">Whether the first source contradicts the others for a while. Then its events from
/// <see cref="SourceLog.Contested"/> on must come after the others have noticed, or a person has to decide.</param>
internal sealed class ShardWorkload(int rows = 400, int seed = 1, bool hasConflict = false)
{
    private const int Sources = 3;

    /// <summary>Its sources.</summary>
    public IReadOnlyList<SourceLog> Logs { get; } =
        [.. Enumerable.Range(1, Sources).Select(number => new SourceLog(
            number, rows, seed, changesMind: hasConflict && number == 1))];

    /// <summary>All events of all sources.</summary>
    public int EventCount => Logs.Sum(log => log.Events.Count);

    /// <summary>The rows that a merged table must have: by key, each column with its value as text.</summary>
    /// <param name="table"><c>orders</c> or <c>customers</c>.</param>
    public IReadOnlyDictionary<long, SortedDictionary<string, string?>> Expected(string table) =>
        Logs.SelectMany(log => table is "orders" ? log.Orders : log.Customers)
            .SelectMany(shard => shard.Rows)
            .ToDictionary(row => row.Key, row => row.Value);

    /// <summary>Writes <c>source-*.yaml</c> and <c>task-*.yaml</c>, and empty folders for the logs.</summary>
    public void WriteFiles(string folder)
    {
        foreach (SourceLog log in Logs)
        {
            Directory.CreateDirectory(LogFolder(folder, log));
            DirectoryInfo tables = Directory.CreateDirectory(Path.Combine(folder, "events", log.Id, "schema"));
            foreach ((int index, string table) in log.Tables.Index())
            {
                File.WriteAllText(Path.Combine(tables.FullName, $"{index}.sql"), table);
            }

            File.WriteAllText(
                Path.Combine(folder, $"source-{log.Id}.yaml"),
                $"""
                source-id: "{log.Id}"
                flavor: "event-log"
                from: {"{"} directory: "./events/{log.Id}" {"}"}

                """);
        }

        File.WriteAllText(Path.Combine(folder, "task-orders.yaml"), Task("orders", "pessimistic"));
        File.WriteAllText(Path.Combine(folder, "task-customers.yaml"), Task("customers", "optimistic"));
    }

    /// <summary>Appends some of a source's events to its log, as if they happened now.</summary>
    /// <param name="folder">The folder of <see cref="WriteFiles"/>.</param>
    /// <param name="log">The source.</param>
    /// <param name="events">Which ones.</param>
    /// <param name="now">Their time.</param>
    public static void Append(string folder, SourceLog log, Range events, DateTimeOffset now)
    {
        ArgumentNullException.ThrowIfNull(log);
        (int from, int count) = events.GetOffsetAndLength(log.Events.Count);
        string end = string.Create(CultureInfo.InvariantCulture, $",\"ts\":{now.ToUnixTimeMilliseconds()}}}\n");
        var text = new StringBuilder();
        for (int i = from; i < from + count; i++)
        {
            text.Append(log.Events[i]).Append(end);
        }

        File.AppendAllText(Path.Combine(LogFolder(folder, log), "000001.jsonl"), text.ToString());
    }

    private static string LogFolder(string folder, SourceLog log) => Path.Combine(folder, "events", log.Id, "log");

    private string Task(string table, string shardMode) =>
        $$"""
        name: "{{table}}"
        task-mode: "all"
        shard-mode: "{{shardMode}}"
        target-database: { kind: "files", directory: "./downstream" }
        mysql-instances:
        {{string.Join('\n', Logs.Select(log =>
            $"  - {{ source-id: \"{log.Id}\", route-rules: [\"merge\"], block-allow-list: \"mine\" }}"))}}
        routes:
          merge:
            schema-pattern: "shard_*"
            table-pattern: "{{table}}_*"
            target-schema: "shop"
            target-table: "{{table}}"
        block-allow-list:
          mine: { do-tables: [{ db-name: "shard_*", tbl-name: "{{table}}_*" }] }

        """;
}
