using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <content>Where a life of a subtask begins, and where it goes on.</content>
internal sealed partial class SyncCore
{
    /// <summary>The first state, with the tables that the source has. They are created downstream.</summary>
    /// <param name="unit">The first phase.</param>
    /// <param name="place">Where it begins.</param>
    /// <param name="tables">All tables there, also those that are not moved.</param>
    public SyncStep Begin(SyncUnit unit, LogPosition place, IEnumerable<KeyValuePair<TableName, TableSchema>> tables)
    {
        // Without a copy, the target has the earlier rows of all shards already.
        bool asks = config.HasMembership && unit is SyncUnit.Dump;
        var nothing = new SyncState(unit, place) { Life = config.Life, IsAsking = asks };
        SyncState state = Force(nothing with
        {
            Tables = tables.Where(table => Route(table.Key) is not null).ToImmutableSortedDictionary(
                table => table.Key,
                table => new SyncTable(Route(table.Key)!.Value, Mergeable(table.Value))
                {
                    IsOutside = asks,
                    IsComplete = unit is SyncUnit.Sync
                        ? place == LogPosition.Start || place.Transaction > 0
                        : config.Settings.Where is null || !Flavors.IsServer(config.Flavor),
                }),
        });
        return new SyncStep(state) { Ddls = Creations(nothing, state) };
    }

    /// <summary>CREATE TABLE for all tables of a state.</summary>
    public ImmutableArray<DdlChange> CreationsOf(SyncState state) =>
        Creations(state with { Tables = state.Tables.Clear() }, state);

    /// <summary>The same for one table. One that exists gets the columns that it lacks.</summary>
    public DdlChange CreationOf(SyncState state, TableName name) => Creation(
        name, DeferredIndexes.Without(state, state.Tables[name]), state.Cursor, state.LastEventAt, isLogged: false);

    /// <summary>Reads what a source says of a table.</summary>
    /// <param name="file">Its name, which begins with the schema.</param>
    /// <param name="sql">Its text.</param>
    /// <exception cref="RunnerException">It is something else.</exception>
    public static CreateTable Describe(string file, string sql)
    {
        const string Repair = "Correct the file, and run ao dm task resume <task>.";
        try
        {
            return DdlStatement.Parse(sql, file.Split('.')[0]) is [CreateTable create]
                ? create
                : throw new RunnerException("AO-WRK-4217",
                    $"{file} must contain exactly one CREATE TABLE statement. {Repair}");
        }
        catch (DdlException wrong)
        {
            throw new RunnerException(wrong.Code, $"{file}: {wrong.Reason} {Repair}", cause: wrong);
        }
    }

    /// <summary>A state that was stored, under the configuration of today: tables that are not moved any more are gone,
    /// those with another route go on there, those that wait at a statement that was replaced go back before it, and
    /// forced schemas count.</summary>
    /// <remarks>What was moved before stays where it is. A table that is new downstream is created.</remarks>
    public SyncStep GoOn(SyncState stored)
    {
        SyncState state = Force(Reroute(stored with
        {
            Tables = stored.Tables.RemoveRange(stored.Tables.Keys.Where(table => Route(table) is null)),
        }));
        KeyValuePair<TableName, SyncTable>[] free =
        [
            .. from table in state.Tables
               where table.Value.Park is { Ddls.IsEmpty: false } park && replaced.At(park.Reached) is not null
               select KeyValuePair.Create(table.Key, table.Value with { Park = null }),
        ];
        state = Settle(free is [] || state.Wait is not null ? state : Parks.GoBack(state, free));
        return new SyncStep(state) { Ddls = Creations(stored, state) };
    }

    /// <summary>Begins to move a table that was left out until now.</summary>
    /// <param name="state">Before the first event of it that is moved.</param>
    /// <param name="table">Which.</param>
    /// <param name="schema">That it has there.</param>
    /// <exception cref="RunnerException">It is not moved.</exception>
    public SyncStep Include(SyncState state, TableName table, TableSchema schema)
    {
        SyncStep step = Add(state, table, Route(table) ?? throw Unknown(table, state.Cursor), schema, ddl: null);
        SyncTable added = step.State.Tables[table] with { IsComplete = false };

        // Its children could not have their foreign keys until now.
        IEnumerable<DdlChange> children =
            from child in state.Tables
            where child.Value is { IsDropped: false, IsOutside: false }
                && Keys.Kept(child.Key, child.Value.Schema.ForeignKeys)
                    .Any(key => key.Cascades && added.Target.Equals(key.Parent))
            select CreationOf(state, child.Key);
        return new SyncStep(step.State with { Tables = step.State.Tables.SetItem(table, added) })
        {
            Ddls = step.Ddls.AddRange(children),
        };
    }

    /// <summary>CREATE TABLE for what one state has downstream, and an earlier one had not.</summary>
    private ImmutableArray<DdlChange> Creations(SyncState before, SyncState after) =>
    [
        .. from table in after.Tables
           let target = table.Value.Target
           where table.Value is { IsDropped: false, IsOutside: false }
               && !(before.Tables.GetValueOrDefault(table.Key) is { IsDropped: false } old
               && old.Target == target)
           select CreationOf(after, table.Key),
    ];

    private SyncState Reroute(SyncState state)
    {
        KeyValuePair<TableName, SyncTable>[] moved =
        [
            .. from table in state.Tables
               let target = Route(table.Key)!.Value
               where target != table.Value.Target
               select KeyValuePair.Create(
                   table.Key, table.Value with { Target = target, IsComplete = false, IsOwn = false }),
        ];
        if (moved is [])
        {
            return state;
        }

        // What a table waits for is a matter of the target that it had: it comes to the DDL again.
        KeyValuePair<TableName, SyncTable>[] free =
        [
            .. moved.Where(table => table.Value.Park is not null)
                .Select(table => KeyValuePair.Create(table.Key, table.Value with { Park = null })),
        ];
        SyncState next = state with
        {
            Tables = state.Tables.SetItems(moved),
            Wait = state.Wait is { } wait && moved.Any(table => table.Key == wait.Table) ? null : state.Wait,
        };
        return free is [] ? next : Parks.GoBack(next, free);
    }
}
