using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Changes;
using ActorOrchestrator.DataMigration.Workers.Merging;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <content>What DDLs do. Without sharding they are executed; with it others have a say.</content>
internal sealed partial class SyncCore
{
    private bool IsSharded => config.ShardMode is not ShardMode.None;

    /// <summary>Whether each table has one like it on a server: with its name, its options and its partitions.
    /// </summary>
    private bool IsMirrored => !IsSharded && Flavors.IsServer(config.To.Kind);

    private DdlSieve Sieve => field ??= new DdlSieve(new OnlineTables(config.Settings), _filter, Route, IsMirrored);

    /// <summary>The first step, with the databases of a server. Those that get tables are created.</summary>
    /// <param name="first">See <see cref="Begin"/>.</param>
    /// <param name="databases">Their CREATE DATABASE statements.</param>
    public SyncStep WithDatabases(SyncStep first, IEnumerable<string> databases)
    {
        SyncState state = first.State;
        HashSet<string> used = new(state.Tables.Values.Select(table => table.Target.Schema), StringComparer.Ordinal);
        List<DdlChange> creations = [];
        foreach (LoggedDdl ddl in databases.Select(sql => new LoggedDdl(new WrittenDdl(sql), first.State.Cursor)))
        {
            SchemaStatement create = ddl.Parts().OfType<SchemaStatement>().Single();
            state = state with { Memory = state.Memory.With(create) };
            if (Route(create.Table) is { } target && used.Remove(target.Schema))
            {
                creations.Add(new(target, create.ToSql(target), state.Cursor) { Origin = new([ddl.Written]) });
            }
        }

        return new SyncStep(state) { Ddls = [.. creations, .. first.Ddls] };
    }

    private static ImmutableArray<DdlChange> Changes(
        IEnumerable<DdlStatement> statements, TableName target, LogEvent ddl, bool isSkipped = false,
        DdlOrigin? origin = null) =>
    [
        .. statements.Select(each =>
            new DdlChange(target, each.ToSql(target), ddl.End, ddl.Time, isSkipped) { Origin = origin }),
    ];

    /// <summary>Downstream a table is created, or made to hold the rows of this one, too.</summary>
    private DdlChange Creation(
        TableName name, SyncTable table, LogPosition at, long time, bool isLogged, DdlSession? session = null)
    {
        TableSchema routed = table.Schema.WithForeignKeys(Keys.Kept(name, table.Schema.ForeignKeys));
        return new(table.Target, new CreateTable(table.Target, table.Schema).ToSql(table.Target), at, time)
        {
            Origin = new([new WrittenDdl(TableText.Create($"{table.Target}", routed), Session: session)])
            {
                IsUnlogged = !isLogged,
                Shards = ShardsOf(name),
            },
        };
    }

    public ImmutableArray<string> ShardsOf(TableName name) =>
        [.. ShardColumns.Of(config, name).Select(column => column.Name)];

    /// <summary>Whether a statement cannot be followed, and need not be: a later snapshot brings all that it has done.
    /// </summary>
    private bool IsOvertaken(SyncState state, LogEvent.Ddl next)
    {
        if (state.Unit is not SyncUnit.CatchUp || replaced.At(next.End) is not null)
        {
            return false;
        }

        LoggedDdl ddl = state.Memory.Place(new WrittenDdl(next.Sql, next.Schema, next.Session), next.End);
        return ddl.Head.Tables.Select(name => (TableName)name).Where(Moves).ToArray() is [_, ..] named
            && named.All(name => (state.Tables.GetValueOrDefault(name), ddl.Head.Kind) switch
            {
                (null, not (DdlKind.CreateTable or DdlKind.DropTable)) => state.Awaited.Contains(name),
                ({ Pending.IsBegun: false }, null) => ddl.IsUnreadable,
                ({ Pending.IsBegun: false }, DdlKind.AlterTable) when IsSharded => ddl.ChangesUnloggedRows,
                ({ Pending: { IsBegun: false, IsOrdered: true } }, DdlKind.AlterTable) => ddl.IsUnreadable,
                _ => false,
            });
    }

