namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Says how a task's filters make the rows of a target differ from those of a source table. Pure.</summary>
internal static class FilteredRows
{
    /// <summary>Whether inserts or updates are left out.</summary>
    public static bool SkipsWrites(SubtaskConfig config, TableName table) =>
        Skips(config, table, EventKinds.Insert, EventKinds.Update)
        || config.ExpressionFiltersOf(table).Any(
            one => $"{one.InsertValueExpr}{one.UpdateOldValueExpr}{one.UpdateNewValueExpr}" is not "");

    /// <summary>Whether the target keeps rows that the source deletes.</summary>
    public static bool SkipsDeletes(SubtaskConfig config, TableName table) =>
        Skips(config, table, EventKinds.Delete, EventKinds.TruncateTable, EventKinds.DropTable)
        || config.ExpressionFiltersOf(table).Any(one => one.DeleteValueExpr is not "");

    /// <summary>Whether a new copy would have other rows than the log has led to.</summary>
    public static bool MayDifferFromCopy(SubtaskConfig config, TableName table) =>
        SkipsWrites(config, table) || SkipsDeletes(config, table) || config.Settings.Where is not null;

    private static bool Skips(SubtaskConfig config, TableName table, params EventKinds[] kinds)
    {
        var filter = new LogFilter(config.EventFilters, config.Matching);
        return kinds.Any(kind => !filter.Passes(table, kind, kind switch
        {
            EventKinds.TruncateTable => $"TRUNCATE TABLE {Quoted.Write(table.Table)}",
            EventKinds.DropTable => $"DROP TABLE {Quoted.Write(table.Table)}",
            _ => "",
        }));
    }
}
