using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Copying;

/// <summary>What the rounds of a copy do to the state of a subtask (decision 0034). Pure.</summary>
internal static class CopyRules
{
    public static IEnumerable<KeyValuePair<TableName, SyncTable>> PendingOf(SyncState state) =>
        state.Tables.Where(table => table.Value is { Pending: not null, IsDropped: false });

    /// <summary>The pending tables, without those that are outside and those that their cascades reach.</summary>
    public static Dictionary<TableName, TableSchema> Loadable(SyncState state)
    {
        var pending = PendingOf(state).ToDictionary(one => one.Key, one => one.Value.Schema);
        TableName[] outside = [.. pending.Keys.Where(name => state.Tables[name].IsOutside)];
        IEnumerable<TableName> children = CopyDependents.Of(outside, pending, hasKeys: false).Select(one => one.Table);
        outside.Concat(children).ToList().ForEach(name => pending.Remove(name));
        return pending;
    }

    /// <summary>Whether the first copy is behind it.</summary>
    public static bool IsLate(SyncState state) => PendingOf(state).All(table => table.Value.Pending!.IsLate);

    /// <summary>Whether all tables are at the cursor. Otherwise the log may be read again, and would then meet rows of
    /// a later time.</summary>
    public static bool IsLevel(SyncState state) =>
        state.Wait is null && state.Tables.Values.All(table => table.Park is null && table.Applied <= state.Cursor);

    /// <summary>Stops following the log, to load a snapshot of this position.</summary>
    public static SyncState Enter(SyncState state, CopyRound round) => state with
    {
        Unit = SyncUnit.Load,
        LogAt = state.LogAt ?? state.Cursor,
        Cursor = LogPosition.Start,
        CopyId = round.Id,
        CopyNote = round.Note is "" ? state.CopyNote : round.Note,
        CopyEpoch = 0,
        CopyTotal = Math.Max(state.CopyTotal, round.Rows),
        SafeUntil = round.SafeUntil,
        LastEventAt = Math.Max(state.LastEventAt, round.Time),
    };

    /// <summary>Goes back to the log, however much of the round is loaded.</summary>
    public static SyncState Leave(SyncState state) => state with
    {
        Unit = SyncUnit.CatchUp,
        Cursor = state.LogAt!.Value,
        LogAt = null,
        CopyId = null,
        CopiedRows = state.CopiedRows + state.Cursor.Offset,
        SafeUntil = default,
    };

    /// <summary>Notes the last row that is loaded.</summary>
    public static SyncState Reach(SyncState state, LogEvent.Row run)
    {
        if (state.Tables.GetValueOrDefault(run.Table) is not { Pending: { } pending } table)
        {
            return state;
        }

        RowFields last = run.At(run.Run.More).Values!.Value;
        return With(state, run.Table, pending with
        {
            IsBegun = true,
            Signature = CopyKey.SignatureOf(table.Schema),
            After =
            [
                .. from column in run.SortedBy
                   select new LoadedValue(
                       column, last.Image.TextAt(last.Names.IndexOf(column.Name, StringComparer.Ordinal))),
            ],
        });
    }

    public static SyncState Complete(SyncState state, TableName name) =>
        state.Tables.GetValueOrDefault(name)?.Pending is null ? state : With(state, name, pending: null);

    /// <summary>Notes that nobody can tell which rows of a table the target has.</summary>
    public static SyncState Spoil(SyncState state, TableName name) =>
        With(state, name, state.Tables[name].Pending! with { After = [] });

    /// <summary>Has a tracked table copied from its first row.</summary>
    public static SyncState Start(SyncState state, TableName name, PendingCopy pending, SubtaskSettings settings) =>
        state with
        {
            Unit = SyncUnit.CatchUp,
            Uncopied = state.Uncopied.Remove(name),
            Tables = state.Tables.SetItem(
                name,
                state.Tables[name] with
                {
                    Pending = pending,
                    IsComplete = settings.Where is null,
                    IsBlank = false,
                    Narrowings = null,
                    Conversions = null,
                }),
        };

    /// <summary>A new key may have the name and type of the old one, and other values.</summary>
    public static SyncStep AfterDdls(SyncStep step)
    {
        IEnumerable<TableName> rekeyed =
            from ddl in step.Ddls
            join table in PendingOf(step.State) on ddl.Target equals table.Value.Target
            where table.Value.Pending!.After.Any(key => Removes(ddl, key.Column.Name))
            select table.Key;
        return step with { State = rekeyed.Aggregate(step.State, Spoil) };
    }

    /// <summary>Notes the tables that are gone upstream before their copy has ended, and stay in the target.</summary>
    public static SyncState NoteAbandoned(SyncState before, SyncState after) => after with
    {
        Uncopied = after.Uncopied.Union(
            PendingOf(before).Select(table => table.Key).Except(PendingOf(after).Select(table => table.Key))),
    };

    /// <summary>The tables whose rows in the target the log cannot keep right, each with the reason.</summary>
    public static IEnumerable<(TableName Table, string Why)> Spoiled(SyncState state, SubtaskSettings settings)
    {
        foreach ((TableName name, SyncTable table) in state.Tables)
        {
            if (table is { IsDropped: true } or { Pending.IsBegun: false })
            {
                continue;
            }

            if (table.Pending is { } pending
                && (pending.After.IsEmpty || !CopyKey.SignatureOf(table.Schema).Is(pending.Signature ?? "")))
            {
                yield return (name, CopyKey.Of(table.Schema).IsEmpty
                    ? "it is partly loaded, and has no key that says where to continue"
                    : "it is partly loaded, and the binlog cannot bring those rows up to date");
            }
            else if (!settings.AllowCascades && LoadOrder.ParentsOf(name, table.Schema)
                .Where(one => state.Tables.GetValueOrDefault(one) is { Pending: not null, IsDropped: false })
                .ToArray() is [var parent, ..])
            {
                yield return (name, $"it would miss the cascades of {parent}, which is being copied");
            }
        }
    }

    private static bool Removes(DdlChange ddl, string column) => new WrittenDdl(ddl.Sql).Read()[0] switch
    {
        DropColumn drop => drop.Column.Is(column),
        RenameColumn rename => rename.Column.Is(column),
        ModifyColumn change => change.Column.Is(column) && !change.Definition.Column.Name.Is(column),
        _ => false,
    };

    private static SyncState With(SyncState state, TableName name, PendingCopy? pending) =>
        state with { Tables = state.Tables.SetItem(name, state.Tables[name] with { Pending = pending }) };
}
