using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm downstream rows</c>.</summary>
internal sealed class DownstreamRows : DownstreamVerb
{
    private readonly Argument<string> _table = Required<string>("TABLE", "Such as shop.orders.");
    private readonly Option<long> _limit = Number("--limit", "Number of rows; 100 by default.");
    private readonly Option<string?> _after = Value<string?>("--after",
        "Continues after the row with this key.", "KEY");

    public DownstreamRows()
        : base(
            "rows", "Shows rows of a merged table, and where they are from.",
            "ao dm downstream rows orders shop.orders")
    {
        Add(_table);
        Add(_limit);
        Add(_after);
    }

    /// <inheritdoc/>
    protected override Report Look(DownstreamState downstream, ParseResult arguments)
    {
        DownstreamTable table = TableOf(downstream, arguments.GetRequiredValue(_table));
        string[] columns = [.. table.Schema.Columns.Select(column => column.Name)];
        int limit = arguments.GetResult(_limit) is null ? Limits.RowsShown : (int)arguments.GetValue(_limit);
        KeyValuePair<string, DownstreamRow>[] rows = [.. table.Page(arguments.GetValue(_after) ?? "", limit)];
        return new Report(
            ["from", .. columns.Select(column => new Column(column))],
            [.. rows.Select(row => new Row([OriginOf(row.Value), .. row.Value.Values.Select(TextOf)]))])
        {
            Document = new JsonArray([.. rows.Select(row => Document(columns, row.Value))]),
            Note = rows is [] ? "There are no rows."
                : rows.Length < limit ? null
                : $"{rows.Length} of {table.Rows.Count} rows. Type --after '{rows[^1].Key}' for the next ones.",
        };
    }

    private static string OriginOf(DownstreamRow row) => $"{row.Origin.Source} {row.Origin.Table}";

    // People read a text without its quotes, and a number with all its digits.
    private static string? TextOf(string json) =>
        JsonNode.Parse(json) is { } value && value.GetValueKind() is JsonValueKind.String
            ? value.GetValue<string>()
            : json is "null" ? null : json;

    private static JsonObject Document(string[] columns, DownstreamRow row) => new()
    {
        ["from"] = OriginOf(row),
        ["values"] = new JsonObject(columns.Zip(
            row.Values, (column, value) => KeyValuePair.Create(column, JsonNode.Parse(value)))),
    };
}
