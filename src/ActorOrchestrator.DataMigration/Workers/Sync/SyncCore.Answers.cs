using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.Workers.Changes;
using ActorOrchestrator.DataMigration.Workers.Merging;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <content>DDLs that others have a say in: when to ask, and what the answers do.</content>
internal sealed partial class SyncCore
{
    /// <summary>Carries an answer out. One that was carried out, or is about something else, changes nothing.</summary>
    public SyncStep Answer(SyncState state, DdlAnswer answer)
    {
        if (answer is DdlAnswer.Unpark unpark)
        {
            // Tables of a pessimistic round are freed by the answer to their DDL alone.
            if (state.Tables.GetValueOrDefault(unpark.Table) is not { Park.Ddls.IsEmpty: true } table)
            {
                return new SyncStep(state);
            }

            // A later DDL that waits is found again. Another shard may need this table to move before it can arrive.
            state = state.Wait is { Operation: 0 } ? state with { Wait = null } : state;
            return new SyncStep(Parks.GoBack(state, [new(unpark.Table, table with { Park = null })]));
        }

        if (state.Wait is not { } wait || !wait.Position.Equals(answer.Position, StringComparison.Ordinal))
        {
            return new SyncStep(state);
        }

        return (answer, wait.Operation) switch
        {
            (DdlAnswer.Proceed, > 0) => new SyncStep(Settle(state with { Wait = null })),
            (DdlAnswer.Execute execute, 0) => Pass(state, wait, execute.Ddls, execute.Operation, execute.HasRemains),
            (DdlAnswer.Skip skip, 0) => Pass(state, wait, [], skip.Operation),
            (DdlAnswer.Yield other, 0) =>
                new SyncStep(Settle(state with { Wait = null, Preferred = other.Target, YieldedAt = other.Revision })),
            (DdlAnswer.StepOut, 0) => StepOut(state, wait, Waiting(state, wait)),
            (DdlAnswer.Behind, 0) => CatchUp(state, wait),
            (DdlAnswer.Park park, 0) when config.ShardMode is ShardMode.Optimistic =>
                Leave(state, wait, park.Operation),
            _ => new SyncStep(state),
        };
    }

    /// <summary>The tables of a source that go to one target (pessimistic): they pass each DDL together.</summary>
    private static IEnumerable<KeyValuePair<TableName, SyncTable>> Group(SyncState state, TableName target) =>
        state.Tables.Where(
            table => table.Value is { IsDropped: false, IsOutside: false } && table.Value.Target == target);

    private static TableSchema Apply(TableSchema schema, IEnumerable<WrittenDdl> statements, LogPosition at) =>
        LoggedDdl.At(at, () => Alteration.Of(statements, schema).After);

    private DdlWait Ask(TableName name, SyncTable table, LogPosition at, ImmutableArray<string> ddls)
    {
        var after = ImmutableArray.CreateBuilder<string>(ddls.Length);
        TableSchema schema = Merges.Routed(name, table.Schema);
        string before = ShardForms.ForLocks(schema).ToSql(table.Target.Table);
        foreach (string ddl in ddls)
        {
            schema = Apply(schema, [new WrittenDdl(ddl)], at);
            after.Add(ShardForms.ForLocks(schema).ToSql(table.Target.Table));
        }

        return new DdlWait($"{at}", table.Target, name)
        {
            Ddls = ddls,
            Before = before,
            After = after.MoveToImmutable(),
            IsEmpty = !MergeRules.HasRowsInTarget(table),
        };
    }

    /// <summary>A shard behind a DDL.</summary>
    private SyncState Passed(
        SyncState state, TableName name, ImmutableArray<string> ddls, IEnumerable<WrittenDdl> statements,
        LogPosition at, bool isExecutor = false)
    {
        SyncTable table = state.Tables[name];
        Alteration change = LoggedDdl.At(at, () => Alteration.Of(statements, table.Schema));
        if (config is { ShardMode: ShardMode.Optimistic, HasMembership: true } && MergeRules.HasRowsInTarget(table))
        {
            table = table.With(Narrowing.After(table.Narrowings ?? [], name, table.Schema, change));
        }

        if (config.HasMembership && (isExecutor || MergeRules.HasRowsInTarget(table)))
        {
            table = table with
            {
                Conversions = ShardConversions.After(table.Conversions ?? [], table.Schema, change, isExecutor),
            };
        }

        table = table with
        {
            Schema = KeyTracking.Complete(state, name, change.After),
            Trail = new DdlTrail(table.Trail).After(Merges.ForLocks(name, table.Schema), ddls).Text,
        };
        return KeyTracking.RenameColumns(state with { Tables = state.Tables.SetItem(name, table) }, name, change.Parts);
    }

