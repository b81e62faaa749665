using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>Keeps the indexes and foreign keys of a target equal to the source's (decision 0046). Pure.</summary>
/// <remarks>It compares the source with the tracked table, and not with the target. So it corrects the task's own
/// mistakes, and does not undo what filters and operators have done to the target.</remarks>
internal sealed class KeyMirror(SubtaskConfig config, KeyRules rules, LogFilter filter)
{
    /// <summary>Notes which tables have to be compared after a statement.</summary>
    /// <param name="replacement">An operator's; empty if the statement is skipped, null for none.</param>
    public static SyncState Mark(SyncState before, LogEvent.Ddl ddl, SyncStep step, string? replacement)
    {
        ImmutableSortedDictionary<TableName, SyncTable> tables = step.State.Tables;
        foreach ((TableName name, SyncTable? former, SyncTable? table) in TableChanges.Between(before.Tables, tables))
        {
            if (table is { IsDropped: false } && !ReferenceEquals(former?.Schema, table.Schema))
            {
                bool isFiltered =
                    step.Ddls.IsEmpty && former?.Schema.Indexes.SequenceEqual(table.Schema.Indexes) is false;
                tables = tables.SetItem(
                    name, table with { NeedsComparison = true, IsCustomized = table.IsCustomized || isFiltered });
            }
        }

        if (replacement is not null)
        {
            IEnumerable<TableName> named = new WrittenDdl(ddl.Sql, ddl.Schema, ddl.Session).Head().Tables
                .Select(name => KnownTables.Find(step.State.Tables, name)).Where(step.State.Tables.ContainsKey);
            foreach (TableName name in named)
            {
                tables = tables.SetItem(name, tables[name] with { NeedsComparison = true, IsCustomized = true });
            }
        }

        return step.State with { Tables = tables };
    }

    /// <summary>The parts that do to the target's foreign keys what a statement has done to the source's.</summary>
    public IEnumerable<ForeignKeyChange> ForeignKeyChanges(
        TableName name, TableSchema before, TableSchema after, IEnumerable<DdlStatement> parts)
    {
        // The columns of the other keys may have been renamed, which the target follows by itself.
        HashSet<string> dropped =
            new(parts.OfType<DropForeignKey>().Select(drop => drop.Name), StringComparer.OrdinalIgnoreCase);
        return Changes(name, before, after, (key, other) =>
            dropped.Contains(key.Name) ? IsSame(key, other) : key.Name.Is(other.Name));
    }

    /// <summary>Compares a tracked table with the source's, and adds the correction to a step.</summary>
    /// <param name="shown">The source's table at the step's position; null if the source does not show it.</param>
    /// <param name="warning">What the operator has to know; null for nothing.</param>
    /// <exception cref="RunnerException">AO-WRK-4245: the rows may differ.</exception>
    public SyncStep Compare(SyncStep step, TableName name, TableSchema? shown, out string? warning)
    {
        SyncTable table = step.State.Tables[name] with { NeedsComparison = false };
        string task = ShellWord.Of(config.Task);
        string advice = $"To compare the target with the source, run ao task verify {task}.";
        warning = null;
        if (shown is null)
        {
            warning = $"The source's definition of {name} cannot be read. {advice}";
            return With(step, name, table);
        }

        if (!Layout(shown).SequenceEqual(Layout(table.Schema), StringComparer.Ordinal))
        {
            RequireAccepted(name, $"The source's definition of {name} has other columns than the binlog has led to.");
            return With(step, name, table);
        }

        TableSchema actual = Corrected(step.State, name, shown);
        ImmutableArray<DdlStatement> parts =
            [.. IndexChanges(name, table.Schema, actual), .. Changes(name, table.Schema, actual, IsSame)];
        if (table.IsCustomized && !parts.IsEmpty)
        {
            warning = $"The keys of {name} differ from the source's since a statement was replaced or skipped, so the "
                + $"task does not correct them. {advice}";
            return With(step, name, table);
        }

        if (LacksCascade(name, table.Schema, actual) || LacksCascade(name, actual, table.Schema))
        {
            RequireAccepted(name, $"The cascading foreign keys of {name} differ from those in the binlog.");
        }

        SyncStep next = With(step, name, table with { Schema = actual, IsCustomized = false });
        return next with { Ddls = step.Ddls.AddRange(Correction(name, table, parts, step.State.Cursor)) };
    }

    private void RequireAccepted(TableName name, string difference)
    {
        var gaps = new TaskGaps(config);
        if (!gaps.Accepts(name, TaskGaps.UnloggedChanges))
        {
            throw gaps.Stop(
                [name],
                TaskGaps.UnloggedChanges,
                $"{difference} It was changed without logging, so its rows may differ in the target. For the source's "
                + $"rows, run {Remedy.Copy(name)}.",
                differing: name);
        }
    }

    private static SyncStep With(SyncStep step, TableName name, SyncTable table) =>
        step with { State = step.State with { Tables = step.State.Tables.SetItem(name, table) } };

