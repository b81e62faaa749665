using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using JsonText = ActorOrchestrator.Cli.Output.JsonText;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Prints any number of rows a page at a time. In JSON and YAML all pages are one list.</summary>
internal sealed class RowPages(Printer printer, ImmutableArray<string> columns)
{
    private readonly List<ShownRow> _page = [];
    private long _characters;
    private bool _isFirst = true;

    public void Add(ShownRow row)
    {
        if (_page.Count is Limits.PageRows || _characters >= Limits.PageCharacters)
        {
            Print(note: null, jsonEnd: ",");
        }

        _page.Add(row);
        _characters += row.Values.Sum(value => value.Length);
    }

    public void End(string? note) => Print(note, jsonEnd: "]\n");

    private void Print(string? note, string jsonEnd)
    {
        if (printer.Format is OutputFormat.Json)
        {
            IEnumerable<string> rows = _page.Select(row => JsonText.Json(Document(row)).TrimEnd('\n'));
            printer.Raw((_isFirst ? "[" : "") + string.Join(',', rows) + jsonEnd);
        }
        else
        {
            printer.Print(new Report(
                ["from", .. columns.Select(column => new Column(column))],
                [.. _page.Select(row => new Row([OriginOf(row), .. row.Values.Select(TextOf)]))])
            {
                Document = printer.Format is OutputFormat.Yaml ? new JsonArray([.. _page.Select(Document)]) : null,
                Note = note,
            });
        }

        _page.Clear();
        (_characters, _isFirst) = (0, false);
    }

    private JsonObject Document(ShownRow row) => new()
    {
        ["from"] = OriginOf(row),
        ["values"] = new JsonObject(
            columns.Zip(row.Values, (column, value) => KeyValuePair.Create(column, NodeOf(value)))),
    };

    // YAML is written from decimals: a number that would lose digits or overflow there is shown as text.
    private JsonNode? NodeOf(string json) =>
        printer.Format is OutputFormat.Yaml && json[0] is '-' or (>= '0' and <= '9') && !IsDecimal(json)
            ? JsonValue.Create(json)
            : JsonNode.Parse(json);

    private static bool IsDecimal(string json) =>
        decimal.TryParse(json, CultureInfo.InvariantCulture, out decimal number)
        && json.Equals(number.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);

    private static string? OriginOf(ShownRow row) => row.Origin is { } from ? $"{from.Source} {from.Table}" : null;

    // People read a text without its quotes, and a number with all its digits.
    private static string? TextOf(string json) =>
        JsonNode.Parse(json) is { } value && value.GetValueKind() is JsonValueKind.String
            ? value.GetValue<string>()
            : json is "null" ? null : json;
}
