using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.MySql.Source;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Which rows of a task's tables a stretch of the sources' logs has changed, as far as that can be told.
/// </summary>
internal sealed class ChangedRows
{
    /// <summary>Of all tables together. Beyond it, comparing a table whole is no slower.</summary>
    private const int MaxValues = 500_000;
    private const int MaxStatements = 10_000;

    private readonly Dictionary<TableName, Dictionary<string, HashSet<string>>> _values = [];
    private readonly Dictionary<TableName, string> _whole = [];
    private readonly List<(ComparedSource Source, LoggedStatement Statement)> _ddls = [];
    private string? _unknown;
    private int _count;

    /// <summary>Whether tables may have come, gone or changed their definitions.</summary>
    public bool HasDdls => _ddls.Count > 0 || _unknown is not null;

    public bool IsEmpty => !HasDdls && _whole.Count is 0 && _count is 0;

    /// <summary>Rows with these values in these columns may have changed.</summary>
    public void Add(TableName table, IEnumerable<ComparedColumn> columns, string values)
    {
        if (_whole.ContainsKey(table))
        {
            return;
        }

        string names = string.Join('\0', columns.Select(column => column.Name));
        _values.TryAdd(table, new(StringComparer.Ordinal));
        _values[table].TryAdd(names, new(StringComparer.Ordinal));
        if (_values[table][names].Add(values) && ++_count > MaxValues)
        {
            Lose(table, "too many of its rows have changed");
        }
    }

    public void Add(ComparedSource source, LoggedStatement ddl)
    {
        if (_ddls.Count < MaxStatements)
        {
            _ddls.Add((source, ddl));
        }
        else
        {
            Lose("there were too many DDLs");
        }
    }

    /// <summary>Any row of a table may have changed.</summary>
    public void Lose(TableName table, string why)
    {
        _whole.TryAdd(table, why);
        _count -= _values.Remove(table, out Dictionary<string, HashSet<string>>? lookups)
            ? lookups.Values.Sum(values => values.Count)
            : 0;
    }

    /// <summary>Any row of any table may have changed.</summary>
    public void Lose(string why) => _unknown ??= why;

    /// <summary>Why it is not known which rows of a table have changed; null if it is.</summary>
    public string? WhyWhole(IGrouping<TableName, (ComparedSource Source, TableName Name)> table) => _unknown
        ?? (table.Any(shard => _ddls.Exists(ddl => ddl.Source == shard.Source && ddl.Statement.Touches(shard.Name)))
            ? "a DDL has changed it"
            : _ddls.Exists(ddl => MayHaveRemovedShard(ddl.Source.Tables, ddl.Statement, table.Key))
            ? "one of its shards may have been dropped or renamed"
            : _whole.GetValueOrDefault(table.Key));

    /// <summary>Whether a DDL may have changed a table. One of its parent can rewrite its foreign key.</summary>
    public bool MayHaveRedefined(ComparedTable table) => _unknown is not null || table.Shards.Any(
        shard => _ddls.Exists(ddl => ddl.Source == shard.Source
            && (ddl.Statement.Touches(shard.Table.Name)
                || shard.Table.ForeignKeys.Any(key => ddl.Statement.Touches(key.Parent)))));

    /// <summary>The values that find the changed rows of a table, for each set of columns.</summary>
    public IEnumerable<(string[] Columns, IReadOnlySet<string> Values)> Of(TableName table) =>
        from lookup in _values.GetValueOrDefault(table) ?? [with(StringComparer.Ordinal)]
        select (lookup.Key.Split('\0'), (IReadOnlySet<string>)lookup.Value);

    /// <summary>Such a shard is no longer listed, and the target may still have its rows. Letter case is ignored, as
    /// in <see cref="LoggedStatement.Touches"/>.</summary>
    private static bool MayHaveRemovedShard(RoutedTables source, LoggedStatement ddl, TableName target) =>
        ddl.ChangesTables && ddl.Tables.Any(named => named.Table is ""
            ? source.MayRouteUnlisted(named.Schema, target)
            : source.TargetOf(named) is { } routed
                && routed.Schema.Equals(target.Schema, StringComparison.OrdinalIgnoreCase)
                && routed.Table.Equals(target.Table, StringComparison.OrdinalIgnoreCase));
}
