using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using ActorOrchestrator.MySql.Schemas.Values;

namespace ActorOrchestrator.MySql.Schemas.Expressions;

/// <summary>The way to one value in a document, such as <c>$.items[0].id</c>.</summary>
internal sealed partial class JsonPath
{
    private static readonly JsonDocumentOptions Options = new() { MaxDepth = 128 };

    private readonly string[] _legs;

    private JsonPath(string[] legs) => _legs = legs;

    [GeneratedRegex("""^\$(?<leg>\.[\w$]+|\."[^"\\]*"|\[[0-9]{1,9}\])*$""", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Form { get; }

    /// <returns>Null if it is none.</returns>
    public static JsonPath? Parse(string text) => Form.Match(text) is { Success: true } match
        ? new JsonPath([.. match.Groups["leg"].Captures.Select(leg => leg.Value)])
        : null;

    /// <returns>NULL if there is nothing; a text for all but a number.</returns>
    /// <exception cref="FormatException">The value is not a document.</exception>
    public SqlValue Find(SqlValue value)
    {
        if (value is SqlValue.Null)
        {
            return value;
        }

        try
        {
            using var document = JsonDocument.Parse((value as SqlValue.Text)?.Value ?? value.Json, Options);
            return _legs.Aggregate((JsonElement?)document.RootElement, Follow) switch
            {
                null => SqlValue.Nothing,
                { ValueKind: JsonValueKind.String } text => new SqlValue.Text(text.GetString()!),
                { } other when SqlNumber.TryParse(other.GetRawText(), out SqlNumber number) =>
                    new SqlValue.Number(number),
                { } other => new SqlValue.Text(other.GetRawText()),
            };
        }
        catch (JsonException wrong)
        {
            throw new FormatException("-> needs a JSON document, but the value is none", wrong);
        }
    }

    private static JsonElement? Follow(JsonElement? from, string leg)
    {
        if (leg[0] is '.')
        {
            return from is { ValueKind: JsonValueKind.Object } members
                && members.TryGetProperty(leg[1..].Trim('"'), out JsonElement member) ? member : null;
        }

        // Any other value is an array of itself.
        int at = int.Parse(leg[1..^1], CultureInfo.InvariantCulture);
        if (from is not { ValueKind: JsonValueKind.Array } array)
        {
            return at is 0 ? from : null;
        }

        return at < array.GetArrayLength() ? array[at] : null;
    }
}
