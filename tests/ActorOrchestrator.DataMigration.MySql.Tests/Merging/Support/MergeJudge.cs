using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Merging;

/// <summary>Compares a merged database with its shards, as the servers report them.</summary>
internal static class MergeJudge
{
    /// <summary>The target has exactly the rows of its shards, and the unique keys that all of them have. Only
    /// <c>follow-shards: false</c> lets it keep other rows, and the status then names their table.</summary>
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
                Assert.Null(FindDifference(target.GetValueOrDefault(name), shard, $"{database}.{name}"));
            }
        }

        IEnumerable<string> larger = target.Where(one => one.Value.Rows.Count > expected.GetValueOrDefault(one.Key))
            .Select(one => one.Key);

        Assert.True(cluster.KeepsRows || !larger.Any(), $"The target has other rows in {string.Join(", ", larger)}.");
        await cluster.AssertUniqueKeysAsync(shards.ToLookup(one => one.Name, one => one.Shard), isLevel);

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

    /// <summary>Waits, because a source adds the key that a dropped shard has withheld a moment later.</summary>
    private static async Task AssertUniqueKeysAsync(
        this MergeCluster cluster, ILookup<string, Table> shards, bool isLevel)
    {
        string? difference = null;
        await RealTime.UntilAsync(
            async () =>
            {
                Dictionary<string, Table> target = await ReadAsync(cluster.Servers.Target, cluster.Name);
                difference = (
                    from same in shards
                    where target.ContainsKey(same.Key) && same.Any(shard => shard.Rows.Count > 0)
                    let common = same.Select(UniqueKeysOf).Aggregate((all, keys) => all.Intersect(keys))
                    let merged = UniqueKeysOf(target[same.Key])
                    where isLevel && !cluster.KeepsRows ? !common.SetEquals(merged) : !common.IsSubsetOf(merged)
                    select $"{same.Key} has [{string.Join(", ", merged)}] for [{string.Join(", ", common)}].")
                    .FirstOrDefault();
                return difference is null;
            },
            () => difference!);
    }

    /// <summary>By their columns, since shards may give one key different names.</summary>
    private static ImmutableHashSet<string> UniqueKeysOf(Table table) =>
    [
        .. table.Definition.Split(", ").Select(part => part.Split(' ')).Where(words => words is [_, "0", _])
            .Select(words => words[^1]),
    ];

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

    private static string? FindDifference(Table? target, Table shard, string name)
    {
        foreach ((string id, Dictionary<string, string?> row) in shard.Rows)
        {
            Dictionary<string, string?> merged = target?.Rows.GetValueOrDefault(id) ?? [];
            if (row.Except(merged).Any())
            {
                return $"{name} has {string.Join(' ', row)}, and the target {string.Join(' ', merged)}.";
            }
        }

        return null;
    }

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
