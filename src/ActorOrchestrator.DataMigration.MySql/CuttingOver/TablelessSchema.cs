using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>A schema that the rules of a task select, and that has no tables. The full copy does not create it, but
/// it may have views, routines and events.</summary>
/// <param name="Name">In its source.</param>
/// <param name="Target">Its name in the target.</param>
/// <param name="Charset">Its default.</param>
/// <param name="Collation">Its default.</param>
internal sealed record TablelessSchema(string Name, string Target, string Charset, string Collation)
{
    public static async Task<ImmutableArray<TablelessSchema>> ListAsync(ComparedSource source, CancellationToken stop)
    {
        List<string[]> rows = await source.Server.QueryAsync(
            "SELECT SCHEMA_NAME,DEFAULT_CHARACTER_SET_NAME,DEFAULT_COLLATION_NAME FROM information_schema.SCHEMATA",
            stop).ConfigureAwait(false);
        HashSet<string> withTables = new(source.Tables.All.Select(table => table.Schema), StringComparer.Ordinal);
        return
        [
            .. from row in rows
               where !withTables.Contains(row[0])
               let target = TargetOf(row[0], source.Tables)
               where target is not null
               select new TablelessSchema(row[0], target, row[1], row[2]),
        ];
    }

    /// <returns>Null if the target has the schema.</returns>
    public async Task<MissingObject?> FindMissingAsync(TaskServers servers, CancellationToken stop)
    {
        string find = $"SELECT 1 FROM information_schema.SCHEMATA WHERE SCHEMA_NAME={Quoted.Text(Target)}";
        if (await servers.Target.QueryAsync(find, stop).ConfigureAwait(false) is not [])
        {
            return null;
        }

        string options = servers.Collations.CounterpartOf(Collation, out _) is { } collation
            ? $"COLLATE {Quoted.Text(collation)}"
            : $"CHARACTER SET {Quoted.Text(Charset)}";
        string name = Quoted.Write(Target);
        string sql = $"CREATE DATABASE IF NOT EXISTS {name} {options}";
        bool mayCreate = (await servers.Target.GrantsAsync(stop).ConfigureAwait(false)).Has("CREATE", Target);

        // The task has needed no privilege there, so the lack of one does not refuse its cutover.
        return new MissingObject(ObjectKind.Database, new(Target, ""), sql)
        {
            Problem = mayCreate ? null : $"The target's account lacks the privilege CREATE on {name}.*.",
        };
    }

    /// <summary>A list that has only do-tables lets every schema pass, but means only those that it names.</summary>
    /// <returns>Null if the task does not select the schema.</returns>
    public static string? TargetOf(string schema, RoutedTables tables)
    {
        SubtaskConfig config = tables.Config;
        bool isMeant = config.Filter.DoTables.IsEmpty
            || config.Filter.DoTables.Any(rule => new NamePattern(rule.DbName, config.Matching).Matches(schema));
        return isMeant && !NameRules.UnmigratedSchemas.Contains(schema)
            ? tables.TargetOf(new TableName(schema, ""))?.Schema
            : null;
    }
}
