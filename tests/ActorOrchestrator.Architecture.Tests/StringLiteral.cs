using System.Text.RegularExpressions;

namespace ActorOrchestrator.Architecture.Tests;

/// <summary>A string literal of a source file; literals that are joined by <c>+</c> count as one.</summary>
/// <param name="Text">What is between the quotes, interpolated expressions included.</param>
/// <param name="Before">The source before it.</param>
/// <param name="After">The source after it.</param>
internal sealed partial record StringLiteral(string Text, ReadOnlyMemory<char> Before, ReadOnlyMemory<char> After)
{
    public int Line => Before.Span.Count('\n') + 1;

    public static IEnumerable<StringLiteral> In(SourceFile source)
    {
        string code = string.Join('\n', source.Lines);
        return from token in Token.Matches(code)
               where token.Groups["text"].Success
               select new StringLiteral(
                   string.Concat(token.Groups["text"].Captures.Select(part => part.Value)),
                   code.AsMemory(0, token.Index),
                   code.AsMemory(token.Index + token.Length));
    }

    // Comments and characters are matched too, so that a quote in them does not start a literal.
    [GeneratedRegex(
        """
        //[^\n]* | /\*.*?\*/ | '(\\.|[^'\\])'
        | \$*(?<quotes>"{3,})(?<text>.*?)\k<quotes>
        | \$?@\$?"(?<text>(""|[^"])*)"
        | (
            ( \$"(?<text>(?>\\.|\{\{|\{(\{[^{}]*\}|[^{}])*\}|[^"\\])*)" | "(?<text>(\\.|[^"\\])*)" )
            (\s*\+\s*(?=\$?"(?!"")))?
          )+
        """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline)]
    private static partial Regex Token { get; }
}