    /// <summary>Pessimistic: a table has reached a DDL, and is left behind there until all have.</summary>
    private SyncStep Reach(
        SyncState state, TableName name, SyncTable table, LogEvent.Ddl ddl, ImmutableArray<string> ddls,
        DdlOrigin origin)
    {
        string reason = $"has reached \"{string.Join("; ", ddls)}\"; the other tables of {table.Target} have not";
        var park = new SyncPark(reason)
        {
            Reached = ddl.End,
            Ddls = ddls,
            Origin = origin,
        };
        SyncState parked =
            state with { Tables = state.Tables.SetItem(name, table with { Applied = ddl.Begin, Park = park }) };
        SyncTable[] others = [.. Group(state, table.Target).Where(one => one.Key != name).Select(one => one.Value)];
        var waiter = new ShardVersion(Merges.ForLocks(name, table.Schema), new(table.Trail));
        if (others.Where(other => other.Park?.Ddls.SequenceEqual(ddls) is not true)
            .DistinctBy(other => (other.Trail, other.Schema))
            .Any(other => new ShardVersion(other.Schema, new(other.Trail)).HasPassed(waiter, ddls, config.ShardMode)))
        {
            return CatchUp(parked, Ask(name, table, ddl.End, ddls), [name]);
        }

        if (config.HasMembership && table.IsBlank
            && Array.Exists(others, other => !other.IsBlank && other.Park?.Ddls.SequenceEqual(ddls) is not true))
        {
            return StepOut(parked, Ask(name, table, ddl.End, ddls), [name]);
        }

        if (Group(state, table.Target).FirstOrDefault(t => t.Value.Park is { Ddls.IsEmpty: false }) is
            { Value.Park: { } first } other && !first.Ddls.SequenceEqual(ddls))
        {
            string conflict = $"{name} has reached \"{string.Join("; ", ddls)}\", but {other.Key}, which also goes "
                + $"to {table.Target}, has reached \"{string.Join("; ", first.Ddls)}\".";

            // Only the later statement can be skipped, and the earlier one may be the one that was rolled back.
            throw config.HasMembership
                ? new RunnerException(
                    "AO-DDL-5008",
                    $"{conflict} Position {ddl.End}. When the shards have the same definition again, run "
                    + $"{MergeRules.CopyCommand(config, table.Target)}. Or, if the statement of {name} is the wrong "
                    + "one: ao dm statement replace|skip <task> -s <source>.")
                {
                    Statement = $"{ddl.End}",
                }
                : LoggedDdl.Refused("AO-DDL-5008", conflict, $"{ddl.End}");
        }

        return new SyncStep(Settle(Parks.HoldWith(parked, name, origin, ddl.Begin)));
    }

    /// <summary>Pessimistic: asks when all tables of a target have reached its DDL. It looks at what is, so it may be
    /// called at any time.</summary>
    public SyncState Settle(SyncState state)
    {
        if (state.Wait is not null || config.ShardMode is not ShardMode.Pessimistic)
        {
            return state;
        }

        foreach (IGrouping<TableName, KeyValuePair<TableName, SyncTable>> group in state.Tables
            .Where(table => table.Value is { IsDropped: false, IsOutside: false }).GroupBy(table => table.Value.Target))
        {
            if (group.Key == (state.Preferred ?? group.Key)
                && group.All(table => table.Value.Park is { IsHeld: false }))
            {
                (TableName name, SyncTable last) = group.MaxBy(table => table.Value.Park!.Reached);
                return state with { Wait = Ask(name, last, last.Park!.Reached, last.Park.Ddls), Preferred = null };
            }
        }

        return state;
    }

    private TableName[] Waiting(SyncState state, DdlWait wait) => config.ShardMode is ShardMode.Pessimistic
        ? [.. Group(state, wait.Target).Select(table => table.Key)]
        : [wait.Table];

    private SyncStep Pass(
        SyncState state, DdlWait wait, ImmutableArray<string> executed, long operation, bool hasRemains = false)
    {
        bool isAlone = config.ShardMode is ShardMode.Optimistic && !wait.IsEmpty;
        SyncStep step = Pass(state, wait, Waiting(state, wait), executed, isAlone, hasRemains);
        return step with { State = step.State with { Wait = wait with { Operation = operation } } };
    }

    /// <summary>The tables pass the DDL as they leave, or the leader could admit them again before they have.</summary>
    private SyncStep StepOut(SyncState state, DdlWait wait, TableName[] names)
    {
        if (Array.Exists(names, name => MergeRules.HasRowsInTarget(state.Tables[name])))
        {
            return new SyncStep(state);
        }

        state = names.Aggregate(state, Merges.StepOut);
        state = Pass(state, wait, names, executed: [], isAlone: false).State with { Wait = null };
        return new SyncStep(Settle(Parks.Free(state, table => table.Target == wait.Target)));
    }

    private SyncStep CatchUp(SyncState state, DdlWait wait) => CatchUp(state, wait, Waiting(state, wait));

