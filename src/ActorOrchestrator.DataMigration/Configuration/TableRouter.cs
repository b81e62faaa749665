using System.Collections.Concurrent;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Says where the rows of an upstream table go. A rule for tables goes before one for whole schemas; a table
/// without any rule keeps its name.</summary>
internal sealed class TableRouter
{
    private readonly TableFilter _filter;
    private readonly OnlineTables _online;
    private readonly ImmutableArray<TableRoute> _tables;
    private readonly ImmutableArray<TableRoute> _schemas;
    private readonly ConcurrentDictionary<TableName, TableName?> _known = new();

    private TableRouter(SubtaskConfig config)
    {
        _filter = new TableFilter(config.Filter, config.Matching);
        _online = new OnlineTables(config.Settings);
        ImmutableArray<TableRoute> routes = [.. config.Routes.Select(rule => new TableRoute(rule, config.Matching))];
        _tables = [.. routes.Where(route => route.Table is not null)];
        _schemas = [.. routes.Where(route => route.Table is null)];
    }

    /// <exception cref="ArgumentException">A pattern cannot be read.</exception>
    public static TableRouter Of(SubtaskConfig config) => new(config);

    /// <summary>The downstream table of an upstream table, or the schema of a schema if the table is empty.</summary>
    /// <returns>Null if it is not moved.</returns>
    /// <exception cref="RouteException">It would go to two tables.</exception>
    public TableName? Route(TableName table) => _known.GetOrAdd(table, Find);

    private static TableName? Only(ImmutableArray<TableRoute> routes, TableName table)
    {
        TableName[] targets = [.. routes.Where(route => route.Matches(table)).Select(r => r.Target(table)).Distinct()];
        return targets.Length < 2
            ? targets.Length is 0 ? null : targets[0]
            : throw new RouteException(
                $"{table} would go to {targets[0]} and to {targets[1]}. Change the patterns of the routes so that only "
                + "one of them matches it, and run `ao dm task update FILE`.");
    }

    private TableName? Find(TableName table) =>
        !_filter.Passes(table) || (_online.IsOn && _online.IsOfTool(table)) ? null
        : (table.Table is "" ? null : Only(_tables, table)) ?? Only(_schemas, table) ?? table;
}

/// <summary>The routes of a task contradict each other.</summary>
/// <param name="reason">For which table, and what to do.</param>
internal sealed class RouteException(string reason) : Exception($"{Code}  {reason}")
{
    public const string Code = "AO-CFG-4114";

    /// <summary>Without the code.</summary>
    public string Reason => reason;
}

/// <summary>A rule with its patterns.</summary>
/// <param name="rule">The rule.</param>
/// <param name="matching">How its patterns match.</param>
internal sealed class TableRoute(RouteRule rule, Matching matching)
{
    private readonly NamePattern _schema = new(rule.SchemaPattern, matching);

    /// <summary>Null for a rule about whole schemas.</summary>
    public NamePattern? Table { get; } = rule.TablePattern is "" ? null : new NamePattern(rule.TablePattern, matching);

    public bool Matches(TableName table) =>
        _schema.Matches(table.Schema) && (Table is null || Table.Matches(table.Table));

    /// <summary>A table that this rule and another one of the same kind are about; null if there is none, or if only a
    /// regular expression can tell.</summary>
    public TableName? CommonWith(TableRoute other) => _schema.CommonWith(other._schema) is { } schema
        ? (Table, other.Table) switch
        {
            (null, null) => new TableName(schema, "t"),
            ({ } one, { } two) when one.CommonWith(two) is { } table => new TableName(schema, table),
            _ => null,
        }
        : null;

    public TableName Target(TableName table) => new(
        rule.TargetSchema is "" ? table.Schema : rule.TargetSchema,
        rule.TargetTable is "" || table.Table is "" ? table.Table : rule.TargetTable);
}
