using System.Globalization;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Merging;

/// <summary>Compares a merged database with its shards, as the servers report them.</summary>
internal static class MergeJudge
{
    /// <summary>The target has every value of every shard. It has other rows, or other digits of a time, only if the
    /// status names their table.</summary>
    /// <param name="isLevel">Whether all shards have the same definitions, which the target must have too.</param>
    /// <param name="mayBeWider">Whether the target may lack an index or a NOT NULL, as after a shard has left an
    /// optimistic lock (decision 0067).</param>
    public static async Task AssertMergedAsync(this MergeCluster cluster, bool isLevel, bool mayBeWider = false)
    {
        Dictionary<string, Table> target = await ReadAsync(cluster.Servers.Target, cluster.Name);
        Dictionary<string, int> expected = new(StringComparer.Ordinal);
        List<(string Name, Table Shard)> shards = [];
        foreach (string database in cluster.Shards)
        {
            foreach ((string name, Table shard) in await ReadAsync(cluster.Servers.Upstream, database))
            {
                shards.Add((name, shard));
                expected[name] = expected.GetValueOrDefault(name) + shard.Rows.Count;
                Table? merged = target.GetValueOrDefault(name);
                Assert.Null(FindDifference(merged, shard, $"{database}.{name}", IsSameOrRounded));
                if (FindDifference(merged, shard, $"{database}.{name}", string.Equals) is { } rounded)
                {
                    await cluster.ExpectWarningAsync($"`{database}`.`{name}` has narrowed", rounded);
                }
            }
        }

        IEnumerable<string> larger = target.Where(one => one.Value.Rows.Count > expected.GetValueOrDefault(one.Key))
            .Select(one => one.Key);

        // A shard that has left a table may have widened it.
        MigrationPicture picture = await cluster.Client.ReadAsync(default);
        IEnumerable<string> left = picture.View.Snapshot.All(picture.View.Keys.ShardSources)
            .SelectMany(source => source.Value.Remains, (_, remains) => remains.Target.Table);
        IEnumerable<string> different = shards.Where(one => isLevel && !left.Contains(one.Name, StringComparer.Ordinal))
            .Where(one => !Fits(target.GetValueOrDefault(one.Name), one.Shard, mayBeWider))
            .Select(one => one.Name);
        foreach (string name in larger.Union(different, StringComparer.Ordinal))
        {
            await cluster.ExpectWarningAsync(
                $"`{cluster.Name}`.`{name}`",
                $"It has {target.GetValueOrDefault(name)?.Rows.Count} rows for {expected.GetValueOrDefault(name)}.\n"
                + $"target: {target.GetValueOrDefault(name)?.Definition}\n"
                + $"shards: {shards.Find(one => one.Name.Is(name)).Shard?.Definition}");
        }
    }

    /// <summary>Waits, because a report follows its checkpoint.</summary>
    public static Task ExpectWarningAsync(this MergeCluster cluster, string text, string reason = "") =>
        RealTime.UntilAsync(
            async () => (await cluster.ReadAsync()).Subtasks.SelectMany(one => one.Warnings)
                .Any(warning => warning.Contains(text, StringComparison.Ordinal)),
            () => $"No warning has {text}. {reason}");

    private static bool Fits(Table? target, Table shard, bool mayBeWider)
    {
        if (target is null || !mayBeWider)
        {
            return shard.Definition.Is(target?.Definition ?? "");
        }

        HashSet<string> differing = new(PartsOf(shard), StringComparer.Ordinal);
        differing.SymmetricExceptWith(PartsOf(target));

        // The history's indexes are called i0, i1 and so on.
        return differing.All(part =>
            part is ['i', >= '0' and <= '9', ..] && !PartsOf(target).Contains(part, StringComparer.Ordinal));

        static IEnumerable<string> PartsOf(Table table) => table.Definition.Split(", ").Select(part => part
            .Replace(" NO ", " YES ", StringComparison.Ordinal)
            .Replace(" YES NULL", " YES ", StringComparison.Ordinal));
    }

    private static string? FindDifference(Table? target, Table shard, string name, Func<string?, string?, bool> isSame)
    {
        foreach ((string id, Dictionary<string, string?> row) in shard.Rows)
        {
            Dictionary<string, string?> merged = target?.Rows.GetValueOrDefault(id) ?? [];
            if (!row.All(own => merged.TryGetValue(own.Key, out string? value) && isSame(own.Value, value)))
            {
                return $"{name} has {string.Join(' ', row)}, and the target {string.Join(' ', merged)}.";
            }
        }

        return null;
    }

    private static bool IsSameOrRounded(string? one, string? other) =>
        string.Equals(one, other, StringComparison.Ordinal)
        || (TimeOf(one) - TimeOf(other))?.Duration().TotalSeconds < 1;

    private static DateTime? TimeOf(string? value) => DateTime.TryParseExact(
        value, "yyyy-MM-dd HH:mm:ss.ffffff", CultureInfo.InvariantCulture, DateTimeStyles.None, out DateTime time)
        ? time
        : null;

    private static async Task<Dictionary<string, Table>> ReadAsync(LocalServer server, string database)
    {
        string where = $"WHERE TABLE_SCHEMA = '{database}'";
        IReadOnlyList<string?[]> columns = await server.QueryAsync(
            "SELECT TABLE_NAME, COLUMN_NAME, COLUMN_TYPE, IS_NULLABLE, COLUMN_DEFAULT "
            + $"FROM information_schema.COLUMNS {where}");
        IReadOnlyList<string?[]> indexes = await server.QueryAsync(
            $"SELECT TABLE_NAME, INDEX_NAME, NON_UNIQUE, COLUMN_NAME FROM information_schema.STATISTICS {where}");
        IReadOnlyList<string?[]> keys = await server.QueryAsync(
            "SELECT TABLE_NAME, REFERENCED_TABLE_NAME, DELETE_RULE FROM information_schema.REFERENTIAL_CONSTRAINTS "
            + $"WHERE CONSTRAINT_SCHEMA = '{database}'");
        Dictionary<string, Table> tables = new(StringComparer.Ordinal);
        foreach (IGrouping<string, string?[]> table in columns.GroupBy(column => column[0]!))
        {
            IEnumerable<string> parts = columns.Concat(indexes).Concat(keys).Where(part => table.Key.Is(part[0]!))
                .Select(part => string.Join(' ', part[1..]));
            string values = string.Join(',', table.Select(column => TextOf(column[1]!, type: column[2]!)));
            IReadOnlyList<string?[]> rows = await server.QueryAsync($"SELECT {values} FROM {database}.{table.Key}");
            tables[table.Key] = new Table(
                string.Join(", ", parts.Order(StringComparer.Ordinal)),
                rows.Select(row => table.Select(column => column[1]!).Zip(row).ToDictionary(StringComparer.Ordinal))
                    .ToDictionary(row => row["id"]!, StringComparer.Ordinal));
        }

        return tables;
    }

    /// <summary>The servers have different time zones.</summary>
    private static string TextOf(string column, string type) => type.Split('(')[0] switch
    {
        "datetime" => $"DATE_FORMAT(`{column}`, '%Y-%m-%d %T.%f')",
        "timestamp" => $"CAST(UNIX_TIMESTAMP(`{column}`) AS CHAR)",
        _ => $"CAST(`{column}` AS CHAR)",
    };

    /// <param name="Rows">By id.</param>
    private sealed record Table(string Definition, Dictionary<string, Dictionary<string, string?>> Rows);
}
