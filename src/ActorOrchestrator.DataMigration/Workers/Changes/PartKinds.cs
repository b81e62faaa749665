using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>What a part of an ALTER TABLE is, in the words of filters.</summary>
internal static class PartKinds
{
    /// <param name="part">One part.</param>
    /// <param name="table">Before the statement.</param>
    public static EventKinds Of(DdlStatement part, TableSchema table) => part switch
    {
        DropColumn => EventKinds.DropColumn,
        RenameColumn => EventKinds.RenameColumn,
        ModifyColumn change when table.Column(change.Column) is { } old => Of(old, change.Definition.Column, table),
        MoveColumn { After: not null } move when table.Column(move.Column) is not null => EventKinds.ModifyColumnsOrder,
        SetDefault => EventKinds.ModifyDefaultValue,
        AddIndex { Index.IsUnique: true } => EventKinds.ModifyConstraint,
        DropIndex { Implicit: not null } => EventKinds.None,
        DropIndex { Index: IndexSchema.Primary } => EventKinds.DropPrimaryKey,
        DropIndex drop when table.Index(drop.Index) is { IsUnique: true } => EventKinds.DropUniqueKey,
        DropIndex { IsConstraint: false } => EventKinds.DropOtherKey,
        RenameIndex => EventKinds.RenameIndex,
        AddForeignKey => EventKinds.AddForeignKey,
        DropForeignKey => EventKinds.DropForeignKey,
        SetCharset set => Of(table.Charset, set.Charset.In(table.Charset)),
        ChangePartitions change => change.Clause.Split(' ')[0].ToUpperInvariant() switch
        {
            "ADD" => EventKinds.AddTablePartition,
            "DROP" => EventKinds.DropTablePartition,
            "TRUNCATE" => EventKinds.TruncateTablePartition,
            "COALESCE" => EventKinds.CoalesceTablePartition,
            _ => EventKinds.ReorganizeTablePartition,
        },
        _ => EventKinds.None,
    };

    private static EventKinds Of(ColumnSchema old, ColumnSchema column, TableSchema table)
    {
        (ColumnType before, ColumnType after) = (old.Type, column.Type.In(table.Charset));
        bool isOtherKind = before.Family != after.Family;
        bool losesDigits = !isOtherKind && after.Decimals < before.Decimals;
        bool losesValues = !isOtherKind && !losesDigits
            && !TypeRoom.Holds(after with { Charset = before.Charset }, before);
        return When(!old.Name.Is(column.Name), EventKinds.RenameColumn)
            | When(isOtherKind, EventKinds.ModifyColumn)
            | When(losesDigits, EventKinds.PrecisionDecrease)
            | When(losesValues, EventKinds.ValueRangeDecrease)
            | When(old.Default != column.Default, EventKinds.ModifyDefaultValue)
            | When(old.IsAutoIncrement && !column.IsAutoIncrement, EventKinds.RemoveAutoIncrement)
            | (before.IsText && after.IsText ? Of(before.Charset, after.Charset) : EventKinds.None);
    }

    private static EventKinds Of(Charset before, Charset after) =>
        When(!before.Name.Is(after.Name), EventKinds.ModifyCharset) | When(before != after, EventKinds.ModifyCollation);

    private static EventKinds When(bool holds, EventKinds kind) => holds ? kind : EventKinds.None;
}
