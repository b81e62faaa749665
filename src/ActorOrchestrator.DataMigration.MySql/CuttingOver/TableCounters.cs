using System.Globalization;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>The AUTO_INCREMENT counters of a task's tables. They are read during the outage, so with one query for each
/// server.</summary>
internal sealed class TableCounters
{
    private readonly Dictionary<(ComparedServer Server, TableName Table), ulong> _next = [];

    private TableCounters()
    {
    }

    public static async Task<TableCounters> ReadAsync(TaskServers servers, CancellationToken stop)
    {
        var counters = new TableCounters();
        await counters.ReadAsync(servers.Target, servers.Tables.Select(table => table.Key), stop).ConfigureAwait(false);
        foreach (ComparedSource source in servers.Sources)
        {
            await counters.ReadAsync(source.Server, source.Tables.Moved, stop).ConfigureAwait(false);
        }

        return counters;
    }

    /// <summary>The source may have given out numbers that no row has any more.</summary>
    /// <returns>Null if the target's counter is high enough.</returns>
    public MissingObject? FindLow(ComparedTable table)
    {
        ulong next = table.Shards.Max(shard => NextOf(shard.Table));
        bool counts = table.Target.Columns.Any(one => one.Extra.Contains("AUTO_INCREMENT", StringComparison.Ordinal));
        return counts && next > NextOf(table.Target)
            ? new(ObjectKind.Counter, table.Target.Name, $"ALTER TABLE {table.Target.Name} AUTO_INCREMENT={next}")
            : null;
    }

    public static TableName Stored(ComparedServer server, TableName name) =>
        server.Profile["lower_case_table_names"] is "1" or "2"
            ? new TableName(name.Schema.ToLowerInvariant(), name.Table.ToLowerInvariant())
            : name;

    private ulong NextOf(ShownTable table) =>
        _next.GetValueOrDefault((table.Server, Stored(table.Server, table.Name)), 1UL);

    private async Task ReadAsync(ComparedServer server, IEnumerable<TableName> tables, CancellationToken stop)
    {
        IEnumerable<string> schemas = tables.Select(name => Stored(server, name).Schema).Append("");
        List<string[]> rows = await server.QueryAsync(
            (server.Traits.CachesStatistics ? "SET SESSION information_schema_stats_expiry=0;" : "")
            + "SELECT TABLE_SCHEMA,TABLE_NAME,AUTO_INCREMENT FROM information_schema.TABLES WHERE TABLE_TYPE<>'VIEW' "
            + $"AND TABLE_SCHEMA IN ({string.Join(',', schemas.Distinct(StringComparer.Ordinal).Select(Quoted.Text))})",
            stop).ConfigureAwait(false);
        foreach (string[] row in rows.Where(row => row[2] is not ""))
        {
            _next[(server, Stored(server, new TableName(row[0], row[1])))] =
                ulong.Parse(row[2], CultureInfo.InvariantCulture);
        }
    }
}
