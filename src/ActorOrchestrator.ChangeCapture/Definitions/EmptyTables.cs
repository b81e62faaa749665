using ActorOrchestrator.ChangeCapture.Changes;

namespace ActorOrchestrator.ChangeCapture.Definitions;

/// <summary>The names of a feed that are known to have no rows, so that no statement on them concerns a consumer: those
/// without a definition, such as views, and those that the binlog has created and not written to since. Pure.</summary>
/// <remarks>Forgetting a name is safe: the feed then takes the table for one with rows.</remarks>
/// <param name="filter">The feed's. The rows of other tables are not read.</param>
/// <param name="stored">Of the cursor.</param>
internal sealed class EmptyTables(TableFilter filter, ImmutableArray<string>? stored)
{
    /// <summary>They are written with each status.</summary>
    private const int MaxTables = 100;

    private List<QualifiedName> _tables =
    [
        .. (stored ?? []).Select(TableRule.Parse).Select(rule => new QualifiedName(rule.Schema.Text, rule.Table.Text)),
    ];

    /// <summary>As rules, oldest first; null for none.</summary>
    public ImmutableArray<string>? Stored { get; private set; } = stored;

    public bool Has(QualifiedName table, TableDefinitions? definitions) =>
        table.Table is not "" && filter.Passes(table) && (definitions?.Has(table) is false || _tables.Contains(table));

    /// <summary>The caller then removes the tables that the statement has filled.</summary>
    /// <param name="names">What a statement names.</param>
    /// <param name="before">The definitions before it.</param>
    /// <param name="after">Those after it.</param>
    public void Follow(IEnumerable<QualifiedName> names, TableDefinitions? before, TableDefinitions? after) =>
        Keep(_tables.Union(names.Where(name => Has(name, before))).Where(name => after?.Has(name) is true));

    public void Remove(QualifiedName table)
    {
        if (_tables.Contains(table))
        {
            Keep(_tables.Where(name => name != table));
        }
    }

    private void Keep(IEnumerable<QualifiedName> tables)
    {
        _tables = [.. tables.TakeLast(MaxTables)];
        Stored = _tables is [] ? null : [.. _tables.Select(table => $"{TableRule.Of(table)}")];
    }
}
