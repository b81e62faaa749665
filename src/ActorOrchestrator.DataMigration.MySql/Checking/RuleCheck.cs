using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Finds the rules of a task that match nothing: a misspelt exclusion moves the table that was to stay. Pure.
/// </summary>
/// <remarks>Shards share their rules, and each has only some of the tables. So a rule is judged by all sources that use
/// it, and not at all if the tables of one of them are unknown.</remarks>
/// <param name="task">Without errors.</param>
/// <param name="sources">Those whose tables are known, by their ids.</param>
/// <param name="report">Takes the findings.</param>
internal sealed class RuleCheck(TaskConfig task, IReadOnlyDictionary<string, RoutedTables> sources, CheckReport report)
{
    public void Run()
    {
        foreach ((string name, BlockAllowList list) in task.BlockAllowList)
        {
            CheckList($"block-allow-list.{name}", list, UsersOf(one => one.BlockAllowList.Is(name)));
        }

        foreach ((string name, RouteRule rule) in task.Routes)
        {
            CheckMoved($"routes.{name}", rule.SchemaPattern, rule.TablePattern, Using(name, one => one.RouteRules));
        }

        foreach ((string name, EventFilter rule) in task.Filters)
        {
            CheckMoved($"filters.{name}", rule.SchemaPattern, rule.TablePattern, Using(name, one => one.FilterRules));
        }

        foreach ((string name, ExpressionFilter rule) in task.ExpressionFilter)
        {
            CheckMoved($"expression-filter.{name}", rule.Schema, rule.Table, Using(name, one => one.ExpressionFilters));
        }

        // The filters of a source's own file come before those of the task.
        foreach (TaskInstance instance in task.Instances.Where(one => sources.ContainsKey(one.SourceId)))
        {
            RoutedTables source = sources[instance.SourceId];
            foreach ((int at, EventFilter rule) in
                source.Config.EventFilters.SkipLast(instance.FilterRules.Length).Index())
            {
                // They serve all tasks of the source, so any of its tables will do.
                string path = $"filters[{at}] of source {instance.SourceId}";
                CheckAny(path, rule.SchemaPattern, rule.TablePattern, [source]);
            }
        }
    }

    private static IEnumerable<TableName> Matches(
        RoutedTables[] users, Func<RoutedTables, IEnumerable<TableName>> among, string schema, string table) =>
        from user in users
        let schemas = new NamePattern(schema, user.Config.Matching)
        let tables = table is "" ? null : new NamePattern(table, user.Config.Matching)
        from name in among(user)
        where schemas.Matches(name.Schema) && tables?.Matches(name.Table) is not false
        select name;

    private static IEnumerable<TableName> MovedOf(RoutedTables user) =>
        user.Moved.Concat(user.SchemasWithObjects.Where(schema => user.TargetOf(schema) is not null));

    private static string Shown(string schema, string table) => table is "" ? schema : $"{schema}.{table}";

    /// <returns>None if the tables of one of them are unknown.</returns>
    private RoutedTables[] UsersOf(Func<TaskInstance, bool> uses)
    {
        string[] ids = [.. task.Instances.Where(uses).Select(one => one.SourceId)];
        return ids.All(sources.ContainsKey) ? [.. ids.Select(id => sources[id])] : [];
    }

    private RoutedTables[] Using(string rule, Func<TaskInstance, ImmutableArray<string>> rulesOf) =>
        UsersOf(one => rulesOf(one).Contains(rule, StringComparer.Ordinal));

    private void CheckList(string path, BlockAllowList list, RoutedTables[] users)
    {
        foreach ((int at, string schema) in list.DoDbs.Index())
        {
            CheckAny($"{path}.do-dbs[{at}]", schema, "", users);
        }

        foreach ((int at, string schema) in list.IgnoreDbs.Index())
        {
            CheckAny($"{path}.ignore-dbs[{at}]", schema, "", users);
        }

        foreach ((int at, TableRule rule) in list.DoTables.Index())
        {
            CheckAny($"{path}.do-tables[{at}]", rule.DbName, rule.TblName, users);
        }

        foreach ((int at, TableRule rule) in list.IgnoreTables.Index())
        {
            CheckAny($"{path}.ignore-tables[{at}]", rule.DbName, rule.TblName, users);
            if (!list.DoTables.IsEmpty
                && Matches(users, user => user.Moved, rule.DbName, rule.TblName).Take(1).ToArray() is [var moved])
            {
                Warn($"{path}.ignore-tables[{at}] does not exclude {moved}: do-tables has it, and takes precedence.");
            }
        }
    }

    private void CheckAny(string path, string schema, string table, RoutedTables[] users)
    {
        // DM's files often exclude system schemas, which an account need not see.
        if (users is not [] && !NameRules.UnmigratedSchemas.Contains(schema)
            && !Matches(users, user => user.All.Concat(user.SchemasWithObjects), schema, table).Any())
        {
            Warn($"{path} ({Shown(schema, table)}) matches no table that the account can see. Check its spelling.");
        }
    }

    private void CheckMoved(string path, string schema, string table, RoutedTables[] users)
    {
        if (users is not [] && !Matches(users, MovedOf, schema, table).Any())
        {
            Warn($"{path} ({Shown(schema, table)}) matches no table that the task moves. Check its spelling.");
        }
    }

    private void Warn(string message) => report.Warn("AO-CHK-4830", CheckItems.Rules, message);
}