    /// <summary>What rows are decoded with. Servers rewrite defaults and expressions; verify compares those.</summary>
    private static IEnumerable<string> Layout(TableSchema table) =>
        table.Columns.Select(column => $"{column.Name} {column.Type.Name} {column.Type.IsUnsigned}");

    /// <returns>Null if no row depends on that part of a correction.</returns>
    private static string? GapWithout(DdlStatement part) => part switch
    {
        AddIndex { Index.IsUnique: true } => TaskGaps.UniqueKeys,
        AddForeignKey { Key.Cascades: true } => TaskGaps.Cascades,
        _ => null,
    };

    private static bool IsSame(ForeignKey key, ForeignKey other) => key.Name.Is(other.Name) && key.ActsLike(other)
        && key.ParentColumns.SequenceEqual(other.ParentColumns, StringComparer.Ordinal);

    private static bool IsSame(IndexSchema index, IndexSchema? other) => other is not null && index.Resembles(other)
        && TableText.Name(index).Is(TableText.Name(other))
        && (index.Details.Hidden is null) == (other.Details.Hidden is null)
        && index.Columns.Zip(other.Columns).All(
            pair => (pair.First.Length, pair.First.IsDescending) == (pair.Second.Length, pair.Second.IsDescending));

    private static IEnumerable<DdlStatement> IndexChanges(TableName name, TableSchema before, TableSchema after) =>
    [
        .. from index in before.Indexes
           where !IsSame(index, after.Index(index.Name))
           select new DropIndex(name, index.Name) { Implicit = index },
        .. from index in after.Indexes
           where !IsSame(index, before.Index(index.Name))
           select new AddIndex(name, index) { HasGeneratedName = !index.IsPrimary },
    ];

    /// <summary>The tracked table with the keys that the source shows.</summary>
    private static TableSchema Corrected(SyncState state, TableName name, TableSchema shown)
    {
        TableSchema tracked = state.Tables[name].Schema;
        IndexSchema WithOrigin(IndexSchema index) =>
            tracked.Index(index.Name) is { Origin: not IndexOrigin.Doubtful } known && IsSame(index, known)
                ? known
                : index;

        // While a tool swaps a parent, the source's keys refer to the tool's old table, which the target never has.
        ForeignKey WithTrackedParent(ForeignKey key) => state.Tables.ContainsKey(key.Parent)
            ? key
            : tracked.ForeignKeys.FirstOrDefault(known => known.Name.TrimStart('_').Is(key.Name.TrimStart('_')), key);

        return tracked.With([.. shown.Indexes.Select(WithOrigin)]).IgnoringForeignKeys(shown.Details.IgnoresForeignKeys)
            .WithForeignKeys(KeyTracking.Complete(state, name, shown).ForeignKeys.Select(WithTrackedParent));
    }

    private IEnumerable<ForeignKeyChange> Changes(
        TableName name, TableSchema before, TableSchema after, Func<ForeignKey, ForeignKey, bool> isSame)
    {
        IEnumerable<ForeignKey> Only(TableSchema one, TableSchema other) => rules.Kept(name, one.ForeignKeys.Where(
            key => !other.ForeignKeys.Any(its => isSame(key.In(name.Schema), its.In(name.Schema)))));

        return
        [
            .. Only(before, after).Select(key => new DropForeignKey(name, key.Name)),
            .. Only(after, before).Select(key => new AddForeignKey(name, key)),
        ];
    }

    private bool LacksCascade(TableName name, TableSchema table, TableSchema other) =>
        rules.Kept(name, other.ForeignKeys)
            .Any(key => key.Cascades && !rules.Kept(name, table.ForeignKeys).Any(key.ActsLike));

    private IEnumerable<DdlChange> Correction(
        TableName name, SyncTable table, ImmutableArray<DdlStatement> parts, LogPosition position)
    {
        // All or nothing: without its ADD, the DROP of a misnamed key would lose that key.
        bool IsAllowed(DdlStatement part)
        {
            (EventKinds kinds, string sql) = (PartKinds.Of(part, table.Schema), part.ToSql(name));
            return filter.Passes(name, EventKinds.AlterTable, sql) && filter.PassesPart(name, kinds, sql);
        }

        if (parts.IsEmpty || !parts.All(IsAllowed))
        {
            return [];
        }

        var gaps = new TaskGaps(config);
        string? gap = parts.Select(GapWithout).FirstOrDefault(kind => kind is not null && !gaps.Accepts(name, kind));
        var origin = new DdlOrigin([.. parts.Select(part => new WrittenDdl(part.ToSql(table.Target)))])
        {
            IsUnlogged = true,
            IsCorrection = true,
            StopIfRefused = gap is null ? null : problem => gaps.Stop([name], gap, problem, differing: name),
            Shards = [.. ShardColumns.Of(config, name).Select(column => column.Name)],
            Mirror = new(table.Schema.WithForeignKeys(rules.Kept(name, table.Schema.ForeignKeys)), parts),
        };
        return origin.Statements.Select(part => new DdlChange(table.Target, part.Sql, position) { Origin = origin });
    }
}
