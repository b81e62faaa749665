namespace ActorOrchestrator.MySql.Schemas.Lattice;

/// <summary>Joins two columns of one name.</summary>
/// <remarks>The key class of a column follows from the indexes, which are compared by themselves.</remarks>
internal static class ColumnMerge
{
    public static ColumnSchema Merge(Sides sides, ColumnSchema left, ColumnSchema right)
    {
        if (ReferenceEquals(left, right))
        {
            return left;
        }

        sides.Subject = ("Column", left.Name);
        return left with
        {
            Type = TypeMerge.Merge(sides, left.Type, right.Type),
            IsNullable = sides.Either(" (NULL)", left.IsNullable, right.IsNullable),
            Default = Default(sides, left.Default, right.Default),
            IsAutoIncrement = AutoIncrement(sides, left, right),
            IsUpdateTime = sides.Same(" (ON UPDATE)", left.IsUpdateTime, right.IsUpdateTime),
            Generated = sides.Same(" (expression)", left.Generated, right.Generated),
            IsStored = sides.Same(" (STORED)", left.IsStored, right.IsStored),
        };
    }

    private static DefaultValue? Default(Sides sides, DefaultValue? left, DefaultValue? right)
    {
        if (left is null || right is null)
        {
            sides.Lean((left is null ? 0 : 1) - (right is null ? 0 : 1), " (default)");
            return left ?? right;
        }

        return sides.Same(" (default)", left, right);
    }

    /// <summary>Counting is a way to have a default: it is more than none, and does not go with another.</summary>
    private static bool AutoIncrement(Sides sides, ColumnSchema left, ColumnSchema right)
    {
        if (left.IsAutoIncrement == right.IsAutoIncrement)
        {
            return left.IsAutoIncrement;
        }

        if ((left.IsAutoIncrement ? right : left).MayBeLeftOut)
        {
            sides.Clash(" (AUTO_INCREMENT)", left.IsAutoIncrement, right.IsAutoIncrement);
        }

        sides.Lean(left.IsAutoIncrement ? 1 : -1, " (AUTO_INCREMENT)");
        return true;
    }
}
