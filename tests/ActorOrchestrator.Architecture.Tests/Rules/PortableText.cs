using System.Text.RegularExpressions;

namespace ActorOrchestrator.Architecture.Tests.Rules;

/// <summary>Text is the same on every machine: it has no path of one of them.</summary>
internal static partial class PortableText
{
    /// <summary>A file with a zero byte is not text.</summary>
    public static bool IsText(string content) => !content.Contains('\0', StringComparison.Ordinal);

    public static IEnumerable<string> Violations(string path, string content) =>
        OfOneMachine.Matches(content).Select(match => $"{path}: {match.Value} is a path of one machine.");

    // The home folder in containers of .NET is the same on every machine.
    [GeneratedRegex(
        @"(?<![\w.:/-])(?!/home/app\b)(/(home|root|work|Users|mnt)|[A-Z]:\\Users)[/\\]\w+",
        RegexOptions.ExplicitCapture)]
    private static partial Regex OfOneMachine { get; }
}
