namespace ActorOrchestrator.MySql.Schemas;

/// <summary>Names in back quotes, a quote inside doubled; texts in single ones.</summary>
internal static class Quoted
{
    public static string Write(string name) => $"`{name.Replace("`", "``", StringComparison.Ordinal)}`";

    /// <summary>A text as SQL has it.</summary>
    public static string Text(string text) =>
        $"'{text.Replace("\\", @"\\", StringComparison.Ordinal)
            .Replace("'", "''", StringComparison.Ordinal)
            .Replace("\0", @"\0", StringComparison.Ordinal)
            .Replace("\n", @"\n", StringComparison.Ordinal)}'";

    /// <summary>Reads a name with or without quotes; one without ends before a dot.</summary>
    public static string Read(string text, ref int at)
    {
        if (at >= text.Length || text[at] is not '`')
        {
            int end = text.IndexOf('.', at) is >= 0 and var dot ? dot : text.Length;
            string plain = text[at..end];
            at = end;
            return plain.Contains('`', StringComparison.Ordinal)
                ? throw new FormatException($"\"{text}\" has a quote in the middle of a name.")
                : plain;
        }

        var name = new System.Text.StringBuilder();
        for (at++; at < text.Length; at++)
        {
            if (text[at] is not '`')
            {
                name.Append(text[at]);
            }
            else if (at + 1 < text.Length && text[at + 1] is '`')
            {
                name.Append(text[at++]);
            }
            else
            {
                at++;
                return name.ToString();
            }
        }

        throw new FormatException($"\"{text}\" has an unterminated quote.");
    }

    /// <summary>Reads the name that ends before <paramref name="end"/>, from right to left. One without quotes begins
    /// after a dot or a dash.</summary>
    /// <returns>Null if there is none.</returns>
    public static string? ReadBack(string text, ref int end)
    {
        int last = end - 1;
        if (last < 0 || text[last] is not '`')
        {
            int start = text.AsSpan(0, end).LastIndexOfAny('.', '-', '`') + 1;
            string plain = text[start..end];
            end = start;
            return plain.Length > 0 ? plain : null;
        }

        for (int at = last - 1; at >= 0; at--)
        {
            if (text[at] is not '`')
            {
                continue;
            }

            if (at > 0 && text[at - 1] is '`')
            {
                at--; // a pair is a quote in the name
                continue;
            }

            end = at;
            string name = text[(at + 1)..last].Replace("``", "`", StringComparison.Ordinal);
            return name.Length > 0 ? name : null;
        }

        return null;
    }
}
