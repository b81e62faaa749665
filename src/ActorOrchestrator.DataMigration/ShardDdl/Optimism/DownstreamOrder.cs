using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>Keeps DDLs of different tables in the order of their answers where that matters.</summary>
/// <remarks>
/// Answers are carried out by different workers, each at its own pace. A column that one table was told to drop could
/// be added again by another one before it is gone, with another type. So who is to change a column or an index waits
/// until others have acknowledged what they were told about it. The same statement may come twice: it is done once
/// (W10).
/// </remarks>
internal sealed class DownstreamOrder
{
    private readonly Dictionary<string, Change> _changes = new(StringComparer.Ordinal);

    /// <summary>Whether a table cannot be told this yet.</summary>
    public bool MustWait(OptimistLock now, ShardTableId table, OptimistOperation told) =>
        IsExecuted(told) && now.Operations.Any(other => other.Key != table && IsExecuted(other.Value)
            && other.Value.Ddls.Any(ddl => told.Ddls.Any(own => Of(own).Names.Overlaps(Of(ddl).Names)
                && (!told.Ddls.Contains(ddl, StringComparer.Ordinal) || (Of(own).TakesBack && !own.Is(ddl))))));

    private static bool IsExecuted(OptimistOperation told) =>
        told is { Done: false, Stage: ConflictStage.None or ConflictStage.Unlocked, Ddls.IsEmpty: false };

    private Change Of(string ddl)
    {
        if (!_changes.TryGetValue(ddl, out Change? change))
        {
            ImmutableArray<DdlStatement> statements = Parse(ddl);
            _changes[ddl] = change = new Change(
                [.. statements.SelectMany(NamesOf).Where(name => name is not "")], statements.Any(TakesBack));
        }

        return change;
    }

    /// <returns>Nothing if it cannot be read: the worker that is to execute it will say so.</returns>
    private static ImmutableArray<DdlStatement> Parse(string ddl)
    {
        try
        {
            return DdlStatement.Parse(ddl);
        }
        catch (DdlException)
        {
            return [];
        }
    }

    private static IEnumerable<string> NamesOf(DdlStatement statement) => statement switch
    {
        AddColumn add => [add.Column],
        DropColumn drop => [drop.Column],
        ModifyColumn modify => [modify.Column, modify.Definition.Column.Name],
        RenameColumn rename => [rename.Column, rename.To],
        SetDefault set => [set.Column],
        AddIndex { Index: var index } => [index.Name, .. index.Columns.Select(part => part.Name)],
        DropIndex drop => [drop.Index],
        RenameIndex rename => [rename.Index, rename.To],
        _ => [],
    };

    private static bool TakesBack(DdlStatement statement) =>
        statement is DropColumn or DropIndex or RenameColumn or RenameIndex or SetDefault { Default: null };

    /// <summary>What a statement changes.</summary>
    /// <param name="Names">Of columns and indexes.</param>
    /// <param name="TakesBack">Whether a list that has this and the same column elsewhere cannot be executed by two at
    /// once: the ADD of one could come after the DROP of the other.</param>
    private sealed record Change(ImmutableHashSet<string> Names, bool TakesBack);
}
