using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Changes;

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
            return new SyncStep(state.Tables.GetValueOrDefault(unpark.Table) is { Park.Ddls.IsEmpty: true } table
                ? GoBack(state, [new(unpark.Table, table with { Park = null })])
                : state);
        }

        if (state.Wait is not { } wait || !wait.Position.Equals(answer.Position, StringComparison.Ordinal))
        {
            return new SyncStep(state);
        }

        return (answer, wait.Operation) switch
        {
            (DdlAnswer.Proceed, > 0) => new SyncStep(Settle(state with { Wait = null })),
            (DdlAnswer.Execute execute, 0) => Pass(state, wait, execute.Ddls, execute.Operation),
            (DdlAnswer.Skip skip, 0) => Pass(state, wait, [], skip.Operation),
            (DdlAnswer.Park park, 0) when config.ShardMode is ShardMode.Optimistic =>
                Leave(state, wait, park.Operation),
            _ => new SyncStep(state),
        };
    }

    /// <summary>The tables of a source that go to one target (pessimistic): they pass each DDL together.</summary>
    private static IEnumerable<KeyValuePair<TableName, SyncTable>> Group(SyncState state, TableName target) =>
        state.Tables.Where(table => table.Value.Target == target && !table.Value.IsDropped);

    private static TableSchema Apply(TableSchema schema, IEnumerable<WrittenDdl> statements, LogPosition at) =>
        LoggedDdl.At(at, () => Alteration.Of(statements, schema).After);

    private static DdlWait Ask(TableName name, SyncTable table, LogPosition at, ImmutableArray<string> ddls)
    {
        var after = ImmutableArray.CreateBuilder<string>(ddls.Length);
        TableSchema schema = table.Schema;
        foreach (string ddl in ddls)
        {
            schema = Apply(schema, [new WrittenDdl(ddl)], at);
            after.Add(schema.ToSql(table.Target.Table));
        }

        return new DdlWait($"{at}", table.Target, name)
        {
            Ddls = ddls,
            Before = table.Schema.ToSql(table.Target.Table),
            After = after.MoveToImmutable(),
        };
    }

    /// <summary>Pessimistic: a table has reached a DDL, and is left behind there until all have.</summary>
    private static SyncState Reach(
        SyncState state, TableName name, SyncTable table, LogEvent.Ddl ddl, ImmutableArray<string> ddls,
        DdlOrigin origin)
    {
        if (Group(state, table.Target).FirstOrDefault(t => t.Value.Park is { Ddls.IsEmpty: false }) is
            { Value.Park: { } first } other && !first.Ddls.SequenceEqual(ddls))
        {
            throw LoggedDdl.Refused(
                "AO-DDL-5008",
                $"{name} has reached \"{string.Join("; ", ddls)}\", but {other.Key}, which also goes to "
                + $"{table.Target}, has reached \"{string.Join("; ", first.Ddls)}\".",
                $"{ddl.End}");
        }

        string reason = $"has reached \"{string.Join("; ", ddls)}\"; the other tables of {table.Target} have not";
        var park = new SyncPark(reason)
        {
            Reached = ddl.End,
            Ddls = ddls,
            Origin = origin,
        };
        return state with { Tables = state.Tables.SetItem(name, table with { Applied = ddl.Begin, Park = park }) };
    }

    /// <summary>Pessimistic: asks when all tables of a target have reached its DDL. It looks at what is, so it may be
    /// called at any time.</summary>
    private SyncState Settle(SyncState state)
    {
        if (state.Wait is not null || config.ShardMode is not ShardMode.Pessimistic)
        {
            return state;
        }

        foreach (IGrouping<TableName, KeyValuePair<TableName, SyncTable>> group in
            state.Tables.Where(table => !table.Value.IsDropped).GroupBy(table => table.Value.Target))
        {
            if (group.All(table => table.Value.Park is not null))
            {
                (TableName name, SyncTable last) = group.MaxBy(table => table.Value.Park!.Reached);
                return state with { Wait = Ask(name, last, last.Park!.Reached, last.Park.Ddls) };
            }
        }

        return state;
    }

    /// <summary>The DDL is behind the tables: they go on after it.</summary>
    private SyncStep Pass(SyncState state, DdlWait wait, ImmutableArray<string> executed, long operation)
    {
        var at = LogPosition.Parse(wait.Position);
        bool isGroup = config.ShardMode is ShardMode.Pessimistic;

        // Each shard has its own order of columns. One that an earlier version has parked has only the normal form.
        DdlOrigin? OriginOf(SyncTable table) => isGroup ? table.Park!.Origin : state.Asked;
        ImmutableArray<WrittenDdl> normal = [.. wait.Ddls.Select(sql => new WrittenDdl(sql))];
        KeyValuePair<TableName, SyncTable>[] passed =
        [
            .. from table in isGroup ? Group(state, wait.Target) : [new(wait.Table, state.Tables[wait.Table])]
               select KeyValuePair.Create(table.Key, table.Value with
               {
                   Schema = Apply(table.Value.Schema, OriginOf(table.Value)?.Statements ?? normal, at),
                   Applied = isGroup ? table.Value.Park!.Reached : at,
                   Park = null,
               }),
        ];
        SyncState done = state with { Wait = wait with { Operation = operation } };
        return new SyncStep(isGroup ? GoBack(done, passed) : done with { Tables = done.Tables.SetItems(passed) })
        {
            Ddls =
            [
                .. wait.Ddls.Except(executed, StringComparer.Ordinal)
                    .Select(sql => new DdlChange(wait.Target, sql, at, state.LastEventAt, IsSkipped: true)),
                .. executed.Select(sql => new DdlChange(wait.Target, sql, at, state.LastEventAt)
                {
                    Origin = OriginOf(state.Tables[wait.Table]),
                }),
            ],
        };
    }

    /// <summary>Optimistic: the table stays before the DDL, and the others go on.</summary>
    private static SyncStep Leave(SyncState state, DdlWait wait, long operation)
    {
        SyncTable table = state.Tables[wait.Table];
        return new SyncStep(state with
        {
            Wait = wait with { Operation = operation },
            Tables = state.Tables.SetItem(wait.Table, table with
            {
                Applied = table.Applied > state.Cursor ? table.Applied : state.Cursor,
                Park = new SyncPark($"waits at \"{string.Join("; ", wait.Ddls)}\" until another shard of {wait.Target} "
                    + "has done the same"),
            }),
        });
    }

    /// <summary>Goes back to where the first of some tables was left behind (W7). All others remember how far they are.
    /// </summary>
    private static SyncState GoBack(SyncState state, KeyValuePair<TableName, SyncTable>[] freed)
    {
        LogPosition now = state.Cursor;
        var tables = state.Tables.ToBuilder();
        foreach ((TableName name, SyncTable table) in state.Tables)
        {
            if (table.Park is null && table.Applied < now)
            {
                tables[name] = table with { Applied = now };
            }
        }

        foreach ((TableName name, SyncTable table) in freed)
        {
            tables[name] = table;
        }

        LogPosition first = freed.Min(table => table.Value.Applied);
        return state with { Tables = tables.ToImmutable(), Cursor = first < now ? first : now };
    }
}
