using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>Keeps <see cref="DdlMemory"/> up to date, whatever filters and operators leave out. Ghost tables are also
/// followed while <c>online-ddl</c> is off, so that it can still be switched on at the cut-over.</summary>
/// <param name="online">Which tables are a tool's.</param>
/// <param name="moves">Whether the task moves a database.</param>
internal sealed class DdlRecorder(OnlineTables online, Func<string, bool> moves)
{
    public SyncState Record(SyncState state, LoggedDdl ddl)
    {
        if (ddl.Position <= state.Memory.Seen || ddl.Head.Kind is null)
        {
            return state;
        }

        DdlMemory memory = ddl.Head is { Kind: DdlKind.AlterTable, Tables: [var table] }
            ? Altered(Pruned(state), ddl, table)
            : Pruned(state);
        memory = ddl.ReadableParts().Aggregate(memory, (before, part) => After(before, ddl, part));
        return memory == state.Memory ? state : state with { Memory = memory with { Seen = ddl.Position } };
    }

    /// <summary>Only a table that is left behind makes the log be read again.</summary>
    private static DdlMemory Pruned(SyncState state)
    {
        if (state.Memory.Runs is not { IsEmpty: false } runs)
        {
            return state.Memory;
        }

        LogPosition first = state.Tables.Values.Where(table => table.Park is not null).Select(table => table.Applied)
            .Append(state.Cursor).Min();
        return state.Memory with
        {
            Runs = runs.RemoveRange(runs.Where(run => run.Value.Ended < first).Select(run => run.Key)),
        };
    }

    private static DdlMemory Altered(DdlMemory memory, LoggedDdl ddl, TableName table) => Open(memory, run =>
        run.Real == table && ddl.ReadableParts().Any(part => part is AlterTable and not SetOptions)
            ? run with { Flaw = $"{table} was altered during the run, and the cutover undoes that" }
        : run.Ghost != table || ddl.ReadableParts() is [RenameTable] ? run
        : run.Statements.Length >= Limits.GhostStatements
            ? run with { Flaw = $"it was altered more than {Limits.GhostStatements} times" }
        : ddl.ReadableParts().Any(part => part is ChangePartitions { RemovesRows: true })
            ? run with { Flaw = "the tool may have copied the rows of a dropped partition into another one" }
        : run with { Statements = run.Statements.Add(ddl.Written) });

    private static DdlMemory Open(DdlMemory memory, Func<GhostRun, GhostRun> change) => memory with
    {
        Runs = memory.Runs.Where(run => run.Value.Ended is null)
            .Aggregate(memory.Runs, (runs, run) => runs.SetItem(run.Key, change(run.Value))),
    };

    /// <summary>Ends the run of a ghost table, or all of a database.</summary>
    private static DdlMemory Ended(DdlMemory memory, TableName gone, LogPosition at) => Open(memory, run =>
        run.Ghost == gone || run.Ghost with { Table = "" } == gone ? run with { Ended = at } : run);

    private static DdlMemory Begun(DdlMemory memory, GhostRun run)
    {
        ImmutableSortedDictionary<long, GhostRun> runs = Ended(memory, run.Ghost, run.Begun).Runs;
        runs = runs.Add(runs.Keys.LastOrDefault() + 1, run);
        return memory with { Runs = runs.Count > Limits.GhostRuns ? runs.Remove(runs.Keys.First()) : runs };
    }

    private DdlMemory After(DdlMemory before, LoggedDdl ddl, DdlStatement part)
    {
        DdlMemory memory = ddl.IsFromServer && part is SchemaStatement database ? before.With(database) : before;
        if (part.Kind is DdlKind.DropSchema or DdlKind.DropTable or DdlKind.RenameTable)
        {
            return Ended(memory, part.Table, ddl.Position);
        }

        // After IF NOT EXISTS it may be an older table, with changes that were not seen.
        return part.Kind is not DdlKind.CreateTable || !moves(part.Table.Schema)
            || online.RealOf(part.Table) is not { } real ? memory : part switch
            {
                CreateTableLike { IfMissing: false } like => Begun(memory, new(like.Table, like.Like, ddl.Position)),
                CreateTable { IfMissing: false } create => Begun(
                    memory, new(create.Table, real, ddl.Position) { Columns = GhostRun.ColumnsOf(create.Schema) }),
                _ => memory,
            };
    }
}
