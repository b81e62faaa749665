using System.Text;

namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>Cuts a statement into tokens. Comments are left out, except those that MySQL executes.</summary>
internal sealed class Tokenizer(string sql, TextModes modes = TextModes.None)
{
    private static readonly ImmutableArray<string> Operators =
        ["<=>", "->>", "<=", ">=", "<>", "!=", "||", "&&", "->", "<<", ">>", ":="];

    /// <summary>Versions that no server has: what is marked by them is for none.</summary>
    private static readonly ImmutableArray<string> NoVersion = ["99999", "999999"];

    private int _at;

    /// <summary>The next token; <see cref="TokenKind.End"/> behind the last one.</summary>
    /// <exception cref="DdlException">AO-DDL-5204: a quote or comment does not end.</exception>
    public Token Read()
    {
        int before = _at;
        SkipBlanks();
        if (_at >= sql.Length)
        {
            return new Token(TokenKind.End, "", sql.Length + 1);
        }

        int start = _at;
        (TokenKind kind, string text) = sql[_at] switch
        {
            char quote when IsOfName(quote) => (TokenKind.Name, Quotation()),
            '\'' or '"' => (TokenKind.Text, Quotation()),
            _ when NumberEnd() is var end && end > _at => (TokenKind.Number, Until(end)),
            char first when IsOfWord(first) => (TokenKind.Word, While(IsOfWord)),
            _ => (TokenKind.Symbol, Symbol()),
        };
        return new Token(kind, text, start + 1) { IsAttached = start == before, End = _at };
    }

    private static bool IsOfWord(char character) =>
        char.IsAsciiLetterOrDigit(character) || character is '_' or '$' or '@' or >= '\u0080';

    private bool IsOfName(char quote) => quote is '`' || (quote is '"' && modes.HasFlag(TextModes.AnsiQuotes));

    private bool StartsWith(string text) => string.CompareOrdinal(sql, _at, text, 0, text.Length) is 0;

    private string While(Func<char, bool> belongs)
    {
        int start = _at;
        while (_at < sql.Length && belongs(sql[_at]))
        {
            _at++;
        }

        return sql[start.._at];
    }

    private void SkipBlanks()
    {
        while (_at < sql.Length)
        {
            if (char.IsWhiteSpace(sql[_at]))
            {
                _at++;
            }
            else if (sql[_at] is '#' || (StartsWith("--") && (_at + 2 == sql.Length || sql[_at + 2] <= ' ')))
            {
                _ = While(character => character is not '\n');
            }
            else if (StartsWith("/*"))
            {
                SkipComment();
            }
            else if (StartsWith("*/"))
            {
                _at += 2;
            }
            else
            {
                return;
            }
        }
    }

    /// <summary>Servers execute what stands in <c>/*!80016 … */</c>, and MariaDB also what stands in
    /// <c>/*M!100301 … */</c>: there, only the marks are blanks.</summary>
    private void SkipComment()
    {
        int start = _at;
        int mark = StartsWith("/*!") ? 3 : StartsWith("/*M!") ? 4 : 0;
        _at += mark;
        if (mark > 0 && !NoVersion.Contains(While(char.IsAsciiDigit), StringComparer.Ordinal))
        {
            return;
        }

        int end = sql.IndexOf("*/", start + 2, StringComparison.Ordinal);
        _at = end < 0 ? throw Endless("comment", start) : end + 2;
    }

    /// <summary>Where a number that begins here ends; here if there is none: <c>1a</c> is a name.</summary>
    private int NumberEnd()
    {
        int whole = DigitsFrom(_at);
        int end = At(whole) is '.' ? DigitsFrom(whole + 1) : whole;
        if (end == _at || (end == _at + 1 && At(_at) is '.'))
        {
            return _at;
        }

        int exponent = At(end) is 'e' or 'E' ? end + (At(end + 1) is '+' or '-' ? 2 : 1) : end;
        end = DigitsFrom(exponent) > exponent ? DigitsFrom(exponent) : end;
        return IsOfWord(At(end)) ? _at : end;
    }

    private int DigitsFrom(int start)
    {
        while (char.IsAsciiDigit(At(start)))
        {
            start++;
        }

        return start;
    }

    private char At(int index) => index < sql.Length ? sql[index] : '\0';

    private string Until(int end)
    {
        int start = _at;
        _at = end;
        return sql[start..end];
    }

    private string Symbol()
    {
        string? longer = "<>!|&-:".Contains(sql[_at], StringComparison.Ordinal)
            ? Operators.FirstOrDefault(StartsWith)
            : null;
        string symbol = longer ?? sql[_at].ToString();
        _at += symbol.Length;
        return symbol;
    }

    private string Quotation()
    {
        int start = _at;
        char quote = sql[_at++];
        var text = new StringBuilder();
        while (_at < sql.Length)
        {
            char next = sql[_at++];
            bool isDoubled = next == quote && _at < sql.Length && sql[_at] == quote;
            if (next == quote && !isDoubled)
            {
                return text.ToString();
            }

            bool isEscape = next is '\\' && !IsOfName(quote) && _at < sql.Length
                && !modes.HasFlag(TextModes.NoBackslashEscapes);
            if (isEscape && sql[_at] is '%' or '_')
            {
                // The backslash is for LIKE.
                _ = text.Append(next);
            }

            _ = text.Append(isEscape ? Unescape(sql[_at]) : next);
            _at += isEscape || isDoubled ? 1 : 0;
        }

        throw Endless("quote", start);
    }

    private static char Unescape(char character) => character switch
    {
        '0' => '\0',
        'b' => '\b',
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        'Z' => '\u001A',
        _ => character,
    };

    private static DdlException Endless(string what, int start) =>
        new("AO-DDL-5204", $"The {what} at character {start + 1} is not terminated.");
}
