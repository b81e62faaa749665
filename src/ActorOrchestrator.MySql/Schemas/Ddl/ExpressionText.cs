using System.Collections.Frozen;
using System.Text;

namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>Expressions are not evaluated here, only compared: one text for those that differ in nothing but blanks,
/// quotes, capitals, and parentheses that change nothing.</summary>
internal static class ExpressionText
{
    // A column of such a name needs its quotes; any other does not.
    private static readonly FrozenSet<string> Operators = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase, "and", "or", "not", "xor", "is", "null", "in", "like", "between", "case",
        "when", "then", "else", "div", "mod", "true", "false", "interval", "regexp", "rlike", "binary", "collate", "as",
        "exists");

    /// <summary>Functions with two names: MariaDB shows the other one than MySQL, whatever was typed.</summary>
    private static readonly FrozenDictionary<string, string> Functions =
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["lcase"] = "lower",
            ["ucase"] = "upper",
            ["substr"] = "substring",
            ["mid"] = "substring",
            ["character_length"] = "char_length",
            ["octet_length"] = "length",
            ["current_timestamp"] = "now",
            ["current_date"] = "curdate",
            ["current_time"] = "curtime",
        }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Whether a word is no name of a column, unless it is quoted.</summary>
    public static bool IsOperator(string word) => Operators.Contains(word);

    /// <summary>Reads what stands in parentheses.</summary>
    public static string Read(DdlReader reader)
    {
        if (!reader.Is("("))
        {
            throw reader.Expected("(");
        }

        List<Token> tokens = Enclosed(reader);
        return tokens.Count > 2 ? Write(tokens[1..^1]) : throw reader.Expected("an expression in the parentheses");
    }

    /// <summary>Reads a column, or a call with what stands in its parentheses.</summary>
    public static string ReadTerm(DdlReader reader)
    {
        List<Token> tokens = [reader.Any()];
        if (reader.Is("("))
        {
            tokens.AddRange(Enclosed(reader));
        }

        return Write(tokens);
    }

    /// <summary>A column's name as expressions have it.</summary>
    public static string Name(string column) => Write(new Token(TokenKind.Name, column, 0));

    /// <summary>All tokens from a parenthesis to the one that ends it.</summary>
    private static List<Token> Enclosed(DdlReader reader)
    {
        List<Token> tokens = [];
        int depth = 0;
        do
        {
            Token token = reader.IsAtEnd ? throw reader.Expected(")") : reader.Any();
            depth += token switch
            {
                { Kind: TokenKind.Symbol, Text: "(" } => 1,
                { Kind: TokenKind.Symbol, Text: ")" } => -1,
                _ => 0,
            };
            tokens.Add(token);
        }
        while (depth > 0);
        return tokens;
    }

    private static string Write(List<Token> tokens)
    {
        var text = new StringBuilder();
        Token before = default;
        foreach (Token token in ExpressionGroups.Needed(Plain(tokens)))
        {
            _ = text.Append(text.Length > 0 && IsApart(before, token) ? " " : "").Append(Write(token));
            before = token;
        }

        return text.ToString();
    }

    /// <summary>MySQL shows the charset of each text, as in _utf8mb4'a', and MariaDB has MOD for %.</summary>
    private static List<Token> Plain(List<Token> tokens)
    {
        List<Token> plain = [];
        for (int at = 0; at < tokens.Count; at++)
        {
            Token next = at + 1 < tokens.Count ? tokens[at + 1] : default;
            if (tokens[at] is { Kind: TokenKind.Word, Text: ['_', ..] } && next.Kind is TokenKind.Text)
            {
                continue;
            }

            plain.Add(tokens[at].Kind is TokenKind.Word ? Plain(tokens[at], isCall: next.Text is "(") : tokens[at]);
        }

        return plain;
    }

    private static Token Plain(Token word, bool isCall)
    {
        string text = word.Text.ToLowerInvariant();
        return isCall ? word with { Text = Functions.GetValueOrDefault(text, text) }
            : text is "mod" ? word with { Kind = TokenKind.Symbol, Text = "%" }
            : word with { Text = text };
    }

    private static bool IsApart(Token before, Token token) =>
        token is not { Kind: TokenKind.Symbol, Text: ")" or "," or "." }
        && before is not { Kind: TokenKind.Symbol, Text: "(" or "." }
        && !(before.Kind is TokenKind.Word && token is { Kind: TokenKind.Symbol, Text: "(" });

    private static string Write(Token token) => token.Kind switch
    {
        TokenKind.Text => Quoted.Text(token.Text),
        TokenKind.Name when !IsPlain(token.Text) => Quoted.Write(token.Text.ToLowerInvariant()),
        TokenKind.Name or TokenKind.Word => token.Text.ToLowerInvariant(),
        _ => token.Text,
    };

    private static bool IsPlain(string name) =>
        name.Length > 0 && !IsOperator(name) && !char.IsAsciiDigit(name[0])
        && name.All(character => char.IsAsciiLetterOrDigit(character) || character is '_' or '$');
}
