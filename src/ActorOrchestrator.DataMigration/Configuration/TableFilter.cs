namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Says whether a table is moved at all. Where a list says what is moved, the list of what is not moved
/// matters for tables alone, and a table in both is moved.</summary>
/// <param name="list">The lists.</param>
/// <param name="matching">By which rules.</param>
internal sealed class TableFilter(BlockAllowList list, Matching matching)
{
    private readonly ImmutableArray<NamePattern> _doSchemas = Patterns(list.DoDbs, matching);
    private readonly ImmutableArray<NamePattern> _ignoredSchemas = Patterns(list.IgnoreDbs, matching);
    private readonly ImmutableArray<(NamePattern Schema, NamePattern Table)> _doTables = Pairs(list.DoTables, matching);
    private readonly ImmutableArray<(NamePattern Schema, NamePattern Table)> _ignoredTables =
        Pairs(list.IgnoreTables, matching);

    /// <param name="table">Without a name of a table it is about the schema.</param>
    public bool Passes(TableName table) => PassesSchema(table.Schema) && (table.Table is "" || PassesTable(table));

    private static ImmutableArray<NamePattern> Patterns(ImmutableArray<string> texts, Matching matching) =>
        [.. texts.Select(text => new NamePattern(text, matching))];

    private static ImmutableArray<(NamePattern Schema, NamePattern Table)> Pairs(
        ImmutableArray<TableRule> rules, Matching matching) =>
        [.. rules.Select(rule => (new NamePattern(rule.DbName, matching), new NamePattern(rule.TblName, matching)))];

    private static bool IsIn(ImmutableArray<(NamePattern Schema, NamePattern Table)> rules, TableName table) =>
        rules.Any(rule => rule.Schema.Matches(table.Schema) && rule.Table.Matches(table.Table));

    private bool PassesSchema(string schema) =>
        (matching is Matching.First || !NameRules.UnmigratedSchemas.Contains(schema)) && (_doSchemas.IsEmpty
            ? !_ignoredSchemas.Any(pattern => pattern.Matches(schema))
            : _doSchemas.Any(pattern => pattern.Matches(schema)));

    private bool PassesTable(TableName table) =>
        IsIn(_doTables, table) || (_doTables.IsEmpty && !IsIn(_ignoredTables, table));
}
