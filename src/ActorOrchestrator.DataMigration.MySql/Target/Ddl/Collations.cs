namespace ActorOrchestrator.DataMigration.MySql.Target.Ddl;

/// <summary>Replaces collations that the target lacks by those of its flavor that treat case and accents alike.
/// </summary>
/// <param name="known">The target's collations, in lower case.</param>
/// <param name="isTiDb">TiDB compares latin1 and ascii by bytes only.</param>
internal sealed class Collations(IReadOnlySet<string> known, bool isTiDb = false)
{
    public const string Query =
        "SELECT COLLATION_NAME,CHARACTER_SET_NAME FROM information_schema.COLLATION_CHARACTER_SET_APPLICABILITY";

    /// <param name="rows">Of <see cref="Query"/>. MariaDB lists some collations without their charset.</param>
    /// <param name="server">The target.</param>
    public static Collations Of(List<string[]> rows, ServerTraits server) => new(
        rows.SelectMany(row => new[] { row[0], $"{row[1]}_{row[0]}" }).ToHashSet(StringComparer.Ordinal),
        server.IsTiDb);

    /// <summary>The collations that a statement names, in lower case.</summary>
    public static IEnumerable<string> NamedIn(string sql) =>
        Find([.. SqlText.Pieces(sql)]).Select(found => found.Name).Distinct(StringComparer.Ordinal);

    /// <summary>The collation of the target that takes the place of one.</summary>
    /// <param name="name">In lower case.</param>
    /// <param name="isAlike">False if it tells texts apart that the source takes for equal. No row is lost by that,
    /// since keys that differ upstream differ here too.</param>
    /// <returns>Null if there is none.</returns>
    public string? CounterpartOf(string name, out bool isAlike)
    {
        string? alike = Candidates(name).FirstOrDefault(known.Contains);
        isAlike = alike is not null;
        if (alike is null && isTiDb && name.Split('_')[0] is ("latin1" or "ascii") and var charset)
        {
            return known.Contains($"{charset}_bin") ? $"{charset}_bin" : null;
        }

        return alike;
    }

    /// <summary>A statement with collations that the target has.</summary>
    /// <param name="sql">A DDL. Its names and texts stay as they are.</param>
    /// <param name="missing">A collation that has no counterpart; null if all have one.</param>
    public string Translate(string sql, out string? missing)
    {
        string[] pieces = [.. SqlText.Pieces(sql)];
        missing = null;
        foreach ((int at, string name) in Find(pieces))
        {
            if (CounterpartOf(name, out _) is { } found)
            {
                pieces[at] = found;
            }
            else
            {
                missing = name;
            }
        }

        return string.Concat(pieces);
    }

    private static List<(int At, string Name)> Find(string[] pieces)
    {
        List<(int, string)> found = [];
        bool isName = false;
        for (int at = 0; at < pieces.Length; at++)
        {
            if (pieces[at] is "=" || string.IsNullOrWhiteSpace(pieces[at]))
            {
                continue;
            }

            if (isName && pieces[at].Trim('`', '\'').ToLowerInvariant() is not ("default" or "\"") and var name)
            {
                found.Add((at, name));
            }

            isName = pieces[at].Equals("COLLATE", StringComparison.OrdinalIgnoreCase);
        }

        return found;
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
            ["unicode", "520", "ci"] => ["0900_ai_ci"],
            _ => [],
        };
        return manners.Prepend(manner).SelectMany(_ => charsets, (each, set) => $"{set}_{each}");
    }
}
