using Spectre.Console;
using Spectre.Console.Rendering;

namespace ActorOrchestrator.Cli.Output;

/// <summary>A report as people read it. Pure: the same report, screen and time give the same text.</summary>
/// <param name="Parts">Of the table, each with its line end. Those of a long list are made when they are read.</param>
/// <param name="LeftOut">Titles of the columns that did not fit.</param>
/// <param name="IsCut">Whether long values are not whole.</param>
internal sealed record TableText(IEnumerable<string> Parts, ImmutableArray<string> LeftOut, bool IsCut)
{
    // A drawn table needs 8 KB for each row, and nothing appears until all are drawn.
    private const int MaxDrawnRows = 1_000;

    private const string Bold = "\e[1m";
    private const string Normal = "\e[0m";

    public string Text => string.Concat(Parts);

    /// <summary>Lays out a report: values are wrapped on a terminal, and whole lines in a file, a pipe or a long list.
    /// </summary>
    public static TableText Of(Report report, Screen screen, DateTimeOffset now)
    {
        if (report.Sentence is { } sentence)
        {
            return new TableText([UserText.EscapeLines(sentence) + "\n"], [], IsCut: false);
        }

        string[] titles = [.. report.Columns.Select(column => column.Title)];
        return report switch
        {
            { Rows: [] } => new TableText([], [], IsCut: false),
            { IsOne: true } => OfOne(titles, CellsOf(report.Rows[0], now), screen),
            _ when screen.Width is { } width && report.Rows.Count <= MaxDrawnRows =>
                ForTerminal(report, titles, [.. report.Rows.Select(row => CellsOf(row, now))], screen, width),
            _ => ForFile(report, titles, screen, now),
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
            return new TableText(lines, [], IsCut: false);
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
        bool[] isRight = FindNumberColumns(report);
        Table table = Drawing.Table(
            [.. widths.Select((most, i) => (titles[i], (int?)most, isRight[i]))],
            shown.Select(row => row.Select(cell => (IRenderable)new Text(cell))));
        bool isCut = shown.Zip(cells).Any(row => !row.First.SequenceEqual(
            row.Second.Take(widths.Length), StringComparer.Ordinal));
        return new TableText(Joined(table, screen), [.. titles[widths.Length..]], isCut);
    }

    private static TableText ForFile(Report report, string[] titles, Screen screen, DateTimeOffset now)
    {
        IEnumerable<string[]> cells = report.Rows.Select(row => CellsOf(row, now)).Prepend(titles);
        int[] widths = new int[titles.Length];
        foreach (string[] row in cells)
        {
            PlainTable.Widen(widths, row, screen);
        }

        bool[] isRight = FindNumberColumns(report);
        return new TableText(cells.Select(row => PlainTable.Line(row, widths, i => isRight[i]) + "\n"), [], IsCut: false);
    }

    private static IEnumerable<string> Joined(Table table, Screen screen) =>
        Drawing.Lines(table, screen).Select(line => line + "\n");

    private static bool[] FindNumberColumns(Report report)
    {
        bool?[] hasOnlyNumbers = new bool?[report.Columns.Length];
        foreach (Row row in report.Rows)
        {
            for (int column = 0; column < hasOnlyNumbers.Length; column++)
            {
                if (row.Values[column] is { } value && hasOnlyNumbers[column] is not false)
                {
                    hasOnlyNumbers[column] = Values.IsNumber(value);
                }
            }
        }

        return [.. hasOnlyNumbers.Select(column => column is true)];
    }
}
