using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.MySql.Tables;

/// <summary>A text in a key, in a form that leads back to its place in the index. Pure.</summary>
/// <remarks>That is UTF-8, unless other bytes would come back from it: cp932 has some characters twice, and cp1250 has
/// bytes without one. Then it is a byte that UTF-8 never has, followed by the stored ones.</remarks>
internal static class KeyText
{
    private const byte Stored = 0xFF;

    /// <param name="column">In quotes.</param>
    /// <param name="charset">Of the column.</param>
    public static string Select(string column, string charset)
    {
        (string bytes, string text) = ($"CAST({column} AS BINARY)", $"CONVERT({column} USING utf8mb4)");
        return charset is "utf8mb4" or "utf8mb3" or "utf8"
            ? column
            : $"IF(CAST(CONVERT({text} USING {Quoted.Write(charset)}) AS BINARY) = {bytes}, CAST({text} AS BINARY), "
                + $"CONCAT(X'{Stored:X}', {bytes}))";
    }

    /// <param name="value">What <see cref="Select"/> gave.</param>
    /// <param name="charset">Of the column.</param>
    public static string Literal(ReadOnlySpan<byte> value, string charset) => value is [Stored, .. var bytes]
        ? $"_{charset} X'{Convert.ToHexString(bytes)}'"
        : $"_utf8mb4 X'{Convert.ToHexString(value)}'";
}