    private SyncStep OnDdl(SyncState state, SyncState after, LogEvent.Ddl ddl)
    {
        string position = $"{ddl.End}";
        Sifted sifted = Sieve.Sift(after, ddl, replaced.At(ddl.End));
        if (replaced.At(ddl.End) is "" && !SkipRules.Allow(config, state, sifted))
        {
            sifted = Sieve.Sift(after, ddl, replacement: null);
        }

        if (config.HasMembership && Parks.TryHoldBefore(sifted.State, ddl, sifted.Parts) is { } held)
        {
            return new SyncStep(held);
        }

        if (sifted.Online is var (real, written))
        {
            return Alter(state, sifted.State, ddl, real, new DdlOrigin(written, IsSpread: true));
        }

        // What a source has created was not there: its name may differ from another one by its capitals alone.
        bool isNew = sifted.Parts is [CreateTable { IfMissing: false } or CreateTableLike { IfMissing: false }];
        IGrouping<TableName, DdlStatement>[] tables =
        [
            .. sifted.Parts.Where(part => part is not RenameTable)
                .GroupBy(part => isNew ? (TableName)part.Table : Known(state, part, position)),
        ];
        if (IsSharded && tables.Length > 1 && !sifted.Ddl.IsFromServer)
        {
            throw sifted.Ddl.Refused(
                "AO-DDL-5011", $"\"{sifted.Ddl.Written.Sql}\" affects several tables, which sharding does not allow.");
        }

        ImmutableArray<(TableName From, TableName To)> moves = Renames(sifted);
        var step = new SyncStep(sifted.State);
        void Take(SyncStep next) => step = next with { Ddls = [.. step.Ddls, .. next.Ddls] };
        foreach (IGrouping<TableName, DdlStatement> table in tables.Where(t => !Tracking.IsPast(after, t.Key, ddl.End)))
        {
            // The parts of an ALTER TABLE are taken as one.
            foreach (DdlStatement part in table.DistinctBy(part => part.Kind))
            {
                Take(OnPart(state, step.State, ddl, table.Key, part, new DdlOrigin([sifted.Ddl.Written], IsSharded)));
            }
        }

        Take(IsSharded
            ? new SyncStep(new ShardRenaming(config, Merges, Parks, Route).Rename(step.State, ddl.End, moves))
            : new Renaming(Route).Rename(step.State, ddl, moves));
        return ReferenceEquals(step.State.Tables, after.Tables) ? step : step with { State = Settle(step.State) };
    }

    /// <summary>The tables that get other names.</summary>
    /// <exception cref="RunnerException">The target cannot follow.</exception>
    private ImmutableArray<(TableName From, TableName To)> Renames(Sifted sifted)
    {
        (SyncState state, LoggedDdl ddl, ImmutableArray<DdlStatement> parts) = sifted;
        var renaming = new Renaming(Route);
        ImmutableArray<(TableName From, TableName To)> moves = ddl.IsFromServer || IsMirrored
            ? renaming.Moves(state, parts.OfType<RenameTable>())
            : [.. parts.OfType<RenameTable>().Select(rename => ((TableName)rename.Table, (TableName)rename.To))];
        moves = moves.RemoveAll(move => Tracking.IsPast(state, move.From, ddl.Position) && !Waits(move.From));
        string? reason = moves.Select(WhyNot).FirstOrDefault(why => why is not null);
        return reason is null ? moves
            : sifted.Unheeded is not { } cutOver ? throw ddl.Refused(IsSharded ? "AO-DDL-5011" : "AO-WRK-4217", reason)
            : throw new RunnerException(
                "AO-DDL-5150",
                $"gh-ost or pt-online-schema-change replaces {cutOver.Real} at {ddl.Position}. Set online-ddl: true in "
                + "the task's file, and run ao task pause <task>, ao task update FILE and ao task resume <task>.")
            {
                Statement = $"{ddl.Position}",
            };

        // Rows under its new name would pass the DDL that it waits at.
        bool Waits(TableName table) => Flavors.IsServer(config.To.Kind)
            && state.Tables.GetValueOrDefault(table) is { Park: not null } parked && ddl.Position > parked.Applied;

        string? WhyNot((TableName From, TableName To) move) => move switch
        {
            _ when config.HasMembership && sifted.Unheeded is null => state.Tables.ContainsKey(move.From)
                ? null
                : $"{move.From} becomes {move.To}, but its rows were never migrated.",
            _ when !ShardColumns.Of(config, move.From).SequenceEqual(ShardColumns.Of(config, move.To)) =>
                $"{move.From} becomes {move.To}, but its rows in the target have the old name in a column.",
            _ when IsMirrored => renaming.WhyNot(state, move.From, move.To),
            _ when Waits(move.From) => $"{move.From} is renamed while it waits for a DDL of other shards.",
            _ when Flavors.IsServer(config.To.Kind) && state.Tables.TryGetValue(move.From, out SyncTable? shard)
                && Route(move.To) == shard.Target => null,
            _ => $"A table that is being migrated cannot be renamed: {move.From}.",
        };
    }

