using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.Workers.Changes;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Merging;

/// <summary>How the tables of one source join and leave their merged tables (decision 0067). Pure.</summary>
/// <remarks>The target has no row of a table that is outside, or else <see cref="SyncState.Remains"/> says so. Such a
/// table follows its DDLs alone, and its rows are skipped. Unless it is blank, it has a <see cref="PendingCopy"/>,
/// which begins when it joins. Each change that the leader has to know of takes a new ticket.</remarks>
internal sealed class MergeRules(SubtaskConfig config, KeyRules keys, ParkedTables parks)
{
    private const int MaxPublished = 1_000;
    private const int MaxFormerTrails = 1_000;

    /// <summary>Whether the task file says that a merged table keeps the rows that its shards lose.</summary>
    public bool MayKeepRows => config.Settings.FollowShards is false;

    /// <summary>As many as one key holds, the most urgent first. Others follow when these are gone.</summary>
    public static IEnumerable<Remains> PublishedRemains(SyncState state) =>
        state.Remains.Values.OrderByDescending(one => one.Fate).ThenBy(one => one.IsEmpty).Take(MaxPublished);

    public static bool HasRowsInTarget(SyncTable table) =>
        table is { IsOutside: false, IsBlank: false, Pending: null or { IsBegun: true } };

    /// <summary>The shards whose values may differ in the target; see <see cref="Narrowing"/>.</summary>
    public static IEnumerable<KeyValuePair<TableName, SyncTable>> NarrowedOf(SyncState state) =>
        state.Tables.Where(table => table.Value is { Narrowings: not null, IsDropped: false });

    /// <summary>Whether the target lacks rows, or is about to, until the leader lets a copy begin.</summary>
    public static bool AwaitsCopy(SyncState state) =>
        state.Remains.Values.Any(remains => remains.Fate is not RemainsFate.Kept)
        || CopyRules.PendingOf(state).Any(table => table.Value.IsOutside);

    /// <summary>As the leader knows it. It is never 0, which stands for a source that takes no orders.</summary>
    public static long TicketOf(SyncState state) => state.Ticket + 1;

    public static bool TakesOrders(SyncState state) =>
        state.Unit is not SyncUnit.Load && state.Wait is not { Operation: > 0 };

    /// <summary>The table with the foreign keys that its target gets.</summary>
    public TableSchema Routed(TableName name, TableSchema schema) =>
        schema.WithForeignKeys(keys.Kept(name, schema.ForeignKeys));

    public TableSchema ForLocks(TableName name, TableSchema schema) => ShardForms.ForLocks(Routed(name, schema));

    /// <summary>Stores a table that is outside, and has it judged. A blank one needs no copy if it joins before its
    /// first row, so the source waits for the answer.</summary>
    public static SyncState Announce(SyncState state, TableName name, SyncTable table) => state with
    {
        Tables = state.Tables.SetItem(name, table with { IsOutside = true }),
        Ticket = state.Ticket + 1,
        IsAsking = state.IsAsking || table.IsBlank,
    };

    /// <summary>The same for a table that the log has just created, or given this name.</summary>
    public static SyncState AnnounceNew(SyncState state, TableName name, SyncTable table) => Announce(
        state with { FormerTrails = state.FormerTrails.Remove(name) },
        name,
        table with { IsNew = true, Trail = state.FormerTrails.GetValueOrDefault(name) });

    /// <summary>A table that has, or may have, rows that the target lacks.</summary>
    public SyncState NeedCopy(SyncState state, TableName name)
    {
        var pending = new PendingCopy { IsLate = CopyRules.IsLate(state) };
        return CopyRules.Start(state, name, pending, config.Settings);
    }

    /// <summary>The first row of a blank table.</summary>
    public SyncState Fill(SyncState state, TableName name)
    {
        SyncTable table = state.Tables[name];
        state = state with { Tables = state.Tables.SetItem(name, table with { IsBlank = false }) };
        return table.IsOutside ? NeedCopy(state, name) : state;
    }

