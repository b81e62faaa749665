using System.Text.RegularExpressions;

namespace ActorOrchestrator.Architecture.Tests.Rules;

/// <summary>A table that quotes measurements has the figures of their source.</summary>
internal static partial class QuotedFigures
{
    /// <summary>The rows whose figures are not together on a line of the source. A row's first cell names it.</summary>
    public static IEnumerable<string> Violations(IEnumerable<string> rows, string source)
    {
        string[][] lines = [.. source.Split('\n').Select(FiguresIn)];
        return from row in rows
               let figures = FiguresIn(row[row.IndexOf('|', startIndex: 1)..])
               where !Array.Exists(lines, line => !figures.Except(line, StringComparer.Ordinal).Any())
               select $"No line of the source has the figures of {row}";
    }

    private static string[] FiguresIn(string text) => [.. Figure.Matches(text).Select(match => match.Value)];

    [GeneratedRegex(@"\d+([.,]\d+)*", RegexOptions.ExplicitCapture)]
    private static partial Regex Figure { get; }
}
