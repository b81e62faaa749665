using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Sync;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.Workers.Copying;

/// <summary>Decides which failures only a new copy cures, and whether the task may start that copy by itself. Pure.
/// </summary>
internal static class AutoRecopy
{
    public const int MaxPerDay = 3;
    public const string Filtered = "its rows are filtered, so a new copy would have other rows than the target has now";

    private static readonly long DayMilliseconds = (long)TimeSpan.FromDays(1).TotalMilliseconds;

    /// <summary>Errors of an ALTER TABLE that come from the rows, so that it succeeds on an empty table.</summary>
    private enum RowError
    {
        DuplicateEntry = 1062,
        InvalidUseOfNull = 1138,
        NullToNotNull = 1263,
        OutOfRange = 1264,
        DataTruncated = 1265,
        WrongValue = 1292,
        WrongValueForField = 1366,
        DataTooLong = 1406,
        NoPartitionForValue = 1526,
        MySqlCheckViolated = 3819,
        MariaDbCheckViolated = 4025,
    }

    /// <param name="failure">What has stopped the subtask.</param>
    /// <param name="ddl">The last statement that it has read; null for none.</param>
    /// <param name="state">Its state before the failure.</param>
    /// <returns>The source tables to copy; empty if a copy is not the cure.</returns>
    public static ImmutableArray<TableName> TablesFor(RunnerException failure, LogEvent.Ddl? ddl, SyncState state)
    {
        IEnumerable<TableName> named = [];
        if ((failure.Redefined ?? failure.Differing) is { } table)
        {
            named = [table];
        }
        else if (state.Wait is { } wait && failure.Statement.Is(wait.Position)
            && (LacksRows(failure) || failure.Code is Schemas.DdlStep.MisfitCode))
        {
            // A merged table may be further than the shard whose statement it is to take.
            named = [wait.Table];
        }
        else if (ddl is not null && failure.Statement.Is($"{ddl.End}") && LacksRows(failure))
        {
            named = new WrittenDdl(ddl.Sql, ddl.Schema, ddl.Session).Head().Tables.Select(name => (TableName)name);
        }

        return
        [
            .. named.Select(name => KnownTables.Find(state.Tables, name))
                .Where(name => state.Tables.GetValueOrDefault(name) is { IsDropped: false }),
        ];
    }

    /// <summary>Why a table must not be emptied without an operator; null if it may.</summary>
    public static string? WhyNot(SubtaskConfig config, TableName name, SyncTable table, long now)
    {
        if (FilteredRows.MayDifferFromCopy(config, name))
        {
            return Filtered;
        }

        if (config.Settings.OnDuplicate is not DuplicateRows.Error && !table.IsOwn)
        {
            return "it may have rows from before the task";
        }

        return RecentCopies(table, now).Count() >= MaxPerDay
            ? $"it was copied again {MaxPerDay} times in the last 24 hours"
            : null;
    }

    /// <summary>Has a table emptied and copied, as an operator's order does, and counts that.</summary>
    public static SyncState Start(SyncState state, TableName name, SubtaskSettings settings, long now)
    {
        var pending = new PendingCopy { IsLate = CopyRules.IsLate(state), IsOrdered = true, IsBegun = true };
        return CopyRules.Start(Count(state, name, now), name, pending, settings);
    }

    public static SyncState Count(SyncState state, TableName name, long now)
    {
        SyncTable counted = state.Tables[name] with { RecopiedAt = [.. RecentCopies(state.Tables[name], now), now] };
        return state with { Tables = state.Tables.SetItem(name, counted) };
    }

    /// <summary>Whether the statement has given the source rows or values that the binlog does not have.</summary>
    private static bool LacksRows(RunnerException failure) => failure.InnerException switch
    {
        DdlException unreadable => unreadable.ChangesUnloggedRows,
        BinlogException rejected => Enum.IsDefined((RowError)rejected.ServerError),
        _ => failure.Code is Schemas.DdlStep.UnloggedValuesCode,
    };

    private static IEnumerable<long> RecentCopies(SyncTable table, long now) =>
        (table.RecopiedAt ?? []).Where(time => now - time < DayMilliseconds);
}
