using System.Runtime.InteropServices;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Reduces a group of updates to the columns that at least one of them changes.</summary>
/// <remarks>The binlog has whole rows, but most updates change few columns. The others need not be assigned, nor kept
/// in the redo record, provided that the target has received every earlier change of the row.</remarks>
internal static class ChangedColumns
{
    /// <summary>Fewer rows do not pay for a shape of their own.</summary>
    public const int MinRows = 32;

    public static bool CanNarrow(RowShape shape) =>
        shape is { IsSafe: false, AffectsOthers: false, Kind.MustExist: true };

    /// <summary>The columns that the updates have to assign.</summary>
    public static ImmutableArray<Slot> Of(RowShape shape, ReadOnlySpan<BatchRow> rows)
    {
        ImmutableArray<Slot>.Builder changed = ImmutableArray.CreateBuilder<Slot>();
        foreach (Slot slot in shape.Written)
        {
            // The target would give its own time to a column with ON UPDATE.
            if (slot.Column.IsUpdateTime || IsChanged(slot, rows))
            {
                changed.Add(slot);
            }
        }

        return changed.DrainToImmutable();
    }

    /// <summary>Narrows updates that are sent as upserts. Any other group is returned as it is.</summary>
    /// <remarks>The server builds a whole row before it finds the existing one, so an upsert still sends the keys, and
    /// the columns without a harmless default. That row is never committed: if the existing one is missing, the
    /// server's count shows it, and the batch is rolled back.</remarks>
    public static RowGroup Narrow(RowGroup group)
    {
        RowShape shape = group.Shape;
        if (group.Verb is not RowVerb.Update || group.Rows.Count < MinRows || !CanNarrow(shape))
        {
            return group;
        }

        ImmutableArray<Slot> changed = Of(shape, CollectionsMarshal.AsSpan(group.Rows));
        if (changed.IsEmpty)
        {
            return group;
        }

        bool IsSent(Slot slot) => !slot.Column.CanBeOmitted || changed.Contains(slot) || shape.IsInUniqueKey(slot);
        return group with { Shape = shape.Writing([.. shape.Written.Where(IsSent)], changed) };
    }

    private static bool IsChanged(Slot slot, ReadOnlySpan<BatchRow> rows)
    {
        foreach (BatchRow row in rows)
        {
            if (slot.IsChangedBy(row))
            {
                return true;
            }
        }

        return false;
    }
}
