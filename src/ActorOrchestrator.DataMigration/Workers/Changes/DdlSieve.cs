using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>Decides what of a statement concerns a task: by replacements, filters, routes and online schema changes.
/// </summary>
/// <param name="online">Which tables are a tool's.</param>
/// <param name="filter">Of the task.</param>
/// <param name="route">The target of a table; null if it is not moved.</param>
/// <param name="isMirrored">See <see cref="Alteration.Of"/>.</param>
internal sealed class DdlSieve(
    OnlineTables online, LogFilter filter, Func<TableName, TableName?> route, bool isMirrored)
{
    private const int QuotedCharacters = 400;

    private readonly DdlRecorder _recorder = new(online, schema => route(new TableName(schema, "")) is not null);

    /// <param name="after">With the cursor behind the statement.</param>
    /// <param name="next">The statement.</param>
    /// <param name="replacement">An operator's; empty to skip the statement, null for none.</param>
    /// <exception cref="RunnerException">It concerns the task, and cannot be read or followed.</exception>
    public Sifted Sift(SyncState after, LogEvent.Ddl next, string? replacement)
    {
        LoggedDdl logged = after.Memory.Place(new WrittenDdl(next.Sql, next.Schema, next.Session), next.End);
        SyncState state = _recorder.Record(after, logged);
        if (replacement is { Length: > 0 })
        {
            DdlSession? session = next.Session is { } own ? own with { SqlMode = 0 } : null;
            string schema = next.Schema is "" && logged.Head.Tables is [var first, ..] ? first.Schema : next.Schema;
            LoggedDdl typed = state.Memory.Place(new WrittenDdl(replacement, schema, session), next.End);
            RefuseStray(logged, typed);
            Tracking.CheckReplacement(state, logged, typed);
            return Filtered(state, typed);
        }

        var cutOver = CutOver.Of(logged, state.Memory, online);
        if (online.IsOn && cutOver is not null)
        {
            return Swapped(state, logged, cutOver, isSkipped: replacement is "");
        }

        if (replacement is "")
        {
            return new Sifted(Tracking.Follow(state, logged, logged.ReadableParts(), isMirrored), logged, []);
        }

        Sifted sifted = Filtered(state, logged) with { Unheeded = cutOver };
        RefuseForbidden(sifted);
        return sifted.Parts.FirstOrDefault(part => online.IsOn && part is DropTable
            && !Tracking.IsPast(state, part.Table, next.End)
            && CutOver.RunOf(state.Memory, part.Table, next.End) is { } run && run.Ended != next.End) is { } drop
                ? throw logged.Refused(
                    "AO-DDL-5152",
                    $"{drop.Table} is dropped while it has a ghost table. If that takes its place next (drop_swap), "
                    + "skip the statement. To drop the table, replace the statement with itself.")
                : sifted;
    }

    public static RunnerException Forbidden(string sql, LogPosition position) => LoggedDdl.Refused(
        "AO-DDL-5155",
        $"A filter with action: Error forbids \"{sql[..Math.Min(sql.Length, QuotedCharacters)]}\". To execute it, "
        + "replace it with itself.",
        $"{position}");

    private static EventKinds KindOf(DdlKind kind) => kind switch
    {
        DdlKind.CreateSchema => EventKinds.CreateDatabase,
        DdlKind.AlterSchema => EventKinds.AlterDatabase,
        DdlKind.DropSchema => EventKinds.DropDatabase,
        DdlKind.CreateTable => EventKinds.CreateTable,
        DdlKind.DropTable => EventKinds.DropTable,
        DdlKind.TruncateTable => EventKinds.TruncateTable,
        DdlKind.RenameTable => EventKinds.RenameTable,
        _ => EventKinds.AlterTable,
    };

    /// <summary>A replacement for a table that is not moved would silently act as a skip.</summary>
    private void RefuseStray(LoggedDdl logged, LoggedDdl replacement)
    {
        bool IsMoved(LoggedDdl ddl) => ddl.Head.Tables.Any(table => route(table) is not null);

        if (replacement.Head.Tables is [var stray, ..] && !IsMoved(replacement) && IsMoved(logged))
        {
            throw logged.Refused(
                "AO-DDL-5153",
                $"The replacement is about {(TableName)stray}, which the task does not migrate. Use the table's schema "
                + "and name in the source.");
        }
    }

    /// <summary>What the parts of an ALTER TABLE are depends on their table, so they are judged with it.</summary>
    private void RefuseForbidden(Sifted sifted)
    {
        (LoggedDdl ddl, string sql) = (sifted.Ddl, sifted.Ddl.Written.Sql);
        IEnumerable<(TableName Table, EventKinds Kinds)> events =
            sifted.Parts.Select(part => ((TableName)part.Table, KindOf(part.Kind)));
        if (ddl.Head is { Kind: DdlKind.AlterTable, Tables: [var altered, ..] } && route(altered) is not null
            && filter.Passes(altered, EventKinds.AlterTable, sql))
        {
            events = events.Append((altered, LogFilter.UnparsedKinds(sql)));
        }

        if (filter.CanForbid && events.Any(one =>
            !Tracking.IsPast(sifted.State, one.Table, ddl.Position) && filter.Forbids(one.Table, one.Kinds, sql)))
        {
            throw Forbidden(sql, ddl.Position);
        }
    }

    private Sifted Filtered(SyncState state, LoggedDdl ddl)
    {
        bool isOut = filter.IsLeftOutUnread(ddl.Written.Schema, ddl.Written.Sql);
        ILookup<bool, DdlStatement> passes = (!isOut && MustBeRead(ddl) ? ddl.Parts() : ddl.ReadableParts()).ToLookup(
            part => !isOut && filter.Passes(part.Table, KindOf(part.Kind), ddl.Written.Sql)

                // A table may also come from a name that is not moved, or pass through one.
                && (route(part.Table) is not null || (part is RenameTable && ddl.IsFromServer)));
        return new Sifted(Tracking.Follow(state, ddl, [.. passes[false]], isMirrored), ddl, [.. passes[true]]);
    }

    /// <summary>Whether a statement can be about something that is moved.</summary>
    private bool MustBeRead(LoggedDdl ddl)
    {
        // An ALTER TABLE may also rename, which filters tell apart when it has been read.
        StatementHead head = ddl.Head;
        bool IsMoved(QualifiedName table) => route(table) is not null && (head.Kind is null or DdlKind.AlterTable
            || filter.Passes(table, KindOf(head.Kind.Value), ddl.Written.Sql));

        return !head.MovesNothing && (head.Tables.IsEmpty || head.Tables.Any(IsMoved));
    }

    private Sifted Swapped(SyncState state, LoggedDdl ddl, CutOver cutOver, bool isSkipped)
    {
        TableName real = KnownTables.Find(state.Tables, cutOver.Real);
        if (route(real) is null || Tracking.IsPast(state, real, ddl.Position))
        {
            return new Sifted(state, ddl, []);
        }

        SyncTable? table = state.Tables.GetValueOrDefault(real) is { IsDropped: false } known ? known : null;
        if (isSkipped && (table is null || cutOver.Flaw(table) is not null))
        {
            return new Sifted(cutOver.Ghost is null ? state : Tracking.Drop(state, real, ddl.Position), ddl, []);
        }

        ImmutableArray<WrittenDdl> all = cutOver.Statements(
            table ?? throw ddl.Refused("AO-DDL-5151", $"A tool replaces {real}, whose rows were never migrated."), ddl);

        // Filters judge the change as a whole, as they would judge one ALTER TABLE.
        return !isSkipped && !all.IsEmpty && all.All(each => filter.Passes(real, EventKinds.AlterTable, each.Sql))
            ? new Sifted(state, ddl, []) { Online = (real, all) }
            : new Sifted(Tracking.Follow(state, real, all, ddl.Position, isMirrored), ddl, []);
    }
}

/// <summary>What is left to do for a statement.</summary>
/// <param name="State">After what is only remembered or tracked.</param>
/// <param name="Ddl">The statement, or its replacement.</param>
/// <param name="Parts">To be executed.</param>
internal sealed record Sifted(SyncState State, LoggedDdl Ddl, ImmutableArray<DdlStatement> Parts)
{
    /// <summary>The ALTER statements that a cut-over stands for.</summary>
    public (TableName Table, ImmutableArray<WrittenDdl> Statements)? Online { get; init; }

    /// <summary>The cut-over that it would be with <c>online-ddl</c>.</summary>
    public CutOver? Unheeded { get; init; }
}
