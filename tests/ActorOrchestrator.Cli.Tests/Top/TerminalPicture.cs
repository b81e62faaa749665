using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.Cli.Tests.Top;

/// <summary>Lines of a terminal as an SVG picture. Pure: the same lines give the same text.</summary>
/// <remarks>Each word group has its own place and length, so that columns stay aligned in every font,
/// and bars have no gaps. The picture has a background of its own, and so reads well on light and dark pages.</remarks>
internal static partial class TerminalPicture
{
    private const int CellWidth = 8;
    private const int CellHeight = 18;
    private const int Margin = 16;
    private const string Bold = " font-weight=\"bold\"";
    private const string Font = "ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace";

    // SGR codes 30 to 37, on a dark background.
    private static readonly ImmutableArray<string> Colours =
        ["#8b949e", "#ff7b72", "#7ee787", "#e3b341", "#79c0ff", "#d2a8ff", "#76e3ea", "#c9d1d9"];

    /// <summary>Draws the lines.</summary>
    /// <param name="lines">With escape sequences for bold text and colours.</param>
    /// <param name="columns">The width of the terminal.</param>
    /// <param name="title">What people read who do not see the picture.</param>
    public static string Draw(IReadOnlyList<string> lines, int columns, string title)
    {
        int width = (columns * CellWidth) + (2 * Margin);
        int height = (lines.Count * CellHeight) + (2 * Margin);
        var svg = new StringBuilder();
        svg.Append(CultureInfo.InvariantCulture, $"""
            <svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}">
            <title>{WebUtility.HtmlEncode(title)}</title>
            <style>text {"{"} font-family: {Font}; font-size: 13px {"}"}</style>
            <rect x="1" y="1" width="{width - 2}" height="{height - 2}" rx="8" fill="#0d1117" stroke="#6e7681"/>

            """);
        for (int row = 0; row < lines.Count; row++)
        {
            DrawLine(svg, lines[row], Margin + (row * CellHeight) + 13);
        }

        return svg.Append("</svg>\n").ToString();
    }

    private static void DrawLine(StringBuilder svg, string line, int y)
    {
        int column = 0;
        string style = Style("0", "");
        foreach (Match part in Parts().Matches(line))
        {
            if (part.Groups["codes"] is { Success: true } codes)
            {
                style = codes.Value.Split(';').Aggregate(style, (before, code) => Style(code, before));
                continue;
            }

            // SVG drops blanks at both ends, so they must not count for the length.
            string text = part.Value.Trim();
            if (text is not "")
            {
                int first = column + part.Value.IndexOf(text, StringComparison.Ordinal);
                svg.Append(CultureInfo.InvariantCulture, $"<text x=\"{Margin + (first * CellWidth)}\" y=\"{y}\" ")
                    .Append(CultureInfo.InvariantCulture, $"textLength=\"{text.Length * CellWidth}\" ")
                    .Append("lengthAdjust=\"spacingAndGlyphs\" ")
                    .Append(CultureInfo.InvariantCulture, $"{style}>{WebUtility.HtmlEncode(text)}</text>\n");
            }

            column += part.Length;
        }
    }

    private static string Style(string code, string before) => code switch
    {
        "1" => before + Bold,
        ['3' or '9', >= '0' and <= '7' and var colour] =>
            $"fill=\"{Colours[colour - '0']}\"{(before.EndsWith(Bold, StringComparison.Ordinal) ? Bold : "")}",
        _ => $"fill=\"{Colours[^1]}\"",
    };

    // An escape sequence, two blanks or more, or words with one blank between them.
    [GeneratedRegex(@"\e\[(?<codes>[\d;]*)m| {2,}|(?:[^ \e]| (?! ))+")]
    private static partial Regex Parts();
}
