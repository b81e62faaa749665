using System.Text.RegularExpressions;

namespace ActorOrchestrator.Architecture.Tests.Rules;

/// <summary>Code decides by type, enum or named error, never by a literal error code.</summary>
internal static partial class Decisions
{
    /// <summary>The literal codes that a file compares with, matches or searches for.</summary>
    public static IEnumerable<string> Violations(SourceFile source) =>
        from literal in StringLiteral.In(source)
        where literal.Text.StartsWith("AO-", StringComparison.Ordinal)
            && (ComparisonBefore.IsMatch(literal.Before.Span) || ComparisonAfter.IsMatch(literal.After.Span))
        select $"{source.Path}:{literal.Line}: compares with \"{literal.Text}\"; use a type, an enum or a named error.";

    [GeneratedRegex(
        """
        ( \b(is|not|or|case)[\s(]* | [=!]=
        | \b(Contains|StartsWith|EndsWith|IndexOf|Equals)\(([\w.?!\s]+,)?
        | \{[^{}();]*Code: )\s*\z
        """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace | RegexOptions.RightToLeft)]
    private static partial Regex ComparisonBefore { get; }

    [GeneratedRegex(@"\A\s*(=>|[=!]=|(or|when)\b|\.Equals\()", RegexOptions.ExplicitCapture)]
    private static partial Regex ComparisonAfter { get; }
}
