using ActorOrchestrator.DataMigration.Connectors;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Why a row cannot be written.</summary>
internal static class RowErrors
{
    private const string Resume = ServerErrors.Resume;

    public static RunnerException NoColumn(RowKind kind, string column) => new(
        "AO-TGT-4711",
        $"{kind.Target} on the target lacks the column {Quoted.Write(column)} of {kind.Origin.Table}. Add it, "
        + Resume);

    public static RunnerException Misfit(RowChange row, string problem, Exception? cause = null) => new(
        "AO-TGT-4711",
        $"{Subject(row)} does not fit {row.Kind.Target}: {ServerErrors.Quote(problem)}. "
        + $"Alter the table on the target, {Resume}",
        cause: cause);

    public static RunnerException Refused(RowChange row, MySqlException failure) =>
        ServerErrors.Classify(failure) is not Trouble.Duplicate ? Misfit(row, failure.Message, failure) : new(
            "AO-TGT-4710",
            $"{Subject(row)} collides with a row in {row.Kind.Target}: {ServerErrors.Quote(failure.Message)}. To keep "
            + "both, change that key on the target. To replace the old row, delete it, or set safe-mode: true with "
            + $"ao task update <file>; {Resume}",
            cause: failure);

    public static RunnerException Missing(RowChange row) => new(
        "AO-WRK-4237",
        $"{Subject(row)} is to be {(row.Kind.Names.IsEmpty ? "deleted" : "changed")}, but it is not in "
        + $"{row.Kind.Target}. Restore the row on the target, or set safe-mode: true "
        + $"with ao task update <file>; {Resume}");

    public static RunnerException Ambiguous(RowChange row) => new(
        "AO-TGT-4714",
        $"{Subject(row)} matches several rows in {row.Kind.Target} by "
        + $"{string.Join(", ", row.Kind.KeyNames.Select(Quoted.Write))}, and the log has no other old values. Set "
        + "binlog_row_image = FULL upstream, and start the task again with --remove-meta on empty tables.");

    public static RunnerException NoTable(Exception cause) => new(
        "AO-TGT-4713",
        $"A migrated table does not exist on the target: {ServerErrors.Quote(cause.Message)}. Start the task again "
        + $"with --remove-meta, or restore the table, {Resume}",
        cause: cause);

    public static RunnerException NoTransactions(TableName table) => new(
        "AO-TGT-4713",
        $"{table} on the target is not transactional, so a crash would lose or repeat rows. Type ALTER TABLE {table} "
        + $"ENGINE=InnoDB there, {Resume}");

    private static string Subject(RowChange row) => $"The row of {row.Kind.Origin.Table} at {row.Position}";
}