    /// <summary>Other shards have passed the DDL without these tables, so no lock can have them all.</summary>
    /// <exception cref="RunnerException">AO-DDL-5154: only a new copy gives their rows the right values.</exception>
    private SyncStep CatchUp(SyncState state, DdlWait wait, TableName[] names)
    {
        TableName[] filled = [.. names.Where(name => MergeRules.HasRowsInTarget(state.Tables[name]))];
        ImmutableArray<string>? own = config.ShardMode is ShardMode.Pessimistic
            ? ShardDdls.Repeatable(wait.Ddls, TableSchema.Parse(wait.Before))
            : null;

        // No other shard may be left to add an index.
        if (config.HasMembership && filled is [] && (own is null || !ShardDdls.ChangeOnlyIndexes(wait.Ddls)))
        {
            return StepOut(state, wait, names);
        }

        if (own is null && filled is [var first, ..])
        {
            string copy = config.HasMembership
                ? $" For the source's values, copy the table again from all shards: "
                    + $"{MergeRules.CopyCommand(config, wait.Target)}."
                : "";
            throw new RunnerException(
                DdlStep.UnloggedValuesCode,
                $"{first} has reached \"{string.Join("; ", wait.Ddls)}\" at {wait.Position}, which other shards of "
                + $"{wait.Target} have passed without it. The target cannot apply it to the rows of one shard."
                + $"{copy} {DdlStep.HowToKeepValues}")
            {
                Statement = wait.Position,
            };
        }

        SyncStep step = Pass(state, wait, names, own ?? [], isAlone: filled is not []);
        SyncState passed = Parks.Free(step.State with { Wait = null }, table => table.Target == wait.Target);
        return step with { State = Settle(passed) };
    }

    /// <summary>The DDL is behind the tables: they continue after it.</summary>
    private SyncStep Pass(
        SyncState state, DdlWait wait, TableName[] names, ImmutableArray<string> executed, bool isAlone,
        bool hasRemains = false)
    {
        var at = LogPosition.Parse(wait.Position);
        bool isGroup = config.ShardMode is ShardMode.Pessimistic;

        // Each shard has its own order of columns. One that an earlier version has parked has only the normal form.
        DdlOrigin? OriginOf(TableName name) => isGroup ? state.Tables[name].Park!.Origin : state.Asked;
        ImmutableArray<WrittenDdl> normal = [.. wait.Ddls.Select(sql => new WrittenDdl(sql))];
        SyncState done = names.Aggregate(state, (before, name) => Passed(
            before, name, wait.Ddls, OriginOf(name)?.Statements ?? normal, at,
            isExecutor: name == wait.Table && !executed.IsEmpty));
        KeyValuePair<TableName, SyncTable>[] passed =
        [
            .. from name in names
               let table = done.Tables[name]
               select KeyValuePair.Create(
                   name, table with { Applied = isGroup ? table.Park!.Reached : at, Park = null }),
        ];
        bool meetsRemains = hasRemains && (isGroup || isAlone);
        TableSchema former = state.Tables[wait.Table].Schema;
        IEnumerable<IndexSchema> dropped = executed.Select(ShardDdls.Read).OfType<DropIndex>()
            .Select(drop => former.Index(drop.Index)).OfType<IndexSchema>();
        var loss = new KeyLoss([.. dropped.Where(UniqueKeys.IsSecondary)], done.Tables[wait.Table].Schema);
        DdlOrigin? origin = OriginOf(wait.Table) is { } written
            ? WithKeys(written with { IsAlone = isAlone, MeetsRemains = meetsRemains, Loss = loss }, wait.Table, former)
            : null;
        return new SyncStep(isGroup ? Parks.GoBack(done, passed) : done with { Tables = done.Tables.SetItems(passed) })
        {
            Ddls =
            [
                .. wait.Ddls.Except(executed, StringComparer.Ordinal)
                    .Select(sql => new DdlChange(wait.Target, sql, at, state.LastEventAt, IsSkipped: true)),
                .. executed.Select(sql => new DdlChange(wait.Target, sql, at, state.LastEventAt) { Origin = origin }),
            ],
        };
    }

    /// <summary>Tells the target which of its foreign keys are the shard's, and that they need their indexes.</summary>
    private DdlOrigin WithKeys(DdlOrigin origin, TableName name, TableSchema before)
    {
        TableSchema routed = Merges.Routed(name, before);
        return routed.ForeignKeys.IsEmpty
            ? origin
            : origin with { Mirror = new(routed, Alteration.Of(origin.Statements, before).AllParts) };
    }

    /// <summary>Optimistic: the table stays before the DDL, and the others go on.</summary>
    private SyncStep Leave(SyncState state, DdlWait wait, long operation)
    {
        SyncTable table = state.Tables[wait.Table];
        SyncState parked = state with
        {
            Wait = wait with { Operation = operation },
            Tables = state.Tables.SetItem(wait.Table, table with
            {
                Applied = table.Applied > state.Cursor ? table.Applied : state.Cursor,
                Park = new SyncPark($"waits at \"{string.Join("; ", wait.Ddls)}\" until the other shards of "
                    + $"{wait.Target} have done the same"),
            }),
        };
        return new SyncStep(Parks.HoldWith(parked, wait.Table, state.Asked, state.Cursor));
    }
}
