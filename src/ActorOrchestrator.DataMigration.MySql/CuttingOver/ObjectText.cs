namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Compares and rewrites the CREATE statements of views, routines, triggers and events. Pure.</summary>
/// <remarks>Servers keep the body of a program as it was written, but print its head, and all of a view, in their own
/// way.</remarks>
internal static class ObjectText
{
    /// <summary>The keywords of a view that all releases print alike.</summary>
    private static readonly ImmutableHashSet<string> StableWords = ImmutableHashSet.Create(
        StringComparer.Ordinal, "INVOKER", "DISTINCT", "LEFT", "WHERE", "AND", "OR", "LIKE", "BETWEEN", "CASE", "GROUP",
        "HAVING", "ORDER", "DESC", "LIMIT", "UNION", "ALL", "COUNT", "SUM", "MIN", "MAX", "AVG", "CONCAT", "CHECK");

    /// <summary>What two statements must share to define the same object, whoever its definer is.</summary>
    /// <param name="kind">Of the object.</param>
    /// <param name="text">As SHOW CREATE prints it.</param>
    /// <param name="schema">Of the object; servers may or may not print it.</param>
    /// <param name="isSameRelease">Whether both servers print a view alike. Otherwise only the set of its names,
    /// literals and common operators counts.</param>
    /// <exception cref="DdlException">The text cannot be read.</exception>
    public static List<string> Essence(ObjectKind kind, ProgramText text, string schema, bool isSameRelease)
    {
        var reader = new DdlReader(text.Sql, text.Modes);
        List<Token> tokens = [];
        while (!reader.IsAtEnd && !reader.Take(kind.ToString().ToUpperInvariant()))
        {
            if (reader.Any() is { Kind: TokenKind.Word, Text: "INVOKER" } security)
            {
                tokens.Add(security);
            }
        }

        _ = reader.Take("IF", "NOT", "EXISTS");
        while (!reader.IsAtEnd)
        {
            if (!SkipVariation(reader, kind, schema, tokens))
            {
                tokens.Add(reader.Any());
            }
        }

        if (tokens is [.., { Kind: TokenKind.Symbol, Text: ";" }])
        {
            tokens.RemoveAt(tokens.Count - 1);
        }

        // MariaDB repeats an expression where MySQL names its alias.
        return kind is ObjectKind.View && !isSameRelease
            ? [.. new SortedSet<string>(Stable(tokens).Select(Spelling), StringComparer.Ordinal)]
            : [.. tokens.Select(Spelling)];
    }

    /// <summary>The CREATE EVENT statement of an event that does not run yet.</summary>
    public static string Disabled(string createEvent)
    {
        var reader = new DdlReader(createEvent);
        while (!reader.IsAtEnd && !reader.Take("PRESERVE"))
        {
            _ = reader.Any();
        }

        int mark = reader.Mark;
        if (!SkipStatus(reader))
        {
            throw reader.Expected("ENABLE or DISABLE");
        }

        Range status = reader.PlaceSince(mark);
        return $"{createEvent[..status.Start]}DISABLE{createEvent[status.End..]}";
    }

    /// <summary>The statement that starts an event. Without DEFINER, the event would get the task's account.</summary>
    public static string Enabling(string createEvent, TableName name)
    {
        var reader = new DdlReader(createEvent);
        int start = reader.Any().End;
        while (!reader.IsAtEnd && !reader.Is("EVENT"))
        {
            _ = reader.Any();
        }

        return $"ALTER{createEvent[start..reader.Any().End]} {name} ENABLE";
    }

    /// <summary>The account in the head of a CREATE statement, as it is written there; null if there is none.</summary>
    public static string? DefinerOf(ObjectKind kind, ProgramText text)
    {
        var reader = new DdlReader(text.Sql, text.Modes);
        while (!reader.IsAtEnd && !reader.Is(kind.ToString().ToUpperInvariant()))
        {
            if (reader.Take("DEFINER", "="))
            {
                // A role has no host.
                int mark = reader.Mark;
                _ = reader.Any();
                if (reader.Take("@"))
                {
                    _ = reader.Any();
                }

                return reader.Since(mark);
            }

            _ = reader.Any();
        }

        return null;
    }

