using System.Text.RegularExpressions;

namespace ActorOrchestrator.Architecture.Tests.Rules;

/// <summary>Texts for users avoid the words that make a sentence vague or foreign.</summary>
internal static partial class FillerWords
{
    /// <summary>The filler words in a file's string literals.</summary>
    public static IEnumerable<string> Violations(SourceFile source) =>
        from literal in StringLiteral.In(source)
        from match in Filler.Matches(literal.Text)
        select $"{source.Path}:{literal.Line}: \"{match.Value}\" in a text; use plain English.";

    // "There is no leader" and "is no longer" are plain English; "'x' is no flag" is not.
    [GeneratedRegex(
        @"\b(nobody|somebody|whoever|anew|meanwhile|goes on|(?<!\bthere )(is|are) no(?! longer))\b",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        10_000)]
    private static partial Regex Filler { get; }
}
