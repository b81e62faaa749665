using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Schemas.Ddl;
using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <content>What DDLs do. Without sharding they are executed; with it others have a say.</content>
internal sealed partial class SyncCore
{
    private bool IsSharded => config.ShardMode is not ShardMode.None;

    private static ImmutableArray<DdlStatement> Parse(string sql, string schema, string position)
    {
        try
        {
            return DdlStatement.Parse(sql, schema);
        }
        catch (DdlException wrong)
        {
            throw Refused(wrong.Code, wrong.Reason, position, wrong);
        }
    }

    private static TableSchema Apply(TableSchema schema, IEnumerable<DdlStatement> statements, string position)
    {
        try
        {
            return statements.Aggregate(schema, (before, statement) => statement.Apply(before)!);
        }
        catch (DdlException wrong)
        {
            throw Refused(wrong.Code, wrong.Reason, position, wrong);
        }
    }

    private static RunnerException Refused(string code, string reason, string position, Exception? cause = null) => new(
        code,
        $"{reason} Position {position}. Replace or skip the statement: "
        + "ao dm statement replace|skip <task> -s <source>.",
        cause: cause)
    {
        Statement = position,
    };

    private static ImmutableArray<DdlChange> Changes(
        IEnumerable<DdlStatement> statements, TableName target, LogEvent ddl, bool isSkipped = false) =>
        [.. statements.Select(each => new DdlChange(target, each.ToSql(target), ddl.End, ddl.Time, isSkipped))];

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

    private SyncStep OnDdl(SyncState state, SyncState after, LogEvent.Ddl ddl)
    {
        string position = $"{ddl.End}";
        string sql = replaced.GetValueOrDefault(position) ?? ddl.Sql;
        if (sql is "" || _filter.IsLeftOutUnread(ddl.Schema, sql)
            || !IsMoved(StatementHead.Read(sql, ddl.Schema), sql))
        {
            return new SyncStep(after);
        }

        ImmutableArray<DdlStatement> statements = Parse(sql, ddl.Schema, position);

        // What a source has created was not there: its name may differ from another one by its capitals alone.
        bool isNew = statements is [CreateTable { IfMissing: false } or CreateTableLike { IfMissing: false }];
        var step = new SyncStep(after);
        IGrouping<TableName, DdlStatement>[] tables =
        [
            .. statements
                .Where(statement => _filter.Passes(statement.Table, KindOf(statement.Kind), sql)
                    && Route(statement.Table) is not null)
                .GroupBy(statement => isNew ? (TableName)statement.Table : Known(state, statement, position)),
        ];
        if (IsSharded && tables.Length > 1)
        {
            throw Refused(
                "AO-DDL-5011", $"\"{sql}\" affects several tables, which sharding does not allow.", position);
        }

        foreach (IGrouping<TableName, DdlStatement> table in tables)
        {
            SyncStep next = table.Key.Table is ""
                ? OnSchema(step.State, ddl, table.Single())
                : OnTable(state, step.State, ddl, table.Key, [.. table]);
            step = next with { Ddls = [.. step.Ddls, .. next.Ddls] };
        }

        return step;
    }

    private SyncStep OnSchema(SyncState after, LogEvent.Ddl ddl, DdlStatement statement)
    {
        TableName target = Route(statement.Table)!.Value;
        if (statement.Kind is DdlKind.DropSchema)
        {
            TableName[] gone =
            [
                .. from table in after.Tables
                   where table.Key.Schema.Is(statement.Table.Schema) && IsNext(table.Value, ddl)
                   select table.Key,
            ];
            SyncState dropped = gone.Aggregate(after, (state, table) => Drop(state, table, ddl.End));
            return new SyncStep(Settle(dropped)) { Ddls = Changes([statement], target, ddl, IsSharded) };
        }

        // A table that is further than the statement has seen it before, and with it the statement was executed.
        bool isReadAgain = after.Tables.Values.Any(table => table.Park is null && table.Applied >= ddl.End);
        return new SyncStep(after) { Ddls = isReadAgain ? [] : Changes([statement], target, ddl) };
    }

