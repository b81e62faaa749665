using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.MySql.Connecting;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Finds what a task selects on a source, and its account may not read.</summary>
/// <remarks>A server does not list what an account may not see, so a list of tables proves nothing about the others.
/// But it checks privileges before existence: asked for a name that does not exist, it answers "unknown" only if the
/// account could see an object of that name. Unlike SHOW GRANTS, this also covers a grant that hides another one.
/// </remarks>
/// <param name="server">The source.</param>
/// <param name="listed">The tables that it lists.</param>
/// <param name="grants">Of the account.</param>
internal sealed class ReadAccessProbe(ComparedServer server, RoutedTables listed, Grants grants)
{
    private const string UnusedName = "ao_absent_5f0c9a1e";
    private const int MaxNameLength = 64;
    private const int MaxTablesShown = 5;

    private readonly ILookup<string, TableName> _tables =
        listed.All.ToLookup(table => table.Schema, StringComparer.Ordinal);

    private string _account = "";

    private BlockAllowList Filter => listed.Config.Filter;

    private string Subject => $"The account on the {server.Name}";

    /// <summary>The names and patterns that select databases.</summary>
    private IEnumerable<string> SchemaRules
    {
        get
        {
            string[] ofTables = [.. Filter.DoTables.Select(rule => rule.DbName)];
            bool doTablesDecide = Filter.DoDbs.IsEmpty || (ofTables is not [] && ofTables.All(IsName));
            IEnumerable<string> rules = doTablesDecide ? ofTables : Filter.DoDbs;
            return rules.Union(ofTables.Where(IsName), StringComparer.Ordinal);
        }
    }

    public async Task<ImmutableArray<UnreadableScope>> RunAsync(CancellationToken stop)
    {
        // A task that names nothing selects its tables by the account's grants.
        if (Filter is { DoDbs.IsEmpty: true, DoTables.IsEmpty: true })
        {
            return [];
        }

        if (grants.Has("SELECT") && !grants.RevokedSchemas.Any()
            && await MayReadAsync(new TableName(UnusedName, UnusedName), stop).ConfigureAwait(false))
        {
            return [];
        }

        List<string[]> user = await server.QueryAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false);
        _account = Grants.AccountOf(user[0][0]);
        List<string[]> rows = await server.QueryAsync("SELECT SCHEMA_NAME FROM information_schema.SCHEMATA", stop)
            .ConfigureAwait(false);
        string[] visible = [.. rows.Select(row => row[0])];
        var schemas = new SortedSet<string>(visible.Concat(grants.RevokedSchemas), StringComparer.Ordinal);
        List<UnreadableScope> found = [];
        foreach (string rule in SchemaRules)
        {
            bool isVisible = IsName(rule) && visible.Any(PatternOf(rule).Matches);
            if (isVisible || await SeesAllMatchesAsync(rule, stop).ConfigureAwait(false))
            {
                continue;
            }

            if (IsName(rule))
            {
                schemas.Add(rule);
            }
            else
            {
                found.Add(HiddenDatabases(rule));
            }
        }

        foreach (string schema in schemas.Where(IsSelected))
        {
            found.AddRange(await ProbeSchemaAsync(schema, stop).ConfigureAwait(false));
        }

