namespace ActorOrchestrator.DataMigration.MySql.Target.Ddl;

/// <summary>Tells whether an interrupted DDL has taken effect: then the fingerprint of its table has changed.</summary>
internal static class TableFingerprint
{
    /// <summary>A digest of what a statement can change in a table. The next AUTO_INCREMENT value does not count, and
    /// neither do columns and indexes that the statement does not mention: others may change those.</summary>
    /// <param name="createTable">What SHOW CREATE TABLE answers; null if there is no such table.</param>
    /// <param name="statement">The DDL.</param>
    public static string Of(string? createTable, string statement) => SqlText.Digest(
        from line in Rows.TableDescription.WithoutCounters(createTable ?? "").Split('\n')
        where !line.StartsWith("  ", StringComparison.Ordinal) || line.StartsWith("  PRIMARY", StringComparison.Ordinal)
            || SqlText.Pieces(line).Any(piece => piece is ['`', _, .., '`']
                && statement.Contains(piece[1..^1], StringComparison.OrdinalIgnoreCase))
        from word in line.TrimEnd(',').Split(' ')
        where !word.StartsWith("AUTO_INCREMENT=", StringComparison.Ordinal)
        select word);
}
