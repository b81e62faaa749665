using Spectre.Console;
using Spectre.Console.Rendering;

namespace ActorOrchestrator.Cli.Output;

/// <summary>A report as people read it. Pure: the same report, screen and time give the same text.</summary>
/// <param name="Text">The table, each line ended.</param>
/// <param name="LeftOut">Titles of the columns that did not fit.</param>
/// <param name="IsCut">Whether long values are not whole.</param>
internal sealed record TableText(string Text, ImmutableArray<string> LeftOut, bool IsCut)
{
    private const string Bold = "\e[1m";
    private const string Normal = "\e[0m";

    /// <summary>Lays out a report: values are wrapped on a terminal, and whole lines in a file or pipe.</summary>
    public static TableText Of(Report report, Screen screen, DateTimeOffset now)
    {
        if (report.Sentence is { } sentence)
        {
            return new TableText(UserText.EscapeLines(sentence) + "\n", [], IsCut: false);
        }

        string[] titles = [.. report.Columns.Select(column => column.Title)];
        string[][] cells = [.. report.Rows.Select(row => CellsOf(row, now))];
        return report switch
        {
            { Rows: [] } => new TableText("", [], IsCut: false),
            { IsOne: true } => OfOne(titles, cells[0], screen),
            _ when screen.Width is { } width => ForTerminal(report, titles, cells, screen, width),
            _ => ForFile(report, titles, cells, screen),
        };
    }

    /// <summary>The texts of a row.</summary>
    public static string[] CellsOf(Row row, DateTimeOffset now) =>
        [.. row.Values.Select(value => Values.ForPeople(value, now))];

    /// <summary>The titles, so that they can be told from the rows with and without colours.</summary>
    public static string Head(string line, Screen screen) => screen.Colours ? Bold + line + Normal : line;

    private static TableText OfOne(string[] titles, string[] cells, Screen screen)
    {
        int first = titles.Max(title => title.Length);
        int rest = Math.Max(1, (screen.Width ?? int.MaxValue) - first - ColumnWidths.Gap);
        if (screen.Width is null)
        {
            IEnumerable<string> lines = titles.Zip(
                cells, (title, cell) => PlainTable.Line([title, cell], [first, 0], _ => false) + "\n");
            return new TableText(string.Concat(lines), [], IsCut: false);
        }

        string[] shown = [.. cells.Select(cell => Cells.Cut(cell, rest * Limits.CellLines))];
        Table table = Drawing.Table(
            [("", first, false), ("", Math.Min(rest, shown.Max(Cells.Width)), false)],
            titles.Zip(
                shown, (title, cell) => (IEnumerable<IRenderable>)[new Text(title, Drawing.Title), new Text(cell)]));
        return new TableText(Joined(table, screen), [], IsCut: !shown.SequenceEqual(cells, StringComparer.Ordinal));
    }

    private static TableText ForTerminal(Report report, string[] titles, string[][] cells, Screen screen, int width)
    {
        int[] whole = [.. titles.Select((title, i) => cells.Max(row => Math.Max(title.Length, Cells.Width(row[i]))))];
        int[] widths = ColumnWidths.Fit(report.Columns, whole, width);
        string[][] shown =
            [.. cells.Select(row => widths.Select((most, i) => Cells.Cut(row[i], most * Limits.CellLines)).ToArray())];
        Table table = Drawing.Table(
            [.. widths.Select((most, i) => (titles[i], (int?)most, IsRight(report, i)))],
            shown.Select(row => row.Select(cell => (IRenderable)new Text(cell))));
        bool isCut = shown.Zip(cells).Any(row => !row.First.SequenceEqual(
            row.Second.Take(widths.Length), StringComparer.Ordinal));
        return new TableText(Joined(table, screen), [.. titles[widths.Length..]], isCut);
    }

    private static TableText ForFile(Report report, string[] titles, string[][] cells, Screen screen)
    {
        int[] widths =
            [.. titles.Select((title, i) => PlainTable.Width(screen, cells.Select(row => row[i]).Append(title)))];

        // Once for each column: it reads all rows, and a list can have ten thousand.
        bool[] isRight = [.. titles.Select((_, i) => IsRight(report, i))];
        IEnumerable<string> lines = cells.Prepend(titles)
            .Select(row => PlainTable.Line(row, widths, i => isRight[i]) + "\n");
        return new TableText(string.Concat(lines), [], IsCut: false);
    }

    private static string Joined(Table table, Screen screen) =>
        string.Concat(Drawing.Lines(table, screen).Select(line => line + "\n"));

    private static bool IsRight(Report report, int column) =>
        report.Rows.Any(row => Values.IsNumber(row.Values[column]))
        && report.Rows.All(row => row.Values[column] is null || Values.IsNumber(row.Values[column]));
}
