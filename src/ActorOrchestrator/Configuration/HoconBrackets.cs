using System.Text.RegularExpressions;

namespace ActorOrchestrator.Configuration;

/// <summary>Refuses the typos that Akka's parser does not report. It ignores all that follows a surplus <c>}</c>, and
/// fills the memory at a list that is not closed or has a reserved sign. Pure.</summary>
internal static partial class HoconBrackets
{
    // Texts, comments and substitutions are matched only so that the signs in them are passed over.
    [GeneratedRegex(
        """"(?s:""".*?""")|"(\\.|[^"\\])*"|(#|//).*|\$\{[^}]*\}|(?<sign>[\[\]{}:=$@!?*&^`\\])"""",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking, Timeout.Infinite)]
    private static partial Regex Signs { get; }

    /// <exception cref="FormatException">The text has such a typo.</exception>
    public static void Check(string text)
    {
        Stack<Match> open = [];
        foreach (Match sign in Signs.Matches(text).Where(match => match.Groups["sign"].Success))
        {
            string? inside = open.TryPeek(out Match? last) ? last.Value : null;
            if (sign.Value is "[" or "{")
            {
                open.Push(sign);
            }
            else if ((inside, sign.Value) is ("[", "]") or ("{", "}"))
            {
                open.Pop();
            }
            else if (inside is "[" || sign.Value is "]" or "}")
            {
                throw new FormatException($"Line {LineOf(sign)} has an unexpected {sign.Value}.");
            }
        }

        if (open.TryPeek(out Match? unclosed))
        {
            throw new FormatException($"The {unclosed.Value} in line {LineOf(unclosed)} is not closed.");
        }

        int LineOf(Match match) => text.AsSpan(0, match.Index).Count('\n') + 1;
    }
}
