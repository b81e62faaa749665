using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <content>How DDLs of a table are judged.</content>
internal sealed partial record OptimistLock
{
    /// <summary>Judges the DDLs of a table. The answer is the table's operation afterwards; tables that need not wait
    /// any more have one that says <see cref="ConflictStage.Resolved"/>.</summary>
    /// <returns>The same lock if the answer has to wait until another table has done something.</returns>
    public OptimistLock TrySync(ShardTableId table, ShardChange change)
    {
        if (change.Flaw is { } flaw)
        {
            return Told(table, Say(ConflictStage.Error, flaw));
        }

        OptimistLock begun = With(table, new LockTable(change.Before!));
        if (change.IgnoreConflict)
        {
            // An operator says what the table looks like: nobody has to act.
            return begun.With(table, new LockTable(change.After[^1]))
                .Told(table, new OptimistOperation(Id.Target, ConflictStage.None, Done: true));
        }

        OptimistLock now = Tables.ContainsKey(table) ? this : begun;
        OptimistOperation told = Say(ConflictStage.None, "");

        // A table that begins before what was accepted of it reads its log again, and gets there once more.
        TableSchema accepted = now.Tables[table].Schema;
        TableSchema? reached = Order(change.Before!, accepted) is 0 ? null : accepted;
        TableSchema before = change.Before!;
        foreach ((ImmutableArray<string> ddls, TableSchema after) in change.Steps)
        {
            Step step = now.Take(table, before, after, reached);
            if (step.Stage is ConflictStage.Resolved)
            {
                return this;
            }

            if (step.Stage is ConflictStage.Detected)
            {
                // What the DDLs before it would have changed is taken back: none of them is executed.
                return begun.Told(table, Say(ConflictStage.Detected, Contradiction(table, ddls[0], after)));
            }

            now = step.Lock;
            if (step.Stage is ConflictStage.SkipAndWaitForRedirect)
            {
                return now.WithoutExecutor(table, Operations)
                    .Told(table, told with { Stage = step.Stage, Message = now.Laggards(table, ddls[0]) });
            }

            ColumnChange columns = now.Look(table, before, after);
            if (columns.WhyNot(told.Columns, Dropped, Id, table) is { } reason)
            {
                return begun.Told(table, Say(ConflictStage.Error, $"AO-DDL-5105  {ddls[0]}: {reason}"));
            }

            if (step.IsDoneElsewhere)
            {
                told = told with { Ddls = told.Ddls.RemoveRange(change.PassedBy(after), StringComparer.Ordinal) };
            }

            told = Add(told, ddls, step.IsExecuted, columns.Dropped);
            before = after;
        }

        return now.Told(table, told).WithDrops(table, told.Columns);
    }

    /// <summary>Marks columns as dropped by a table. One that is marked already keeps its mark.</summary>
    private OptimistLock WithDrops(ShardTableId table, ImmutableArray<string> columns) => this with
    {
        Dropped = Dropped.AddRange(columns.Select(column => Id.Column(column, table))
            .Where(column => !Dropped.ContainsKey(column))
            .Select(column => KeyValuePair.Create(column, DropState.NotDone))),
    };

    /// <summary>Frees tables that wait for something that has happened (O10): all that others still had to do was done,
    /// or they have left.</summary>
    public OptimistLock Settle() => HasConflicts && IsSettled(Wanted()) ? Redirected(null) : this;

    /// <summary>Lets a table go on by order of an operator.</summary>
    /// <param name="table">Which.</param>
    /// <param name="change">What it waits with.</param>
    /// <param name="execute">Whether its DDLs are executed; else its schema counts as it was before.</param>
    public OptimistLock Unlock(ShardTableId table, ShardChange change, bool execute) =>
        With(table, new LockTable(execute ? change.After[^1] : Tables[table].Schema))
            .Told(table, Say(ConflictStage.Unlocked, "") with { Ddls = execute ? change.Ddls : [] });

    private bool HasConflicts => Tables.Values.Any(table => table.Conflict is not null);

    private static OptimistOperation Add(
        OptimistOperation told, ImmutableArray<string> ddls, bool isExecuted, string? dropped) => told with
        {
            Ddls = isExecuted ? told.Ddls.AddRange(ddls) : told.Ddls,
            Columns = dropped is null ? told.Columns : told.Columns.Add(dropped),
            ColumnsGone = dropped is null || !isExecuted ? told.ColumnsGone : told.ColumnsGone.Add(dropped),
        };

    private OptimistOperation Say(ConflictStage stage, string message) => new(Id.Target, stage, message);

