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
        List<(string Own, string Executed)> statements = [];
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

            AlterTable?[] parts = [.. ddls.Select(ShardDdls.Read)];
            if (parts is [AddColumn { Column: var added }] && before.Column(added) is null
                && (told.Columns.Contains(added, StringComparer.Ordinal)
                    || Dropped.ContainsKey(Id.Column(added, table))))
            {
                return begun.Told(table, Say(
                    ConflictStage.Error,
                    $"AO-DDL-5105  {ddls[0]}: {Quoted.Write(added)} was dropped here, but not yet in all tables and in "
                    + "the target. Drop it in the other tables, or use another name."));
            }

            TableSchema[] others = now.AcceptedOfOthers(table);
            if (step.Effect is StepEffect.Difference && !change.IsEmpty && LosesValues(parts, before, others))
            {
                OptimistOperation refusal = Say(
                    ConflictStage.Error, $"AO-DDL-5154  {ddls[0]} cannot be applied to the rows of one shard alone.");
                return begun.Told(table, refusal with { NeedsCopy = true });
            }

            if (step.IsDoneElsewhere)
            {
                HashSet<string> outdated = [with(StringComparer.Ordinal), .. change.PassedBy(after)];
                statements.RemoveAll(statement => outdated.Contains(statement.Own));
            }

            (string Own, string Executed)[] own = [.. StatementsOf(step, ddls, others, before, after)];
            statements.AddRange(own);
            if (parts is [DropColumn { Column: var dropped }] && before.Column(dropped) is not null)
            {
                bool isGone = own is not [] || Array.TrueForAll(others, other => other.Column(dropped) is null);
                told = told with
                {
                    Columns = told.Columns.Add(dropped),
                    ColumnsGone = isGone ? told.ColumnsGone.Add(dropped) : told.ColumnsGone,
                };
            }

            before = after;
        }

        told = told with { Ddls = [.. statements.Select(statement => statement.Executed)] };
        return now.Told(table, told).WithDrops(table, told.Columns);
    }

    private IEnumerable<(string Own, string Executed)> StatementsOf(
        Step step, ImmutableArray<string> ddls, TableSchema[] others, TableSchema before, TableSchema after)
    {
        if (step.Effect is StepEffect.Own || others is [])
        {
            return step.Effect is StepEffect.None ? [] : ddls.Select(ddl => (ddl, ddl));
        }

        static bool Renames(string ddl) => ShardDdls.Renames(ShardDdls.Read(ddl));
        if (step.Effect is StepEffect.None || (step.IsDoneElsewhere && ddls.Any(Renames)))
        {
            return [];
        }

        var difference = new JoinDifference(Id.Target, others, before, after);
        return ddls.Where(ddl => !Renames(ddl)).SelectMany(difference.Of, (ddl, executed) => (ddl, executed));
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
    public OptimistLock Settle() => HasConflicts && HaveAllArrived ? Redirected(null) : this;

    /// <summary>Lets a table go on by order of an operator.</summary>
    /// <param name="table">Which.</param>
    /// <param name="change">What it waits with.</param>
    /// <param name="execute">Whether its DDLs are executed; else its schema counts as it was before.</param>
    public OptimistLock Unlock(ShardTableId table, ShardChange change, bool execute) =>
        With(table, new LockTable(execute ? change.After[^1] : Tables[table].Schema))
            .Told(table, Say(ConflictStage.Unlocked, "") with { Ddls = execute ? change.Ddls : [] });

    private bool HasConflicts => Tables.Values.Any(table => table.Conflict is not null);

    private OptimistOperation Say(ConflictStage stage, string message) => new(Id.Target, stage, message);

    /// <summary>Judges one DDL.</summary>
    private Step Take(ShardTableId table, TableSchema before, TableSchema after, TableSchema? reached)
    {
        // Each DDL is judged anew: what the table wanted before does not count any more.
        OptimistLock old = With(table, new LockTable(before));
        if (Order(before, after) is not null)
        {
            OptimistLock next = With(table, new LockTable(after));
            if (SchemaLattice.Join(next.Accepted()).Schema is not null)
            {
                return new Step(next, StepEffect.Difference);
            }
        }

        // Who waits for this table to execute the DDL has not made the change, though it was accepted.
        bool isHere = reached is not null && Order(after, reached) is 0;
        string executor = isHere ? Operations.GetValueOrDefault(table)?.Executor ?? "" : "";
        ImmutableArray<ShardTableId> others = executor is ""
            ? [.. old.DoneElsewhere(table, before, after)
                .Where(other => Operations.GetValueOrDefault(other)?.Executor.Is(table.Name) is not true)]
            : [.. Operations.Keys.Where(other => other.Name.Is(executor))];
        OptimistLock torn = With(table, new LockTable(before, after));
        if (isHere || (!others.IsEmpty && !torn.HasLaggard(table)))
        {
            return Follow(table, before, after, others, executor is "" ? StepEffect.Difference : StepEffect.None);
        }

        if (!torn.IsSettled(torn.Conflicts()))
        {
            return new Step(torn, StepEffect.None, ConflictStage.Detected);
        }

        return torn.HaveAllArrived
            ? new Step(torn.Redirected(table), StepEffect.Own)
            : new Step(torn, StepEffect.None, ConflictStage.SkipAndWaitForRedirect);
    }

    /// <summary>Lets a table get past a DDL that others have been at. Such a DDL is executed once: a second RENAME
    /// could meet a new column of the old name.</summary>
    /// <param name="ifDone">What is left to do if one of them is past it.</param>
    private Step Follow(
        ShardTableId table, TableSchema before, TableSchema after, ImmutableArray<ShardTableId> others,
        StepEffect ifDone)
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
        return stages.Contains(ConflictStage.None) ? new Step(next, ifDone) { IsDoneElsewhere = true }
            : stages.Contains(ConflictStage.Resolved) ? new Step(next, StepEffect.None, ConflictStage.Resolved)
            : new Step(next, StepEffect.Own);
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
    private readonly record struct Step(OptimistLock Lock, StepEffect Effect, ConflictStage Stage = ConflictStage.None)
    {
        /// <summary>Whether others have executed the DDL, with all that stands before it in its list.</summary>
        public bool IsDoneElsewhere { get; init; }
    }

    /// <summary>What the target gets.</summary>
    private enum StepEffect
    {
        None,

        /// <summary>See <see cref="JoinDifference"/>.</summary>
        Difference,

        /// <summary>The table's own statements, which stand for those of all tables.</summary>
        Own,
    }
}