    private SyncStep OnPart(
        SyncState state, SyncState after, LogEvent.Ddl ddl, TableName name, DdlStatement part, DdlOrigin origin)
    {
        TableName target = Route(name)!.Value;
        switch (part.Kind)
        {
            case DdlKind.CreateTable:
                return Create(after, ddl, name, part);
            case DdlKind.AlterTable:
                return Alter(state, after, ddl, name, origin);
            case DdlKind.DropTable when after.Tables.GetValueOrDefault(name) is not { IsDropped: false }:
                return new SyncStep(after with { Uncopied = after.Uncopied.Remove(name) });
            case DdlKind.DropTable or DdlKind.DropSchema:
                after = Tracking.Drop(Removed(after, name, "dropped", isGone: true, ddl.End), name, ddl.End);
                return new SyncStep(after) { Ddls = Changes([part], target, ddl, IsSharded) };
            case DdlKind.TruncateTable:
                after = Removed(after, name, "truncated", isGone: false, ddl.End);
                return new SyncStep(after) { Ddls = Changes([part], target, ddl, IsSharded) };
            default:
                // A table that is further than the statement has seen it before, and with it it was executed.
                bool isReadAgain = state.Tables.Values.Any(table => table.Park is null && table.Applied >= ddl.End);
                return new SyncStep(after) { Ddls = isReadAgain ? [] : Changes([part], target, ddl, origin: origin) };
        }
    }

    /// <summary>A statement that deletes the rows of shards is never executed, because the target has others too.
    /// </summary>
    /// <param name="name">A table, or a whole database.</param>
    private SyncState Removed(SyncState state, TableName name, string what, bool isGone, LogPosition at)
    {
        IEnumerable<TableName> shards =
            from table in state.Tables
            where IsSharded && (table.Key == name || table.Key with { Table = "" } == name)
                && !table.Value.IsDropped && Tracking.IsNext(table.Value, at)
            select table.Key;
        return shards.Aggregate(state, (before, shard) => Merges.Remove(before, shard, what, isGone, at));
    }

    private SyncStep Alter(SyncState state, SyncState after, LogEvent.Ddl ddl, TableName name, DdlOrigin origin)
    {
        SyncTable table = after.Tables.GetValueOrDefault(name) is { IsDropped: false } known
            ? known
            : throw Unknown(name, ddl.End);
        Alteration change = LoggedDdl.At(ddl.End, () => Alteration.Of(origin.Statements, table.Schema, IsMirrored));
        origin = origin with { Statements = change.Statements, Shards = ShardsOf(name) };
        if (!Flavors.IsServer(config.To.Kind) && replaced.At(ddl.End) is null)
        {
            ZoneConversion.RefuseOutsideUtc(origin, change.Parts, table.Schema, $"{ddl.End}");
        }

        TableSchema altered = KeyTracking.Complete(after, name, change.InUtc());
        ImmutableArray<DdlStatement> parts = Passing(name, table.Schema, ddl, origin,
        [
            .. change.Parts.Where(part => part is not ForeignKeyChange),
            .. KeyChanges?.ForeignKeyChanges(name, table.Schema, altered, change.Parts) ?? [],
        ]);
        if (config.HasMembership && parts is [ChangePartitions { RemovesRows: true }]
            && (config.Settings.FollowShards is true || !MergeRules.HasRowsInTarget(table)))
        {
            return new SyncStep(Settle(Merges.RemovePart(after, name, ddl.End)));
        }

        parts = IsMirrored ? parts : LoggedDdl.At<ImmutableArray<DdlStatement>>(
            ddl.End, () => [.. DdlStatement.WithoutDetails(parts), .. parts.OfType<ForeignKeyChange>()]);
        if (IsMirrored && ddl.Session is not null)
        {
            TableSchema routed = table.Schema.WithForeignKeys(Keys.Kept(name, table.Schema.ForeignKeys));
            origin = origin with { Mirror = new MirroredChange(routed, change.AllParts) };
        }

        ImmutableArray<string> texts = [.. parts.Select(part => part.ToSql(table.Target))];
        return (parts.IsEmpty ? ShardMode.None : config.ShardMode) switch
        {
            not ShardMode.None when table.IsOutside => Alone(),
            ShardMode.Pessimistic => Reach(after, name, table, ddl, texts, origin),

            // The event stays ahead of the cursor: what is answered decides whether the table passes it.
            ShardMode.Optimistic => new(state with { Wait = Ask(name, table, ddl.End, texts), Asked = origin }),
            _ => new SyncStep(KeyTracking.RenameColumns(
                after with { Tables = after.Tables.SetItem(name, table with { Schema = altered }) },
                name,
                change.Parts))
            {
                Ddls = Changes(parts, table.Target, ddl, origin: origin),
            },
        };

        SyncStep Alone()
        {
            SyncState passed = Passed(after, name, texts, origin.Statements, ddl.End);
            return new SyncStep(MergeRules.Announce(passed, name, passed.Tables[name]));
        }
    }

