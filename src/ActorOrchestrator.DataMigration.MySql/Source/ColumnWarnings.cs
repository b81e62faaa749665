namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Columns whose values in the target can differ, although the task does all that it can.</summary>
internal static class ColumnWarnings
{
    /// <summary>For a definition that a server has shown.</summary>
    public static IEnumerable<string> OfShown(TableName table, TableSchema schema) =>
        schema.Columns.Where(ColumnCodec.MayHideElements)
            .Select(column => $"An element of {table}.{Quoted.Write(column.Name)} has a question mark. If the server "
                + "shows it in place of an emoji, which the task cannot tell, change the column to VARCHAR.")
            .Concat(OfZones(table, schema));

    public static IEnumerable<string> OfZones(TableName table, TableSchema schema) =>
        LocalTimes.ComputedInZone(schema).Select(column =>
            $"{table}.{Quoted.Write(column.Name)} is computed in the time zone of the session that writes the row, and "
            + "the target computes it in UTC. If the applications use another zone, make it an ordinary column.");
}
