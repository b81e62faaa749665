using System.Text.Json.Nodes;

namespace ActorOrchestrator.Cli.Output;

/// <summary>Writes reports in the form that was asked for.</summary>
/// <param name="format">The form.</param>
/// <param name="screen">What a table must fit.</param>
/// <param name="output">Results.</param>
/// <param name="notes">What people are told besides.</param>
/// <param name="time">Times are relative to it.</param>
internal sealed class Printer(
    OutputFormat format, Screen screen, TextWriter output, TextWriter notes, TimeProvider time)
{
    /// <summary>The form.</summary>
    public OutputFormat Format => format;

    /// <summary>Writes a whole result.</summary>
    public void Print(Report report)
    {
        switch (format)
        {
            case OutputFormat.Json:
                JsonText.WriteJson(report, output);
                break;
            case OutputFormat.Yaml:
                JsonText.WriteYaml(report, output);
                break;
            default:
                foreach (string part in format is OutputFormat.Plain ? report.Rows.Select(Plain) : Table(report))
                {
                    output.Write(part);
                }

                break;
        }

        output.Flush();
        if (format is OutputFormat.Table && report.Note is { } note)
        {
            notes.WriteLine(UserText.EscapeLines(note));
        }
    }

    /// <summary>Writes text as it is, whatever the form.</summary>
    public void Raw(string text)
    {
        output.Write(text);
        output.Flush();
    }

    /// <summary>Begins a result that comes row by row.</summary>
    public RowStream Begin(params ImmutableArray<Column> columns) => new(this, columns);

    private static string Plain(Row row) => string.Join('\t', row.Values.Select(Values.Plain)) + "\n";

    private IEnumerable<string> Table(Report report)
    {
        var table = TableText.Of(report, screen, time.GetUtcNow());
        if (!table.LeftOut.IsEmpty)
        {
            string names = string.Join(", ", table.LeftOut.Select(name => name.Replace(' ', Wrapping.Blank)));
            string note = $"Columns that do not fit: {names}. -o{Wrapping.Blank}plain shows all.";
            Wrapping.Lines(note, screen.Width ?? int.MaxValue).ForEach(notes.WriteLine);
        }
        else if (table.IsCut)
        {
            notes.WriteLine("Long values are truncated. -o plain shows them in full.");
        }

        return table.Parts.Concat(report.Lines.Select(line => UserText.Escape(line) + "\n"));
    }

    /// <summary>A result that comes row by row: what was written is not touched again.</summary>
    internal sealed class RowStream(Printer printer, ImmutableArray<Column> columns)
    {
        private int[]? _widths;

        /// <summary>Writes rows that came together.</summary>
        /// <param name="rows">For people and tools.</param>
        /// <param name="document">What JSON and YAML show; null for an object of each row.</param>
        public void Write(ImmutableArray<Row> rows, JsonNode? document = null)
        {
            IEnumerable<JsonNode> documents =
                document is null ? rows.Select(row => JsonText.Object(columns, row)) : [document];
            printer.Raw(string.Concat(printer.Format switch
            {
                OutputFormat.Json => documents.Select(JsonText.Json),
                OutputFormat.Yaml => documents.Select(one => "---\n" + JsonText.Yaml(one)),
                OutputFormat.Plain => rows.Select(Plain),
                _ => rows.IsEmpty ? [] : Lines(rows),
            }));
        }

        /// <summary>A column grows with what comes, so the first lines may be narrower than later ones.</summary>
        private IEnumerable<string> Lines(ImmutableArray<Row> rows)
        {
            string[] titles = [.. columns.Select(column => column.Title)];
            int most = printer.Screen.Width is { } wide ? wide * Limits.CellLines : int.MaxValue;
            string[][] cells =
            [
                .. rows.Select(row =>
                    TableText.CellsOf(row, printer.Now).Select(cell => Cells.Cut(cell, most)).ToArray()),
            ];
            bool isFirst = _widths is null;
            _widths ??= [.. titles.Select(title => title.Length)];
            Array.ForEach(cells, row => PlainTable.Widen(_widths, row, printer.Screen));
            if (isFirst)
            {
                yield return TableText.Head(PlainTable.Line(titles, _widths, IsRight(rows[0])), printer.Screen) + "\n";
            }

            foreach ((int i, string[] line) in cells.Index())
            {
                yield return PlainTable.Line(line, _widths, IsRight(rows[i])) + "\n";
            }
        }

        private static Func<int, bool> IsRight(Row row) => column => Values.IsNumber(row.Values[column]);
    }

    private DateTimeOffset Now => time.GetUtcNow();

    private Screen Screen => screen;
}