    /// <summary>A table loses its rows in the source, or takes them to another target.</summary>
    /// <param name="what">Such as <c>truncated</c>.</param>
    /// <param name="isGone">Whether it leaves its target for good.</param>
    /// <exception cref="RunnerException">AO-WRK-4240: the task does not say whether to follow, or cannot.</exception>
    public SyncState Remove(SyncState state, TableName name, string what, bool isGone, LogPosition at)
    {
        SyncTable table = state.Tables[name];
        Remains remains = RemainsOf(name, table, new(table.Target, RemainsFate.Kept, $"{name} was {what}"));
        state = isGone && config.HasMembership ? KeepTrail(state, name) : state;
        if (config is { HasMembership: true, Settings.FollowShards: true })
        {
            // The last shard takes its target with it, even if it has no rows.
            if (!HasRowsInTarget(table) && (!isGone || table.IsOutside))
            {
                return state;
            }

            return ShardColumns.Of(config, name).IsEmpty
                ? Leave(state, remains with { Fate = RemainsFate.Replaced }, statement: $"{at}")
                : state with
                {
                    Tables = state.Tables.SetItem(name, table.With([])),
                    Departures = state.Departures.Add(new Departure(name, remains, isGone)),
                };
        }

        if (HasRowsInTarget(table) && !MayKeepRows)
        {
            throw Undecided(remains, $"{at}");
        }

        // The next table of that name may have another definition.
        bool isNoted = HasRowsInTarget(table) || (isGone && (!table.IsOutside || table.IsOwn) && config.HasMembership);
        return isNoted ? Note(state, remains with { IsEmpty = !HasRowsInTarget(table) }) : state;
    }

    /// <summary>A table loses a partition. The target cannot tell which of its rows were in it.</summary>
    public SyncState RemovePart(SyncState state, TableName name, LogPosition at)
    {
        SyncTable table = state.Tables[name];
        var cause = new Remains(table.Target, RemainsFate.Replaced, $"{name} was emptied in part");
        return HasRowsInTarget(table) ? Leave(state, cause, $"{at}") : state;
    }

    /// <summary>The stop for rows that a shard no longer has, unless <see cref="MayKeepRows"/>.</summary>
    public RunnerException Undecided(Remains remains, string statement = "")
    {
        string delete = config.HasMembership
            ? $"To delete them, run {CopyCommand(config, remains.Target)}; with follow-shards: true, the task does "
                + "that by itself from then on. "
            : "This task cannot delete them. ";
        return new RunnerException(
            "AO-WRK-4240",
            $"{remains.Cause}, and {remains.Target} in the target still has its rows. {delete}To keep such rows, write "
            + "follow-shards: false in the task file, and run ao task update FILE and ao task resume <task>.")
        {
            Statement = statement,
        };
    }

    /// <summary>Takes all tables of a target out, so that it can be emptied. The targets that its cascades reach
    /// follow.</summary>
    /// <param name="statement">The position of the statement that is the cause; empty for none.</param>
    /// <exception cref="RunnerException">AO-WRK-4240: it would lose rows, and no operator has asked for it.</exception>
    public SyncState Leave(SyncState state, Remains cause, string statement = "")
    {
        var schemas = state.Tables.Where(one => !one.Value.IsDropped)
            .ToDictionary(one => one.Key, one => Cascades(one.Key, one.Value.Schema));
        HashSet<TableName> targets = [cause.Target];
        IEnumerable<TableName> leaving = schemas.Keys.Where(name => targets.Contains(state.Tables[name].Target));
        while (CopyDependents.Of(leaving, schemas) is [_, ..] dependents)
        {
            targets.UnionWith(dependents.Select(one => state.Tables[one.Table].Target));
        }

        foreach (TableName target in targets)
        {
            Remains remains = target == cause.Target ? cause : new Remains(target, cause.Fate, cause.Cause);
            state = LeaveOne(state, remains, statement);
        }

        return parks.Free(state, table => targets.Contains(table.Target));
    }

