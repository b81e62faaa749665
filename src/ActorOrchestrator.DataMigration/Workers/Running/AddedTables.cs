using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Finds the tables that a changed task moves without their earlier rows. Pure.</summary>
/// <remarks>A checkpoint has a digest of the rules that chose its tables. A runner whose rules have another one asks
/// its source once for the tables at the checkpoint: those that the checkpoint lacks were left out until now. They are
/// stored with it, so every later runner stops for them, whichever command has changed the rules.</remarks>
internal static class AddedTables
{
    private const int MaxNamed = 10;

    /// <summary>A digest of the rules that say which tables are moved.</summary>
    public static string SelectionOf(SubtaskConfig config)
    {
        (BlockAllowList list, SubtaskSettings settings) = (config.Filter, config.Settings);
        IEnumerable<string>[] parts =
        [
            [$"{config.Matching}"], list.DoDbs, list.IgnoreDbs, Texts(list.DoTables), Texts(list.IgnoreTables),
            settings.OnlineDdl ? settings.ShadowTableRules.Concat(settings.TrashTableRules) : [],
        ];
        string text = string.Join('\n', parts.Select(part => string.Join(',', part.Select(Quoted.Write))));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 8));

        static IEnumerable<string> Texts(ImmutableArray<TableRule> rules) =>
            rules.SelectMany(rule => new[] { rule.DbName, rule.TblName });
    }

    /// <param name="stored">The state of the checkpoint.</param>
    /// <param name="resumed">The same under the rules of today.</param>
    /// <param name="upstream">The source's tables at the checkpoint; none if the selection is the same.</param>
    /// <param name="moves">Whether the rules of today move a table.</param>
    /// <returns>The set of <paramref name="resumed"/> itself if nothing has changed.</returns>
    public static ImmutableSortedSet<TableName> Find(
        SyncState stored, SyncState resumed, IEnumerable<TableName> upstream, Func<TableName, bool> moves)
    {
        IEnumerable<TableName> admitted = upstream.Where(
            name => moves(name) && !stored.Tables.ContainsKey(KnownTables.Find(stored.Tables, name)));

        // The rows that a table has sent stay at the target that it had.
        IEnumerable<TableName> rerouted =
            from table in resumed.Tables
            where !table.Value.IsDropped && stored.Tables.TryGetValue(table.Key, out SyncTable? old)
                && old.Target != table.Value.Target
            select table.Key;
        return resumed.Uncopied.Except(resumed.Uncopied.Where(name => !moves(name))).Union(admitted).Union(rerouted);
    }

    /// <summary>What becomes of tables that a task is given later, or that get another route.</summary>
    public static string Advice(SubtaskConfig config, TableName? example = null)
    {
        const string Subject = "Tables that are added to a task later, or whose route changes, are";
        string table = example is { } name ? ShellWord.Of(name) : "TABLE";
        string copy = $"ao task copy {ShellWord.Of(config.Task)} {table}";
        return config switch
        {
            { IsBetweenServers: false } => $"{Subject} not copied; only their changes are applied. To copy them, give "
                + "them a task of their own, or start this one with --remove-meta.",
            { Mode: TaskMode.Incremental } =>
                $"{Subject} not copied in task-mode: incremental. To copy one, run {copy}.",
            _ => $"{Subject} copied unless the target has rows of them. To empty and copy one, run {copy}.",
        };
    }

    public static string List(IReadOnlyCollection<TableName> tables) => string.Join(", ", tables.Take(MaxNamed))
        + (tables.Count > MaxNamed ? $" and {tables.Count - MaxNamed} more" : "");
}