    /// <summary>A statement that a server checks like the CREATE of a trigger or an event, and then refuses: the
    /// trigger gets a table that does not exist, and the event is altered under a name that does not exist.</summary>
    /// <param name="kind">Trigger or event.</param>
    /// <param name="text">The CREATE statement. Its definer is left out.</param>
    /// <param name="absent">In the schema of the object.</param>
    public static string Doomed(ObjectKind kind, ProgramText text, TableName absent)
    {
        var reader = new DdlReader(text.Sql, text.Modes);
        while (!reader.IsAtEnd && !reader.Take(kind.ToString().ToUpperInvariant()))
        {
            _ = reader.Any();
        }

        _ = reader.Take("IF", "NOT", "EXISTS");
        int nameEnd = SkipName(reader);
        if (kind is ObjectKind.Event)
        {
            return $"ALTER EVENT {absent} {text.Sql[nameEnd..]}";
        }

        int timingEnd = nameEnd;
        while (!reader.IsAtEnd && !reader.Take("ON"))
        {
            timingEnd = reader.Any().End;
        }

        return $"CREATE TRIGGER {absent} {text.Sql[nameEnd..timingEnd]} ON {absent} {text.Sql[SkipName(reader)..]}";
    }

    /// <returns>Where the name ends.</returns>
    private static int SkipName(DdlReader reader)
    {
        Token first = reader.Any();
        return reader.Take(".") ? reader.Any().End : first.End;
    }

    private static bool SkipStatus(DdlReader reader) => reader.Take("DISABLE", "ON", "SLAVE")
        || reader.Take("DISABLE", "ON", "REPLICA") || reader.Take("DISABLE") || reader.Take("ENABLE");

    /// <summary>Skips what two servers may print differently for one object.</summary>
    private static bool SkipVariation(DdlReader reader, ObjectKind kind, string schema, List<Token> tokens)
    {
        Token next = reader.Next;
        bool isName = next.Kind is TokenKind.Word or TokenKind.Name;
        bool isSchema = isName && next.Text.Equals(schema, StringComparison.OrdinalIgnoreCase) && reader.Is(".", 1);
        bool isOrder = kind is ObjectKind.Trigger && tokens is [.., { Text: var last }]
            && last.Equals("ROW", StringComparison.OrdinalIgnoreCase)
            && (reader.Is("FOLLOWS") || reader.Is("PRECEDES"));
        if (isSchema || isOrder)
        {
            _ = (reader.Any(), reader.Any());
            return true;
        }

        if (kind is ObjectKind.View && next is { Kind: TokenKind.Word, Text: ['_', ..] })
        {
            _ = reader.Any(); // The character set of a literal.
            return true;
        }

        // MariaDB adds it to each EXISTS.
        if (kind is ObjectKind.View && reader.Is("LIMIT") && reader.Peek(1).Text is "1" && reader.Is(")", 2))
        {
            _ = (reader.Any(), reader.Any());
            return true;
        }

        if (kind is ObjectKind.Function && reader.Take("RETURNS"))
        {
            ReadReturnType(reader, tokens);
            return true;
        }

        return kind is ObjectKind.Event && tokens is [.., { Text: "PRESERVE" }] && SkipStatus(reader);
    }

    private static void ReadReturnType(DdlReader reader, List<Token> tokens)
    {
        Token type = reader.Any();
        tokens.Add(type.Text is "json" ? type with { Text = "longtext" } : type);
        if (type.Text.EndsWith("int", StringComparison.Ordinal) || type.Text is "year")
        {
            _ = reader.SkipEnclosed();
        }
        else if (reader.Is("("))
        {
            while (!reader.IsAtEnd && tokens[^1] is not { Kind: TokenKind.Symbol, Text: ")" })
            {
                tokens.Add(reader.Any());
            }
        }

        while (reader.Take("CHARSET") || reader.Take("COLLATE"))
        {
            _ = reader.Any();
        }
    }

    // Releases add parentheses, spell functions differently, and compare a bare value with 0.
    private static IEnumerable<Token> Stable(List<Token> tokens) => tokens
        .Select(token => token is { Kind: TokenKind.Word, Text: "true" } ? new Token(TokenKind.Number, "1", 0) : token)
        .Where((token, at) => token.Kind switch
        {
            TokenKind.Word => StableWords.Contains(token.Text.ToUpperInvariant()),
            TokenKind.Number => token.Text is not "0",
            TokenKind.Symbol => token.Text is "+" or "-" or "*" or "/" || IsOrdering(tokens, at),
            _ => true,
        });

    // An operator has a token for each character.
    private static bool IsOrdering(List<Token> tokens, int at)
    {
        string around = string.Concat(
            tokens.Skip(at - 1).Take(3).Select(token => token.Kind is TokenKind.Symbol ? token.Text : " "));
        return tokens[at].Text is "<" or ">" or "=" && around.AsSpan().ContainsAny('<', '>')
            && !around.Contains("<>", StringComparison.Ordinal);
    }

    private static string Spelling(Token token) =>
        token.Kind is TokenKind.Text ? $"'{token.Text}" : token.Text.ToUpperInvariant();
}