        return [.. found];
    }

    private NamePattern PatternOf(string text) => new(text, listed.Config.Matching);

    private bool IsName(string rule) => PatternOf(rule).IsName;

    private bool IsSelected(string schema) => TablelessSchema.TargetOf(schema, listed) is not null;

    /// <param name="pattern">A pattern, or the name of a database that the server does not list.</param>
    /// <param name="stop">Cancels the query.</param>
    private async Task<bool> SeesAllMatchesAsync(string pattern, CancellationToken stop)
    {
        // A grant on `shard\_%` covers shard_*. Only a global privilege is known to cover any other kind of pattern.
        string sample = pattern.Replace("*", UnusedName, StringComparison.Ordinal);
        bool isUsable = IsName(sample) && sample.Length <= MaxNameLength;
        return grants.Has("SHOW DATABASES")
            || !await IsDeniedAsync($"USE {Quoted.Write(isUsable ? sample : UnusedName)}", stop).ConfigureAwait(false);
    }

    private async Task<List<UnreadableScope>> ProbeSchemaAsync(string schema, CancellationToken stop)
    {
        var unused = new TableName(schema, UnusedName);
        if (await MayReadAsync(unused, stop).ConfigureAwait(false))
        {
            return [];
        }

        List<TableName> unreadable = [];
        foreach (TableName table in _tables[schema].Where(table => listed.TargetOf(table) is not null))
        {
            // A grant on columns hides the other columns.
            if (!grants.Has("SELECT", schema, table.Table) || !await MayReadAsync(table, stop).ConfigureAwait(false))
            {
                unreadable.Add(table);
            }
        }

        List<UnreadableScope> found = [];
        if (await IsDeniedAsync($"SHOW CREATE TABLE {unused}", stop).ConfigureAwait(false))
        {
            string[] rules =
                [.. Filter.DoTables.Where(rule => PatternOf(rule.DbName).Matches(schema)).Select(rule => rule.TblName)];
            if (rules is [] || !rules.All(IsName))
            {
                found.Add(HiddenTables(schema));
            }

            foreach (string name in rules.Where(IsName))
            {
                var table = new TableName(schema, name);
                bool isListed = _tables[schema].Any(one => PatternOf(name).Matches(one.Table));
                if (!isListed && !await MayReadAsync(table, stop).ConfigureAwait(false))
                {
                    unreadable.Add(table);
                }
            }
        }

        return unreadable is [] ? found : [.. found, UnreadableTables(schema, unreadable)];
    }

    private UnreadableScope HiddenDatabases(string pattern)
    {
        string selected = pattern is "*" ? "all of them" : $"those that match {pattern}";
        string advice = $"{Subject} cannot see all databases, and the task selects {selected}. List their names under "
            + $"do-dbs, or run there: GRANT SHOW DATABASES ON *.* TO {_account};";
        return new UnreadableScope(pattern, advice) { IsPattern = true };
    }

    private UnreadableScope HiddenTables(string schema) => new(
        schema,
        $"{Subject} may not read all of {Quoted.Write(schema)}, and tables that it cannot see are neither migrated nor "
        + $"compared. {Remedy(schema)}");

    private UnreadableScope UnreadableTables(string schema, List<TableName> tables)
    {
        string more = tables.Count > MaxTablesShown ? $" and {tables.Count - MaxTablesShown} more" : "";
        string advice = $"{Subject} may not read {string.Join(", ", tables.Take(MaxTablesShown))}{more}. ";
        return new UnreadableScope(schema, advice + Remedy(schema)) { Tables = [.. tables] };
    }

    private string Remedy(string schema) =>
        "Correct block-allow-list, or run there (this also proves that a name does not exist): "
        + $"GRANT SELECT ON {Quoted.Write(schema)}.* TO {_account};";

    /// <summary>Also true for a table that the account could read if it existed.</summary>
    private async Task<bool> MayReadAsync(TableName table, CancellationToken stop) =>
        !await IsDeniedAsync($"SELECT * FROM {table} LIMIT 0", stop).ConfigureAwait(false);

    private async Task<bool> IsDeniedAsync(string sql, CancellationToken stop)
    {
        try
        {
            await server.QueryAsync(sql, stop).ConfigureAwait(false);
            return false;
        }
        catch (RunnerException failure)
            when (failure.InnerException is { } answer && ServerErrors.Classify(answer) is Target.Trouble.Denied)
        {
            return true;
        }
        catch (RunnerException failure) when (failure.InnerException is MySqlException
        {
            ErrorCode: MySqlErrorCode.NoSuchTable or MySqlErrorCode.UnknownDatabase or MySqlErrorCode.WrongTableName
                or MySqlErrorCode.WrongDatabaseName or MySqlErrorCode.TooLongIdentifier,
        })
        {
            // No object has that name, or can have it.
            return false;
        }
    }
}
