namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>Removes the values of rows from a server's messages, which end up in logs and in etcd. Pure.</summary>
internal static class RowValues
{
    /// <summary>Errors and warnings about a row that name only tables, columns and constraints.</summary>
    private static readonly ImmutableHashSet<int> WithoutValue =
        [1048, 1054, 1136, 1146, 1263, 1264, 1265, 1364, 1406, 1451, 1452, 1748, 1906, 3105, 3819, 4025];

    /// <summary>Those that are known to quote a value, also when an ALTER TABLE or a query meets it.</summary>
    private static readonly ImmutableHashSet<int> WithValue =
    [
        1062, 1292, 1300, 1366, 1367, 1411, 1525, 1526, 1586, 1644, 1690, 1761, 1762, 1916, 1917, 1918, 1977, 3140,
        3141, 3156, 3854, 3988, 4078,
    ];

    /// <summary>For a statement that has rows in it. Any message that is not known to be harmless may quote them.
    /// </summary>
    public static string OfRow(int number, string text) => WithoutValue.Contains(number) ? text : Hide(number, text);

    /// <summary>For any other statement.</summary>
    public static string OfStatement(int number, string text) => WithValue.Contains(number) ? Hide(number, text) : text;

    private static string Hide(int number, string text) => number switch
    {
        1062 or 1586 => $"Duplicate entry{EndOf(text, " for key ")}",
        1292 or 1366 => $"Incorrect value{EndOf(text, " for column ")}",
        1526 => "Table has no partition for the value",
        1644 => "A trigger has refused it",
        _ => $"error {number}, whose text may quote a row and is left out",
    };

    /// <summary>The name behind the value. A value can contain the same words, and one form of 1292 ends with it.
    /// </summary>
    private static string EndOf(string text, string words)
    {
        int at = text.LastIndexOf($"'{words}", StringComparison.Ordinal);
        return at < 0 || text.StartsWith("Truncated", StringComparison.Ordinal) ? "" : text[(at + 1)..];
    }
}