    /// <summary>Takes out a table that has no rows in the target.</summary>
    public SyncState StepOut(SyncState state, TableName name)
    {
        SyncTable member = state.Tables[name];
        var vacated = new Remains(member.Target, RemainsFate.Kept, $"{name} has left it") { IsEmpty = true };
        return Announce(Note(state, RemainsOf(name, member, vacated)), name, member);
    }

    /// <summary>The foreign keys that the target gets, with the names of the source.</summary>
    public TableSchema Cascades(TableName name, TableSchema schema) =>
        schema.WithForeignKeys(schema.ForeignKeys.Where(key => keys.WhyNot(name, key) is null));

    public static string CopyCommand(SubtaskConfig config, TableName target) =>
        $"ao task copy {ShellWord.Of(config.Task)} {ShellWord.Of(target)}";

    public RunnerException MustBeEmptied(Remains remains, string why, string statement = "") => new(
        "AO-WRK-4240",
        $"{remains.Target} has to be copied again from all its shards, because {remains.Cause}. The task does not "
        + $"empty it by itself: {why}. To empty and copy it, run {CopyCommand(config, remains.Target)}.")
    {
        Statement = statement,
    };

    public static SyncState Note(SyncState state, Remains remains) => state with
    {
        Remains = state.Remains.SetItem(remains.Target, remains.With(state.Remains.GetValueOrDefault(remains.Target))),
        Ticket = state.Ticket + 1,
    };

    private SyncState KeepTrail(SyncState state, TableName name)
    {
        SyncTable table = state.Tables[name];
        DdlTrail trail = new DdlTrail(table.Trail)
            .After(ForLocks(name, table.Schema), [new DropTable(table.Target).ToSql(table.Target)]);
        ImmutableSortedDictionary<TableName, string> trails = state.FormerTrails;
        trails = trails.Count < MaxFormerTrails ? trails : trails.Remove(trails.Keys.First());
        return state with { FormerTrails = trails.SetItem(name, trail.Text!) };
    }

    private Remains RemainsOf(TableName name, SyncTable table, Remains cause) => cause with
    {
        IsOwn = table.IsOwn,
        Definition = table.IsOutside ? null : ShardForms.DefinitionOf(ForLocks(name, table.Schema)),
    };

    private SyncState LeaveOne(SyncState state, Remains remains, string statement)
    {
        KeyValuePair<TableName, SyncTable>[] shards =
            [.. state.Tables.Where(one => !one.Value.IsDropped && one.Value.Target == remains.Target)];
        bool isOrdered = remains.Fate is RemainsFate.Ordered
            || state.Remains.GetValueOrDefault(remains.Target) is { Fate: RemainsFate.Ordered };
        if (!isOrdered && WhyNotEmptied(state, remains.Target, shards) is { } why)
        {
            throw MustBeEmptied(remains, why, statement);
        }

        var pending = new PendingCopy { IsLate = CopyRules.IsLate(state), IsOrdered = isOrdered };
        foreach ((TableName name, SyncTable table) in shards)
        {
            remains = remains.With(RemainsOf(name, table, remains));
            state = state with { Tables = state.Tables.SetItem(name, table with { IsOutside = true }) };
            state = table.IsBlank ? state : CopyRules.Start(state, name, pending, config.Settings);
        }

        return Note(state, remains) with { Unit = SyncUnit.CatchUp };
    }

    private string? WhyNotEmptied(SyncState state, TableName target, KeyValuePair<TableName, SyncTable>[] shards)
    {
        if (config.Settings is { FollowShards: not true, AutoRecopy: false })
        {
            return "auto-recopy is off";
        }

        if (config.Settings.FollowShards is not true
            && state.Remains.GetValueOrDefault(target) is { Fate: RemainsFate.Kept, IsEmpty: false } kept)
        {
            return $"it keeps rows that no shard has, since {kept.Cause}";
        }

        return shards.Any(shard => FilteredRows.MayDifferFromCopy(config, shard.Key)) ? AutoRecopy.Filtered : null;
    }
}
