namespace ActorOrchestrator.DataMigration.MySql.Target.Ddl;

/// <summary>Replaces collations that the target lacks by those of its flavor that treat case and accents alike.
/// </summary>
/// <param name="known">The target's collations, in lower case.</param>
internal sealed class Collations(IReadOnlySet<string> known)
{
    public static async Task<Collations> ReadAsync(TargetSession session, CancellationToken stop)
    {
        // MariaDB lists some collations without their charset.
        List<string[]> rows = await session.QueryAsync(
            "SELECT COLLATION_NAME,CHARACTER_SET_NAME FROM information_schema.COLLATION_CHARACTER_SET_APPLICABILITY",
            stop).ConfigureAwait(false);
        return new Collations(
            rows.SelectMany(row => new[] { row[0], $"{row[1]}_{row[0]}" }).ToHashSet(StringComparer.Ordinal));
    }

    /// <summary>A statement with collations that the target has.</summary>
    /// <param name="sql">A DDL. Its names and texts stay as they are.</param>
    /// <param name="missing">A collation that has no counterpart; null if all have one.</param>
    public string Translate(string sql, out string? missing)
    {
        string[] pieces = [.. SqlText.Pieces(sql)];
        bool isName = false;
        missing = null;
        for (int at = 0; at < pieces.Length; at++)
        {
            if (pieces[at] is "=" || string.IsNullOrWhiteSpace(pieces[at]))
            {
                continue;
            }

            if (isName && pieces[at].Trim('`', '\'').ToLowerInvariant() is not ("default" or "\"") and var name)
            {
                string? found = Candidates(name).FirstOrDefault(known.Contains);
                (pieces[at], missing) = (found ?? pieces[at], found is null ? name : missing);
            }

            isName = pieces[at].Equals("COLLATE", StringComparison.OrdinalIgnoreCase);
        }

        return string.Concat(pieces);
    }

    private static IEnumerable<string> Candidates(string name)
    {
        if (name.Split('_', 2) is not [var charset, var manner])
        {
            return [name];
        }

        string[] charsets = charset is "utf8" or "utf8mb3" ? ["utf8mb3", "utf8"] : [charset];
        string[] manners = manner.Split('_') switch
        {
            ["0900", "bin"] => ["nopad_bin"],
            ["nopad", "bin"] => ["0900_bin"],
            ["0900", "ai", "ci"] => ["uca1400_nopad_ai_ci", "unicode_520_nopad_ci"],
            ["0900", var accents, var capitals] => [$"uca1400_nopad_{accents}_{capitals}"],
            ["uca1400", "ai", "ci"] => ["0900_ai_ci", "unicode_520_ci"],
            ["uca1400", var accents, var capitals] => [$"0900_{accents}_{capitals}"],
            ["uca1400", "nopad", var accents, var capitals] => [$"0900_{accents}_{capitals}"],
            ["unicode", "nopad", "ci"] or ["unicode", "520", "nopad", "ci"] => ["0900_ai_ci"],
            _ => [],
        };
        return manners.Prepend(manner).SelectMany(_ => charsets, (each, set) => $"{set}_{each}");
    }
}
