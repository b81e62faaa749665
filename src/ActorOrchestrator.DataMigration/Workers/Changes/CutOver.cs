using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>A statement by which an online schema change swaps tables, or one step of that.</summary>
/// <param name="Real">The table that is changed.</param>
/// <param name="Ghost">The table that takes its place; null if the real one only steps aside, or back.</param>
/// <param name="Run">Null if its beginning was not seen.</param>
internal sealed record CutOver(TableName Real, TableName? Ghost, GhostRun? Run)
{
    /// <returns>Null for any other statement.</returns>
    public static CutOver? Of(LoggedDdl ddl, DdlMemory memory, OnlineTables online)
    {
        bool IsAside(QualifiedName real, QualifiedName aside) => !online.IsOfTool(real) && online.IsOfTool(aside);
        bool IsSwap(RenameTable rename) => IsAside(rename.To, rename.Table) && online.RealOf(rename.Table) is not null;
        CutOver Step(TableName real) => new(real, null, RunOf(memory, real, ddl.Position));
        CutOver Swap(TableName real, TableName ghost) => new(
            real, ghost, memory.Runs.Values.LastOrDefault(run => run.Ghost == ghost && run.Covers(ddl.Position)));

        return ddl.Head.Kind is not (DdlKind.RenameTable or DdlKind.AlterTable) ? null : ddl.ReadableParts() switch
        {
            [RenameTable away, RenameTable swap] when IsAside(away.Table, away.To) && IsSwap(swap)
                && away.Table == swap.To => Swap(swap.To, swap.Table),
            [RenameTable swap] when IsSwap(swap) => Swap(swap.To, swap.Table),
            [RenameTable away] when IsAside(away.Table, away.To) => Step(away.Table),
            [RenameTable back] when IsAside(back.To, back.Table) => Step(back.To),
            _ => null,
        };
    }

    /// <summary>The run that is changing a table at a place of the log; null for none.</summary>
    public static GhostRun? RunOf(DdlMemory memory, TableName real, LogPosition position) =>
        memory.Runs.Values.LastOrDefault(run => run.Real == real && run.Covers(position));

    /// <summary>Why it is not known what becomes of the table; null if it is.</summary>
    public string? Flaw(SyncTable table) => Run switch
    {
        null => "the task has not seen the ghost table being created, so it may have begun in the middle of the run",
        _ when Ghost is null => null,
        { Flaw: { } flaw } => flaw,
        _ when Run.Columns?.Is(GhostRun.ColumnsOf(table.Schema)) ?? Run.Real == Real => null,
        _ => $"{Ghost} was not created like it",
    };

    /// <summary>The ALTER statements that it stands for.</summary>
    /// <exception cref="RunnerException">AO-DDL-5151.</exception>
    public ImmutableArray<WrittenDdl> Statements(SyncTable table, LoggedDdl ddl) => Flaw(table) is not { } flaw
        ? Ghost is null ? [] : Run!.Statements
        : throw ddl.Refused(
            "AO-DDL-5151",
            $"The online schema change of {Real} cannot be followed: {flaw}. " + (Ghost is null
                ? "If this is a step of a cutover, skip it."
                : $"Replace the cutover with an ALTER TABLE {Real} that has the tool's changes."));
}
