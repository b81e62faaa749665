namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>Leaves out parentheses that change nothing: MySQL shows <c>((`a` + (`b` * 2)))</c> of what was typed as
/// <c>a + b * 2</c>, and MariaDB does not. In doubt they stay.</summary>
internal static class ExpressionGroups
{
    /// <summary>Binds more than all operators: a single operand.</summary>
    private const int Operand = 100;

    /// <summary>Of a minus that belongs to what follows it.</summary>
    private const int Sign = 50;

    /// <summary>Of operators with more than two sides, and of those that differ between servers.</summary>
    private const int Special = 1;

    /// <summary>The tokens of an expression without those parentheses. It costs by their number, whatever the nesting.
    /// </summary>
    public static IEnumerable<Token> Needed(List<Token> tokens)
    {
        var needless = new bool[tokens.Count];

        // For each open group where it begins, and its operator that binds least.
        var open = new Stack<(int At, int Least)>([(-1, Operand)]);
        for (int at = 0; at < tokens.Count; at++)
        {
            Token token = tokens[at];
            if (token is { Kind: TokenKind.Symbol, Text: "(" } || IsWord(token, "case"))
            {
                open.Push((at, Operand));
            }
            else if (open.Count > 1 && (token is { Kind: TokenKind.Symbol, Text: ")" } || IsWord(token, "end")))
            {
                (int start, int least) = open.Pop();
                if (Binding(tokens, start - 1) < least && Binding(tokens, at + 1) <= least
                    && open.Peek().Least is not Special
                    && token.Kind is TokenKind.Symbol && tokens[start].Kind is TokenKind.Symbol)
                {
                    needless[start] = needless[at] = true;
                    Note(open, least);
                }
            }
            else
            {
                Note(open, Strength(token) ?? Operand);
            }
        }

        return tokens.Where((_, at) => !needless[at]);
    }

    private static void Note(Stack<(int At, int Least)> open, int strength)
    {
        (int start, int least) = open.Pop();
        open.Push((start, Math.Min(least, strength)));
    }

    /// <summary>How much what stands beside a group pulls at it. A name calls it, and is never let go.</summary>
    private static int Binding(List<Token> tokens, int at)
    {
        if (at < 0 || at >= tokens.Count || tokens[at] is { Kind: TokenKind.Symbol, Text: "(" or ")" or "," }
            || IsWord(tokens[at], "when") || IsWord(tokens[at], "then") || IsWord(tokens[at], "else")
            || IsWord(tokens[at], "end"))
        {
            return 0;
        }

        bool isSign = tokens[at] is { Kind: TokenKind.Symbol, Text: "-" or "+" }
            && (at is 0 || tokens[at - 1] is { Kind: TokenKind.Symbol, Text: not ")" }
                || (tokens[at - 1].Kind is TokenKind.Word && ExpressionText.IsOperator(tokens[at - 1].Text)));
        return isSign ? Sign
            : IsWord(tokens[at], "in") || Strength(tokens[at]) is not { } strength || strength <= Special ? Operand
            : strength;
    }

    /// <summary>How much an operator binds, 0 if what it is in needs its parentheses; null for an operand.</summary>
    private static int? Strength(Token token) => token switch
    {
        { Kind: TokenKind.Word } => token.Text.ToUpperInvariant() switch
        {
            "SELECT" => 0,
            "BETWEEN" or "COLLATE" or "INTERVAL" or "AS" or "BINARY" => Special,
            "OR" => 2,
            "XOR" => 3,
            "AND" => 4,
            "NOT" => 5,
            "IS" or "IN" or "LIKE" or "REGEXP" or "RLIKE" => 6,
            "DIV" or "MOD" => 10,
            _ => null,
        },
        { Kind: TokenKind.Symbol } => token.Text switch
        {
            "," => 0,
            "." => null,
            "=" or "<" or ">" or "<=" or ">=" or "<>" or "!=" or "<=>" => 6,
            "|" => 7,
            "&" => 8,
            "+" or "-" => 9,
            "*" or "/" or "%" => 10,
            _ => Special,
        },
        _ => null,
    };

    private static bool IsWord(Token token, string word) =>
        token.Kind is TokenKind.Word && token.Text.Equals(word, StringComparison.OrdinalIgnoreCase);
}