    private SyncStep OnTable(
        SyncState state, SyncState after, LogEvent.Ddl ddl, TableName name, ImmutableArray<DdlStatement> statements)
    {
        TableName target = Route(name)!.Value;
        SyncTable? table = after.Tables.GetValueOrDefault(name);
        if (table is not null && !IsNext(table, ddl))
        {
            return new SyncStep(after);
        }

        table = table is { IsDropped: true } ? null : table;
        if (statements.Any(statement => statement.Kind is DdlKind.RenameTable))
        {
            throw Refused(
                IsSharded ? "AO-DDL-5011" : "AO-WRK-4217",
                $"A table that is being migrated cannot be renamed: {name}.",
                $"{ddl.End}");
        }

        switch (statements[0].Kind)
        {
            case DdlKind.CreateTable:
                return Create(after, ddl, name, statements[0], table);
            case DdlKind.DropTable when statements is [var drop, var create]:
                SyncStep dropped = OnTable(state, after, ddl, name, [drop]);
                SyncStep created = Create(dropped.State, ddl, name, create, null);
                return created with { Ddls = [.. dropped.Ddls, .. created.Ddls] };
            case DdlKind.DropTable when table is not null:
                return new SyncStep(Settle(Drop(after, name, ddl.End)))
                {
                    Ddls = Changes(statements, target, ddl, IsSharded),
                };
            case DdlKind.DropTable:
                return new SyncStep(after);
            case DdlKind.TruncateTable:
                return new SyncStep(after) { Ddls = Changes(statements, target, ddl, IsSharded) };
            default:
                return Alter(state, after, ddl, name, statements, table ?? throw Unknown(name, ddl.End));
        }
    }

    private SyncStep Alter(
        SyncState state, SyncState after, LogEvent.Ddl ddl, TableName name, ImmutableArray<DdlStatement> statements,
        SyncTable table)
    {
        TableSchema schema = Apply(table.Schema, statements, $"{ddl.End}");
        ImmutableArray<string> texts = [.. statements.Select(statement => statement.ToSql(table.Target))];
        return config.ShardMode switch
        {
            ShardMode.Pessimistic => new SyncStep(Settle(Reach(after, name, table, ddl, texts))),
            ShardMode.Optimistic => new SyncStep(state with
            {
                // The event stays ahead of the cursor: what is answered decides whether the table passes it.
                Wait = Ask(name, table, ddl.End, texts),
            }),
            _ => new SyncStep(after with { Tables = after.Tables.SetItem(name, table with { Schema = schema }) })
            {
                Ddls = Changes(statements, table.Target, ddl),
            },
        };
    }

    private SyncStep Create(SyncState after, LogEvent.Ddl ddl, TableName name, DdlStatement statement, SyncTable? table)
    {
        CreateTable create = statement switch
        {
            CreateTable plain => plain,
            CreateTableLike like when after.Tables.TryGetValue(
                KnownTables.Find(after.Tables, like.Like), out SyncTable? model) =>
                like.With(model.Schema),
            CreateTableLike like => throw Unknown(like.Like, ddl.End),
            _ => throw new InvalidOperationException($"{statement.GetType()} creates no table."),
        };
        if (table is not null)
        {
            _ = Apply(table.Schema, [create], $"{ddl.End}");
            return new SyncStep(after);
        }

        TableName target = Route(name)!.Value;
        if (Group(after, target).Any(member => member.Value.Park is { Ddls.IsEmpty: false }))
        {
            throw Refused(
                "AO-DDL-5009",
                $"{name} is created while other tables of {target} wait for a DDL: it is unclear whether the table "
                + "already includes that DDL.",
                $"{ddl.End}");
        }

        return Add(after, name, target, create.Schema, ddl.End, ddl.Time);
    }

    private static bool IsNext(SyncTable table, LogEvent next) => table.Park is null && next.End > table.Applied;

    /// <summary>A new table. Downstream it is created, or made to hold the rows of this one, too.</summary>
    private static SyncStep Add(
        SyncState state, TableName name, TableName target, TableSchema schema, LogPosition at, long time) =>
        new(state with { Tables = state.Tables.SetItem(name, new SyncTable(target, schema) { IsComplete = true }) })
        {
            Ddls = [new DdlChange(target, new CreateTable(target, schema).ToSql(target), at, time)],
        };

    private static SyncState Drop(SyncState state, TableName name, LogPosition at)
    {
        SyncTable gone = state.Tables[name] with { IsDropped = true, Applied = at };
        var tables = state.Tables.SetItem(name, gone);

        // Only a table that is left behind can make the log be read again.
        bool mayGoBack = tables.Values.Any(table => table.Park is not null || table.Applied > at);
        return state with
        {
            Tables = mayGoBack ? tables : tables.RemoveRange(tables.Where(t => t.Value.IsDropped).Select(t => t.Key)),
        };
    }
}
