using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Finds the rules of a task that match nothing: a misspelt exclusion moves the table that was to stay, so it
/// is an error. Pure.</summary>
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
            CheckFilter($"filters.{name}", rule.SchemaPattern, rule.TablePattern, Using(name, one => one.FilterRules));
        }

        foreach ((string name, ExpressionFilter rule) in task.ExpressionFilter)
        {
            RoutedTables[] users = Using(name, one => one.ExpressionFilters);
            CheckFilter($"expression-filter.{name}", rule.Schema, rule.Table, users);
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
                if (CheckNames(path, rule.SchemaPattern, rule.TablePattern, [source]))
                {
                    CheckAny(path, rule.SchemaPattern, rule.TablePattern, [source]);
                }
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

    private static IEnumerable<TableName> NamesOf(RoutedTables user) => user.All.Concat(user.OtherNames);

    private static IEnumerable<TableName> ObjectsOf(RoutedTables user) =>
        NamesOf(user).Where(name => name.Table is not "").Concat(user.SchemasWithObjects);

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
            CheckExclusion($"{path}.ignore-dbs[{at}]", schema, "", users);
        }

        foreach ((int at, TableRule rule) in list.DoTables.Index())
        {
            CheckAny($"{path}.do-tables[{at}]", rule.DbName, rule.TblName, users);
        }

        foreach ((int at, TableRule rule) in list.IgnoreTables.Index())
        {
            CheckExclusion($"{path}.ignore-tables[{at}]", rule.DbName, rule.TblName, users);
        }
    }

    private void CheckFilter(string path, string schema, string table, RoutedTables[] users)
    {
        if (CheckNames(path, schema, table, users))
        {
            CheckMoved(path, schema, table, users);
        }
    }

    private void CheckExclusion(string path, string schema, string table, RoutedTables[] users)
    {
        if (Matches(users, user => user.Moved, schema, table).Take(1).ToArray() is [var moved])
        {
            string winner = table is "" ? "do-dbs" : "do-tables";
            Error($"{path} does not exclude {moved}: {winner} has it, and takes precedence. Keep only one list.");
        }
        else if (CheckNames(path, schema, table, users))
        {
            CheckAny(path, schema, table, users);
        }
    }

    /// <summary>Refuses a rule that withholds data if a name in it does not exist. A wildcard may match nothing.
    /// </summary>
    /// <returns>False if it is refused.</returns>
    private bool CheckNames(string path, string schema, string table, RoutedTables[] users)
    {
        if (users is [] || NameRules.UnmigratedSchemas.Contains(schema))
        {
            return true;
        }

        bool isMisspelt = Matches(users, NamesOf, schema, "").Any()
            ? table is not "" && new NamePattern(table).IsName && !Matches(users, NamesOf, schema, table).Any()
            : new NamePattern(schema).IsName;
        if (isMisspelt)
        {
            Error($"{path} ({Shown(schema, table)}) names nothing that the account can see, so it may withhold "
                + "nothing. Correct or remove it. If the name is hidden from the account, or will be created later, "
                + $"set {CheckItems.Field}: [{CheckItems.Rules}].");
        }

        return !isMisspelt;
    }

    private void CheckAny(string path, string schema, string table, RoutedTables[] users)
    {
        // DM's files often exclude system schemas, which an account need not see.
        if (users is not [] && !NameRules.UnmigratedSchemas.Contains(schema)
            && !Matches(users, ObjectsOf, schema, table).Any())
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

    private void Error(string message) => report.Error("AO-CHK-4830", CheckItems.Rules, message);

    private void Warn(string message) => report.Warn("AO-CHK-4830", CheckItems.Rules, message);
}
