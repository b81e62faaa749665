using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>The tables of a source, and where its subtask sends them. Pure.</summary>
/// <param name="config">The subtask.</param>
/// <param name="all">All that the account can see.</param>
internal sealed class RoutedTables(SubtaskConfig config, ImmutableArray<TableName> all)
{
    private readonly TableRouter _router = TableRouter.Of(config);

    public SubtaskConfig Config => config;

    public ImmutableArray<TableName> All => all;

    /// <summary>The schemas that have views or routines, as names without a table.</summary>
    public ImmutableArray<TableName> SchemasWithObjects { get; init; } = [];

    /// <summary>What else a rule can name: views, sequences, and all schemas, as names without a table.</summary>
    public ImmutableArray<TableName> OtherNames { get; init; } = [];

    public IEnumerable<TableName> Moved => all.Where(name => TargetOf(name) is not null);

    /// <returns>Null if it is not moved. A source that is a target itself has checkpoints, which never are.</returns>
    /// <exception cref="RouteException">It would go to two places.</exception>
    public TableName? TargetOf(TableName table) =>
        config.To.Server is not null && table.Schema.Equals(config.MetaSchema, StringComparison.OrdinalIgnoreCase)
            ? null
            : _router.Route(table);

    /// <summary>Whether a table of a schema that is not in <see cref="All"/> may be routed to a target.</summary>
    public bool MayRouteUnlisted(string schema, TableName target)
    {
        TableName namesake = target with { Schema = schema };
        return (TargetOf(namesake) == target && !all.Contains(namesake))
            || config.Routes.Any(rule => rule.TargetTable.Is(target.Table)
                && new NamePattern(rule.SchemaPattern, config.Matching).Matches(schema)
                && new TableRoute(rule, config.Matching).Target(namesake) == target);
    }

    /// <summary>The tables that an earlier form of the subtask has left out, or has sent elsewhere.</summary>
    public IEnumerable<TableName> AddedSince(SubtaskConfig earlier)
    {
        var before = new RoutedTables(earlier, all);
        return Moved.Where(name =>
        {
            try
            {
                return before.TargetOf(name) != TargetOf(name);
            }
            catch (RouteException)
            {
                // Its routes contradicted each other, which has stopped the subtask before the table's first event.
                return false;
            }
        });
    }
}
