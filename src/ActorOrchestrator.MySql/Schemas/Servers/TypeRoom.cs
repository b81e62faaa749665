namespace ActorOrchestrator.MySql.Schemas.Servers;

/// <summary>Says whether a column holds every value of another type, whatever its collation.</summary>
internal static class TypeRoom
{
    public static bool Holds(ColumnType has, ColumnType needs) => (has.Family, needs.Family) switch
    {
        (ColumnFamily.Integer, ColumnFamily.Integer) => has.IsUnsigned == needs.IsUnsigned
            ? BytesOf(has) >= BytesOf(needs)
            : needs.IsUnsigned && BytesOf(has) > BytesOf(needs),
        (ColumnFamily.Decimal, ColumnFamily.Integer or ColumnFamily.Decimal) =>
            (needs.IsUnsigned || !has.IsUnsigned) && has.Decimals >= needs.Decimals
            && has.Length - has.Decimals >= WholeDigitsOf(needs),
        (ColumnFamily.Double, ColumnFamily.Float or ColumnFamily.Double) or (ColumnFamily.Float, ColumnFamily.Float) =>
            (needs.IsUnsigned || !has.IsUnsigned)
            && (has.Decimals < 0 || (has.Decimals == needs.Decimals && has.Length >= needs.Length)),
        (ColumnFamily.Bit, ColumnFamily.Bit) => has.Length >= needs.Length,
        (ColumnFamily.DateTime, ColumnFamily.Date or ColumnFamily.DateTime or ColumnFamily.Timestamp)
            or (ColumnFamily.Timestamp, ColumnFamily.Timestamp) or (ColumnFamily.Time, ColumnFamily.Time) =>
            has.Decimals >= needs.Decimals,
        (ColumnFamily.Text, _) => HoldsText(has, needs),
        (ColumnFamily.Enum, ColumnFamily.Enum) =>
            needs.Elements.All(one => has.Elements.Contains(one, StringComparer.Ordinal)),

        // A SET shows its elements in the order of its definition.
        (ColumnFamily.Set, ColumnFamily.Set) =>
            has.Elements.Where(one => needs.Elements.Contains(one, StringComparer.Ordinal))
                .SequenceEqual(needs.Elements, StringComparer.Ordinal),
        (ColumnFamily.Bytes, ColumnFamily.Bytes or ColumnFamily.PaddedBytes) => has.Length >= needs.Length,
        (ColumnFamily.Bytes, ColumnFamily.Other) => has.Name is not ("VARBINARY" or "TINYBLOB"),
        (ColumnFamily.Geometry, ColumnFamily.Point or ColumnFamily.Geometry) when has.Name is "GEOMETRY" => true,
        _ => has.Name.Is(needs.Name) && has.Length == needs.Length,
    };

    private static bool HoldsText(ColumnType has, ColumnType needs)
    {
        // CHAR drops the blanks at the end of a value.
        if (has.Name is "CHAR" && needs is not ({ Name: "CHAR" } or { Family: not ColumnFamily.Text }))
        {
            return false;
        }

        if (needs.Family is ColumnFamily.Json)
        {
            return has is { Name: "LONGTEXT", Charset.Name: "utf8mb4" };
        }

        bool isSame = has.Charset.Name.Is(needs.Charset.Name);
        long characters = needs.Family switch
        {
            ColumnFamily.Text or ColumnFamily.Address => needs.Length,
            ColumnFamily.Enum => needs.Elements.Max(one => one.Length),
            ColumnFamily.Set => needs.Elements.Sum(one => one.Length + 1),
            _ => -1,
        };

        // The length of a TEXT is in bytes. No server takes a value of more than 1 GiB.
        bool isInBytes = has.Name.EndsWith("TEXT", StringComparison.Ordinal);
        bool hasRoom = has.Name is "LONGTEXT"
            || (isSame && needs.Name.EndsWith("TEXT", StringComparison.Ordinal)
                ? has.Length >= needs.Length
                : has.Length >= characters * (isInBytes ? has.Charset.BytesMost : 1));
        bool isAscii = !needs.IsText || (needs.Family is not ColumnFamily.Text && needs.Elements.All(IsAscii));
        return characters >= 0 && hasRoom && (isSame || isAscii || HasLetters(has.Charset, needs.Charset));

        static bool IsAscii(string element) => System.Text.Ascii.IsValid(element);
    }

    private static bool HasLetters(Charset has, Charset needs) =>
        has.Name is "utf8mb4" or "utf16" or "utf16le" or "utf32" || needs.Name is "ascii"
        || (has.Name is "utf8" && needs.BytesMost < 4);

    private static int BytesOf(ColumnType integer) => integer.Name switch
    {
        "TINYINT" => 1,
        "SMALLINT" => 2,
        "MEDIUMINT" => 3,
        "INT" => 4,
        _ => 8,
    };

    private static long WholeDigitsOf(ColumnType number) => number.IsInteger
        ? (long)Math.Ceiling(((BytesOf(number) * 8) - (number.IsUnsigned ? 0 : 1)) * Math.Log10(2))
        : number.Length - number.Decimals;
}
