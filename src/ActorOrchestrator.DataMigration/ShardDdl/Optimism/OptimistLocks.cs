using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>All optimistic locks of a snapshot, for people.</summary>
internal static class OptimistLocks
{
    /// <summary>One row for each table that needs a change of another one or a decision; one for a lock without such.
    /// </summary>
    public static ImmutableArray<LockView> View(
        DmKeys keys, Snapshot snapshot, MigrationOptions options, DateTimeOffset now)
    {
        // Since when subtasks wait is theirs to say: keys have revisions, but no times.
        ILookup<string, long> since = snapshot.All(keys.Reports).Select(entry => entry.Value)
            .Where(report => report.WaitsFor.Length > 0 && report.WaitsSince > 0)
            .ToLookup(report => report.WaitsFor, report => report.WaitsSince, StringComparer.Ordinal);
        var schemas = new SchemaShelf();
        return
        [
            .. from reading in new LockReader(keys, snapshot, schemas).Read()
               let began = since[$"{reading.Lock.Id}"].Order().Take(1).Select(DateTimeOffset.FromUnixTimeMilliseconds)
                   .Cast<DateTimeOffset?>().FirstOrDefault()
               from row in View(reading, schemas, options)
               select row with { Since = began, IsStuck = now - began > options.StuckAfter },
        ];
    }

    private static LockView[] View(LockReading reading, SchemaShelf schemas, MigrationOptions options)
    {
        KeyValuePair<ShardTableId, OptimistOperation>[] waiting =
        [
            .. from told in reading.Lock.Operations
               where !reading.IsPending(told.Key) && told.Value.Stage
                   is ConflictStage.Detected or ConflictStage.SkipAndWaitForRedirect or ConflictStage.Error
               select told,
        ];
        var wanted = (
            from told in waiting
            join info in reading.Infos on told.Key equals info.Key
            let change = ShardChange.Of(info.Value.Value, schemas)
            where change.Flaw is null
            select KeyValuePair.Create(told.Key, change.After[^1])).ToDictionary();
        ImmutableArray<ShardTableId> behind = reading.Lock.Remaining;
        var common = new LockView(reading.Lock.Id, ShardMode.Optimistic, Unlocking.Word(ConflictStage.None))
        {
            Synced = [.. reading.Lock.Tables.Keys.Except(behind).Select(table => table.Name)],
            Unsynced = [.. behind.Select(table => table.Name)],
            Sources = [.. reading.Lock.Tables.Keys.Select(table => table.Source).Distinct(StringComparer.Ordinal)],
            Details = LockMatrix.Of(reading.Lock),
            Grid = LockGrid.Of(reading.Lock, wanted),
        };
        return waiting.Length > 0
            ? [.. waiting.Select(told => Row(common, reading, told.Key, told.Value))]
            : [Whole(common, reading, options)];
    }

    private static LockView Row(
        LockView common, LockReading reading, ShardTableId table, OptimistOperation told) => common with
        {
            State = Unlocking.Word(told.Stage),
            Owner = table.Name,
            Source = table.Source,
            Table = $"{new TableName(table.Schema, table.Table)}",
            HasConflict = told.Stage is ConflictStage.Detected or ConflictStage.Error,
            Ddls = DdlsOf(reading, table),
            Reason = told.Message,
            Advice = told.Stage switch
            {
                ConflictStage.SkipAndWaitForRedirect =>
                    "Wait: it resolves when the other tables have made the same change. If they have made another "
                    + "one, make them agree, and copy the merged table again: ao task copy "
                    + $"{common.Id.Task} {ShellWord.Of(common.Id.Target)}.",
                _ => "Make the tables agree. If it still waits then, copy the merged table again: ao task copy "
                    + $"{common.Id.Task} {ShellWord.Of(common.Id.Target)}. An unlock can leave wrong values.",
            },
            Suggestion = $"ao dm lock unlock {ShellWord.Of($"{common.Id}")} -s {ShellWord.Of(table.Source)} "
                + $"-t {ShellWord.Of(new TableName(table.Schema, table.Table))} --action exec",
        };

    private static LockView Whole(LockView common, LockReading reading, MigrationOptions options)
    {
        ImmutableArray<ShardTableId> pending = reading.Pending;

        // A redirected table cannot proceed before the one that executes the DDL.
        ShardTableId[] acting =
        [
            .. from told in reading.Lock.Operations
               where !told.Value.IsCarriedOut
               orderby told.Value.Stage is ConflictStage.Resolved, told.Value.Executor is not ""
               select told.Key,
        ];
        string reason =
            reading.Flaw.Length > 0 ? $"It cannot be evaluated: {reading.Flaw}"
            : reading.Task.IsUnreadable ? "A value of the task cannot be read; `ao quarantine list` names it."
            : !reading.Task.IsSettled ? "The task is being started or stopped."
            : options.RequireAllTables && reading.Task.Missing is { IsEmpty: false } missing
                ? $"It is waiting for tables of {string.Join(", ", missing)}: their subtasks have never started."
            : pending.Length > 0 ? $"The leader has not answered {pending[0].Name} yet."
            : acting.Length > 0 ? $"{acting[0].Name} has not carried out the leader's decision yet."
            : common.Unsynced.Length > 0
                ? "Some tables have made changes that others have not. Nothing is waiting for them."
            : "All tables agree: the lock is being removed.";
        return common with
        {
            Ddls = [.. reading.Infos.Keys.SelectMany(table => DdlsOf(reading, table)).Distinct(StringComparer.Ordinal)],
            Reason = reason,
        };
    }

    private static ImmutableArray<string> DdlsOf(LockReading reading, ShardTableId table) =>
        reading.Infos.TryGetValue(table, out Lookup<OptimistInfo>.Found? info) ? info.Value.Ddls : [];
}