    /// <summary>Judges one DDL.</summary>
    private Step Take(ShardTableId table, TableSchema before, TableSchema after, TableSchema? reached)
    {
        // Each DDL is judged anew: what the table wanted before does not count any more.
        OptimistLock old = With(table, new LockTable(before));
        if (Order(before, after) is { } growth)
        {
            OptimistLock next = With(table, new LockTable(after));
            if (SchemaLattice.Join(next.Accepted()).Schema is { } joined)
            {
                return next.HasConflicts && next.IsSettled(next.Wanted())
                    ? new Step(next.Redirected(table), IsExecuted: true)
                    : new Step(next, IsDue(SchemaLattice.Join(old.Accepted()).Schema, joined, growth, after)
                        && !IsNarrowing(before, after, joined));
            }
        }

        // Who waits for this table to execute the DDL has not made the change, though it was accepted.
        bool isHere = reached is not null && Order(after, reached) is 0;
        string executor = isHere ? Operations.GetValueOrDefault(table)?.Executor ?? "" : "";
        ImmutableArray<ShardTableId> others = executor is ""
            ? [.. old.DoneElsewhere(table, before, after)
                .Where(other => Operations.GetValueOrDefault(other)?.Executor.Is(table.Name) is not true)]
            : [.. Operations.Keys.Where(other => other.Name.Is(executor))];
        if (isHere || !others.IsEmpty)
        {
            return Follow(table, before, after, others);
        }

        OptimistLock torn = With(table, new LockTable(before, after));
        return !torn.IsSettled(torn.Conflicts()) ? new Step(torn, IsExecuted: false, ConflictStage.Detected)
            : torn.IsSettled(torn.Wanted()) ? new Step(torn.Redirected(table), IsExecuted: true)
            : new Step(torn, IsExecuted: false, ConflictStage.SkipAndWaitForRedirect);
    }

    /// <summary>Lets a table get past a DDL that others have been at. Such a DDL is executed once: a second RENAME
    /// could meet a new column of the old name.</summary>
    private Step Follow(ShardTableId table, TableSchema before, TableSchema after, ImmutableArray<ShardTableId> others)
    {
        OptimistLock next = With(table, new LockTable(after));
        ConflictStage[] stages =
        [
            .. from other in others
               let told = Operations.GetValueOrDefault(other)
               select told is null or { IsCarriedOut: true } ? ConflictStage.None
                   : told.Stage is ConflictStage.None or ConflictStage.Unlocked ? ConflictStage.Resolved
                   : told.Stage is ConflictStage.Resolved || !HasForm(Tables[other].Schema, before, after) ? told.Stage
                   : ConflictStage.None,
        ];
        return stages.Contains(ConflictStage.None) ? new Step(next, IsExecuted: false) { IsDoneElsewhere = true }
            : stages.Contains(ConflictStage.Resolved) ? new Step(next, IsExecuted: false, ConflictStage.Resolved)
            : new Step(next, IsExecuted: true);
    }

    /// <summary>A table that does not execute its DDLs after all leaves that to the first of those that they have just
    /// redirected.</summary>
    private OptimistLock WithoutExecutor(
        ShardTableId table, ImmutableSortedDictionary<ShardTableId, OptimistOperation> earlier)
    {
        OptimistLock lockNow = this;
        string executor = "";
        foreach ((ShardTableId other, OptimistOperation told) in Operations.Where(one =>
            one.Value.Executor.Is(table.Name) && !ReferenceEquals(one.Value, earlier.GetValueOrDefault(one.Key))))
        {
            lockNow = lockNow.Told(other, told with { Executor = executor });
            executor = executor is "" ? other.Name : executor;
        }

        return lockNow;
    }

    /// <summary>Whether the downstream table changes with a DDL. What makes a table wider is always executed: somebody
    /// else's may not have arrived there yet, and it does no harm twice.</summary>
    private static bool IsDue(TableSchema? old, TableSchema joined, int growth, TableSchema after) =>
        growth <= 0 || old is null || Order(old, joined) is not 0 || Order(after, old) is 0;

    /// <summary>Whether a DDL would give a column less than another table has there already: MODIFY to INT where one
    /// has BIGINT.</summary>
    private static bool IsNarrowing(TableSchema before, TableSchema after, TableSchema joined) => before.Columns.Any(
        column => after.Column(column.Name) is { } changed && !changed.Equals(column)
            && joined.Column(column.Name) is { } needed && !needed.Equals(changed));

    /// <summary>Accepts what all tables want, and tells those that wait. The one that is being answered executes the
    /// DDL; if there is none, the first that waits does.</summary>
    private OptimistLock Redirected(ShardTableId? answered)
    {
        OptimistLock lockNow = this;
        ShardTableId? executor = answered;
        foreach ((ShardTableId table, LockTable schema) in Tables.Where(entry => entry.Value.Conflict is not null))
        {
            lockNow = lockNow.With(table, new LockTable(schema.Wanted));
            if (table != answered)
            {
                lockNow = lockNow.Told(table, Say(ConflictStage.Resolved, "All tables have made the same change.") with
                {
                    Executor = executor?.Name ?? "",
                });
                executor ??= table;
            }
        }

        return lockNow;
    }

    /// <summary>What a DDL comes to. <see cref="ConflictStage.Resolved"/>: others are executing it.</summary>
    private readonly record struct Step(
        OptimistLock Lock, bool IsExecuted, ConflictStage Stage = ConflictStage.None)
    {
        /// <summary>Whether others have executed the DDL, with all that stands before it in its list.</summary>
        public bool IsDoneElsewhere { get; init; }
    }
}