    /// <summary>The parts of an ALTER TABLE that filters let through.</summary>
    /// <exception cref="RunnerException">AO-DDL-5155.</exception>
    private ImmutableArray<DdlStatement> Passing(
        TableName name, TableSchema before, LogEvent.Ddl ddl, DdlOrigin origin, ImmutableArray<DdlStatement> parts)
    {
        string sql = origin.Statements[^1].Sql;
        parts = parts.RemoveAll(part => !_filter.PassesPart(name, PartKinds.Of(part, before), sql));
        if (_filter.CanForbid && replaced.At(ddl.End) is null)
        {
            EventKinds kinds = parts.Concat(origin.Statements.SelectMany(one => one.Read().OfType<MoveColumn>()))
                .Aggregate(EventKinds.AlterTable, (all, part) => all | PartKinds.Of(part, before));
            if (_filter.Forbids(name, kinds, sql))
            {
                throw DdlSieve.Forbidden(sql, ddl.End);
            }
        }

        return parts;
    }

    private SyncStep Create(SyncState after, LogEvent.Ddl ddl, TableName name, DdlStatement statement)
    {
        CreateTable create = statement switch
        {
            CreateTable plain => plain,
            CreateTableLike like when after.Tables.TryGetValue(
                KnownTables.Find(after.Tables, like.Like), out SyncTable? model) =>
                like.With(model.Schema),
            CreateTableLike like when ddl.Session is not null && Route(like.Like) is null => throw LoggedDdl.Refused(
                "AO-WRK-4215",
                $"{name} is created like {like.Like}, which is not migrated: the statement needs the columns.",
                $"{ddl.End}"),
            CreateTableLike like => throw Unknown(like.Like, ddl.End),
            _ => throw new InvalidOperationException($"{statement.GetType()} creates no table."),
        };

        // A server has not had the table, whatever was tracked: the task may have begun with its later form.
        if (after.Tables.GetValueOrDefault(name) is { IsDropped: false } table
            && (create.IfMissing || ddl.Session is null))
        {
            _ = LoggedDdl.At(ddl.End, () => create.Apply(table.Schema));
            return new SyncStep(after);
        }

        TableName target = Route(name)!.Value;
        if (!config.HasMembership && Group(after, target).Any(member => member.Value.Park is { Ddls.IsEmpty: false }))
        {
            throw LoggedDdl.Refused(
                "AO-DDL-5009",
                $"{name} is created while other tables of {target} wait for a DDL: it is unclear whether the table "
                + "already includes that DDL.",
                $"{ddl.End}");
        }

        // A new table has no earlier rows.
        after = create.IfMissing ? after : after with { Uncopied = after.Uncopied.Remove(name) };
        TableSchema schema = IsMirrored && ddl.Session is { } session
            ? LoggedDdl.At(ddl.End, () => KeyResolver.Resolve(create, session))
            : create.Schema;
        return Add(after, name, target, schema, ddl, isBlank: IsSharded && !create.IfMissing);
    }

    // The statement is null for a table that the source has described.
    private SyncStep Add(
        SyncState state, TableName name, TableName target, TableSchema schema, LogEvent.Ddl? ddl, bool isBlank = false)
    {
        var table = new SyncTable(target, KeyTracking.Complete(state, name, Mergeable(schema)))
        {
            IsComplete = true,
            IsBlank = isBlank,
        };
        if (config.HasMembership && ddl is not null)
        {
            return new SyncStep(MergeRules.AnnounceNew(state, name, table with { IsBlank = true }));
        }

        // The text is printed again, in the default mode and with all that was implied.
        DdlSession? session = ddl?.Session is { } own ? own with { SqlMode = 0, ImplicitTimestamps = false } : null;
        return new(state with { Tables = state.Tables.SetItem(name, table) })
        {
            Ddls =
            [
                Creation(
                    name, table, ddl?.End ?? state.Cursor, ddl?.Time ?? state.LastEventAt, ddl is not null, session),
            ],
        };
    }

    /// <summary>The partitions of one shard may have no place for the rows of another.</summary>
    private TableSchema Mergeable(TableSchema schema) => IsSharded && schema.Details.Partitions is not null
        ? schema.With(schema.Details with { Partitions = null })
        : schema;
}
