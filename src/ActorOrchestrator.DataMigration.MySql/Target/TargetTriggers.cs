namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>Finds the triggers on tables of a target, for the check and for the worker.</summary>
/// <remarks>The log has the rows as the source's triggers have left them, and all that those have written. A schema
/// that was loaded from a dump brings the same triggers, which then do it all again.</remarks>
internal static class TargetTriggers
{
    private const int SchemasPerQuery = 200;

    /// <param name="tables">By their names in the target.</param>
    /// <param name="query">Runs a query there.</param>
    /// <returns>The triggers that the account can see, each with its table as it was given.</returns>
    public static async Task<ImmutableArray<(TableName Table, string Problem)>> FindAsync(
        IEnumerable<TableName> tables, Func<string, Task<List<string[]>>> query)
    {
        HashSet<TableName> exact = [.. tables];
        ILookup<TableName, TableName> folded = exact.ToLookup(Folded);
        List<(TableName, string)> found = [];
        foreach (string[] schemas in
            exact.Select(table => table.Schema).Distinct(StringComparer.Ordinal).Chunk(SchemasPerQuery))
        {
            List<string[]> rows = await query(
                "SELECT EVENT_OBJECT_SCHEMA,EVENT_OBJECT_TABLE,TRIGGER_NAME,@@lower_case_table_names "
                + "FROM information_schema.TRIGGERS "
                + $"WHERE EVENT_OBJECT_SCHEMA IN ({string.Join(',', schemas.Select(Quoted.Text))}) ORDER BY 1,2,3")
                .ConfigureAwait(false);
            found.AddRange(
                from row in rows
                let table = new TableName(row[0], row[1])
                from given in folded[Folded(table)]
                where row[3] is not "0" || given == table
                let trigger = table with { Table = row[2] }
                select (given, $"The target has the trigger {trigger} on {table}. It fires for the migrated rows, "
                    + "although they include what the source's triggers did. Create it after the migration, and run "
                    + $"there: DROP TRIGGER {trigger};"));
        }

        return [.. found];
    }

    private static TableName Folded(TableName name) =>
        new(name.Schema.ToUpperInvariant(), name.Table.ToUpperInvariant());
}
