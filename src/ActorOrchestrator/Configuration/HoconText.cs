namespace ActorOrchestrator.Configuration;

/// <summary>A place in a HOCON text, which moves by the words that the parser of Akka.NET knows. Pure.</summary>
/// <param name="text">Ends with a line break: that parser overlooks a sign that is the last letter.</param>
internal sealed class HoconText(string text)
{
    private const string Quotes = "\"\"\"";

    private int _line = 1;
    private int _lineAt;

    public int At { get; private set; }

    /// <summary>The letter here; 0 at the end.</summary>
    public char Now => At < text.Length ? text[At] : '\0';

    public bool IsAtEnd => At >= text.Length;

    /// <summary>From 1.</summary>
    public int Line
    {
        get
        {
            // Counted on from where it was asked last: each key asks.
            _line += text.AsSpan(_lineAt, At - _lineAt).Count('\n');
            _lineAt = At;
            return _line;
        }
    }

    private bool IsAtComment => Now == '#' || IsAt("//");

    // What HOCON reserves.
    private bool IsAtSign => Now == '\0' || IsAtComment || "$\"{}[]:=,#`^?!@*&\\".Contains(Now);

    public override string ToString() => IsAtEnd ? "the end" : $"\"{Now}\" in line {Line}";

    public bool Take(char expected) => Take(expected.ToString());

    public bool Take(string expected)
    {
        bool isThere = IsAt(expected);
        At += isThere ? expected.Length : 0;
        return isThere;
    }

    public void SkipSpace()
    {
        while (char.IsWhiteSpace(Now) || IsAtComment)
        {
            At = IsAtComment ? text.IndexOf('\n', At) : At + 1;
        }
    }

    /// <summary>A part of a key, up to a dot or a sign; empty if there is none.</summary>
    public string Key()
    {
        int start = At;
        if (Now == '"')
        {
            SkipQuoted("\"");
            return text[(start + 1)..(At - 1)];
        }

        while (!IsAtSign && Now != '.')
        {
            At++;
        }

        return text[start..At].Trim();
    }

    /// <summary>A part of a value that has no quotes; empty if there is none.</summary>
    public string Word()
    {
        int start = At;
        while (!IsAtSign && !char.IsWhiteSpace(Now))
        {
            At++;
        }

        return text[start..At];
    }

    public void SkipQuoted() => SkipQuoted(IsAt(Quotes) ? Quotes : "\"");

    private void SkipQuoted(string quotes)
    {
        int line = Line;
        At += quotes.Length;
        while (!Take(quotes))
        {
            // Between three quotes a backslash is a letter.
            At += Now == '\\' && quotes.Length == 1 ? 2 : 1;
            if (At >= text.Length)
            {
                throw new FormatException($"The quotes that begin in line {line} are not closed.");
            }
        }
    }

    private bool IsAt(string word) => text.AsSpan(At).StartsWith(word, StringComparison.Ordinal);
}
