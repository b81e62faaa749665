namespace ActorOrchestrator.MySql.Schemas.Lattice;

/// <summary>Joins what two columns can hold.</summary>
internal static class TypeMerge
{
    /// <summary>Types that have room for those before them.</summary>
    private static readonly ImmutableArray<ImmutableArray<string>> Ladders =
    [
        ["TINYINT", "SMALLINT", "MEDIUMINT", "INT", "BIGINT"],
        ["TINYBLOB", "BLOB", "MEDIUMBLOB", "LONGBLOB"],
        ["TINYTEXT", "TEXT", "MEDIUMTEXT", "LONGTEXT"],
    ];

    public static ColumnType Merge(Sides sides, ColumnType left, ColumnType right)
    {
        // Fewer digits before the point can be more behind it, and BINARY pads: such types have to be the same.
        bool isExact = left.Name is "DECIMAL" or "FLOAT" or "DOUBLE" || (left.Name, right.Name) is ("BINARY", "BINARY");
        return left with
        {
            Name = Name(sides, left.Name, right.Name),
            Length = isExact
                ? sides.Same(" (length)", left.Length, right.Length)
                : sides.Larger(" (length)", left.Length, right.Length),
            Decimals = isExact
                ? sides.Same(" (decimals)", left.Decimals, right.Decimals)
                : sides.Larger(" (decimals)", left.Decimals, right.Decimals),
            IsUnsigned = sides.Same(" (UNSIGNED)", left.IsUnsigned, right.IsUnsigned),
            IsZerofill = sides.Same(" (ZEROFILL)", left.IsZerofill, right.IsZerofill),
            Charset = Merge(sides, left.Charset, right.Charset),
            Elements = Elements(sides, left.Elements, right.Elements),
        };
    }

    public static Charset Merge(Sides sides, Charset left, Charset right)
    {
        if (left == right)
        {
            return left;
        }

        bool isLeftMore = HasRoom(left.Name, right.Name);
        if (!left.Manner.Is(right.Manner) || !(isLeftMore || HasRoom(right.Name, left.Name)))
        {
            sides.Clash(" (charset)", left, right);
        }

        sides.Lean(isLeftMore ? 1 : -1, " (charset)");
        return isLeftMore ? left : right;
    }

    private static bool HasRoom(string charset, string other) => charset is "utf8mb4" && other is "utf8" or "latin1";

    private static string Name(Sides sides, string left, string right)
    {
        if (left.Is(right))
        {
            return left;
        }

        ImmutableArray<string> ladder =
            Ladders.FirstOrDefault(types => types.IndexOf(left) >= 0 && types.IndexOf(right) >= 0);
        if (ladder.IsDefault)
        {
            return sides.Same(" (type)", left, right);
        }

        int sign = ladder.IndexOf(left).CompareTo(ladder.IndexOf(right));
        sides.Lean(sign, " (type)");
        return sign < 0 ? right : left;
    }

    /// <summary>Elements are stored by number: a longer list has room for a shorter one that it begins with.</summary>
    private static ImmutableArray<string> Elements(
        Sides sides, ImmutableArray<string> left, ImmutableArray<string> right)
    {
        if (left.Zip(right).Any(pair => !pair.First.Is(pair.Second)))
        {
            sides.Clash(" (elements)", string.Join(',', left), string.Join(',', right));
        }

        sides.Lean(left.Length.CompareTo(right.Length), " (elements)");
        return left.Length < right.Length ? right : left;
    }
}
