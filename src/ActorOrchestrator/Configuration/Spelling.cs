namespace ActorOrchestrator.Configuration;

/// <summary>Finds the word that was probably meant. Pure.</summary>
internal static class Spelling
{
    private const int MistakesMax = 2;

    /// <summary>The known word with the fewest mistakes, the first of several.</summary>
    /// <returns>Null if none is near: more than two letters, or all that were typed, would have to change.</returns>
    public static string? Nearest(string typed, params IEnumerable<string> known)
    {
        (string? best, int least) = (null, Math.Min(MistakesMax, typed.Length - 1) + 1);
        foreach (string word in known)
        {
            // A file can have thousands of wrong keys: most words differ too much in length alone.
            if (Math.Abs(word.Length - typed.Length) < least
                && Mistakes(typed, word) is var mistakes && mistakes < least)
            {
                (best, least) = (word, mistakes);
            }
        }

        return best;
    }

    /// <summary>How many letters must be added, left out or changed.</summary>
    /// <param name="from">What was typed.</param>
    /// <param name="to">What may have been meant.</param>
    /// <param name="swap">What two neighbours cost that have changed places: 2, as two changes, or 1.</param>
    public static int Mistakes(string from, string to, int swap = 2)
    {
        int[] above = [.. Enumerable.Range(0, to.Length + 1)];
        (int[] before, int[] row) = (new int[above.Length], new int[above.Length]);
        for (int i = 1; i <= from.Length; i++)
        {
            row[0] = i;
            for (int j = 1; j <= to.Length; j++)
            {
                int change = from[i - 1] == to[j - 1] ? 0 : 1;
                row[j] = Math.Min(Math.Min(above[j], row[j - 1]) + 1, above[j - 1] + change);
                if (i > 1 && j > 1 && from[i - 1] == to[j - 2] && from[i - 2] == to[j - 1])
                {
                    row[j] = Math.Min(row[j], before[j - 2] + swap);
                }
            }

            (before, above, row) = (above, row, before);
        }

        return above[^1];
    }
}
