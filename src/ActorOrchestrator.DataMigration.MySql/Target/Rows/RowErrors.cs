using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Why a row cannot be written.</summary>
internal static class RowErrors
{
    public const string MissingCode = "AO-WRK-4237";
    public const string DuplicateCode = "AO-TGT-4710";
    public const string ForeignKeyCode = "AO-TGT-4716";

    public const string SharedTableAdvice = "If the table is the same on all shards, such as a list of countries, "
        + "exclude it on all sources but one, with ignore-tables.";

    private const string Resume = ServerErrors.Resume;
    private const int RowIsReferenced = 1451;
    private const int NoReferencedRow = 1452;
    private const int CascadeMakesDuplicate = 1761;
    private const string Repair = "ao task verify <task> --repair";

    /// <summary>Whether an error can come from target rows that differ from those of the source.</summary>
    public static bool IsDamage(string code) => code is MissingCode or DuplicateCode or ForeignKeyCode;

    public static RunnerException NoColumn(RowKind kind, string column) => new(
        "AO-TGT-4711",
        $"{kind.Target} on the target lacks the column {Quoted.Write(column)} of {kind.Origin.Table}. Add it, "
        + Resume);

    public static RunnerException Misfit(BatchRow row, string problem, Exception? cause = null) => new(
        "AO-TGT-4711",
        $"{Subject(row)} does not fit {row.Kind.Target}: {ServerErrors.Quote(problem)}. "
        + $"Alter the table on the target, {Resume}",
        cause: cause);

    /// <summary>Safe mode is no advice for a collision: if the rows are two, it would drop one without a word.
    /// </summary>
    public static RunnerException Refused(BatchRow row, TargetTable table, BinlogException failure, bool isCopy)
    {
        string said = RowValues.OfRow(failure.ServerError, failure.ServerText ?? failure.Detail);
        if (failure.ServerError is RowIsReferenced or NoReferencedRow or CascadeMakesDuplicate)
        {
            return new RunnerException(
                ForeignKeyCode,
                $"{Subject(row)} is refused by a foreign key of the target: {ServerErrors.Quote(said)}. If rows were "
                + $"changed on the target, run {Repair}. If a filter has left them there, delete them or drop that key "
                + $"until the cutover, {Resume}"
                + $" If its parent is being copied, copy this table too with {Remedy.Copy(row.Kind.Target)}.",
                cause: failure);
        }

        if (ServerErrors.Classify(failure) is not Trouble.Duplicate)
        {
            return Misfit(row, said, failure);
        }

        string fact = $"{Subject(row)} collides with a row in {row.Kind.Target}: {ServerErrors.Quote(said)}.";
        string advice = isCopy
            ? $"If the target's row is an old copy of this one, delete it there. {SharedTableAdvice} Keep the source "
                + "whose row the target has."
            : $"If the target's row is wrong, run {Repair}.";
        return new RunnerException(
            DuplicateCode,
            $"{fact} {OtherCollations(row.Kind, table)}{advice} To keep both rows, change that key on the target, "
            + Resume,
            cause: failure)
        {
            Misfit = row.Kind.Target,
            Duplicate = (row.Position, fact),
        };
    }

    public static RunnerException Missing(BatchRow row) => new(
        MissingCode,
        $"{Subject(row)} is to be {(row.Kind.Names.IsEmpty ? "deleted" : "changed")}, but it is not in "
        + $"{row.Kind.Target} on the target. Run {Repair}, which repairs the rows that differ and resumes the task. "
        + $"Or copy the whole table again with {Remedy.Copy(row.Kind.Target)}.");

    public static RunnerException NoCascade(BatchRow row, string reason) => new(
        "AO-TGT-4716",
        $"{Subject(row)} changes child rows, but the target does not cascade foreign keys: {reason}. Enable them "
        + $"there, and copy the parent and its child tables again with {Remedy.Copy(row.Kind.Target)}.");

    public static RunnerException Ambiguous(BatchRow row) => new(
        "AO-TGT-4714",
        $"{Subject(row)} matches several rows in {row.Kind.Target} by "
        + $"{string.Join(", ", row.Kind.KeyNames.Select(Quoted.Write))}, and the binlog has no other old values. Set "
        + $"binlog_row_image = FULL upstream, and copy the table again with {Remedy.Copy(row.Kind.Target)}.");

    /// <param name="asked">The tables of one request. Of several, only the server's text says which is missing.</param>
    /// <param name="cause">The server's error.</param>
    public static RunnerException NoTable(TableName[] asked, Exception cause) => new(
        "AO-TGT-4713",
        $"A migrated table does not exist on the target: {Said(cause)}. Copy it again with "
        + $"{(asked is [var only] ? Remedy.Copy(only) : "ao task copy <task> TABLE")}, or restore it, {Resume}",
        cause: cause);

    public static RunnerException NoTransactions(TableName table) => new(
        "AO-TGT-4713",
        $"{table} on the target is not transactional, so a crash would lose or repeat rows. Run ALTER TABLE {table} "
        + $"ENGINE=InnoDB there, {Resume} If its engine was changed while the task ran, it may have a part of this "
        + "batch: copy it again with ao task copy.");

    /// <summary>Names the columns of keys that the target may compare otherwise than the source.</summary>
    private static string OtherCollations(RowKind kind, TargetTable table) => string.Concat(
        from column in table.Columns
        where column.Collation is not "" && table.Keys.Any(key => key.Parts.Any(part => part.Column == column))
        let upstream = kind.Definition?.Schema.Column(column.Name.ToLowerInvariant())?.Type.Charset.Exact
        where upstream is not null && !upstream.Is(Charset.Collated(column.Collation).Word)
        select $"{column.Sql} has the collation {column.Collation} there, and {upstream} upstream. ");

    // Only file and offset: the rest of a position is for resuming, and is too long for an alert.
    public static string Subject(BatchRow row) =>
        $"The row of {row.Kind.Origin.Table} at {new LogPosition(row.Position.File, row.Position.Offset)}";

    private static string Said(Exception failure) => ServerErrors.Quote(ServerErrors.TextOf(failure));
}
