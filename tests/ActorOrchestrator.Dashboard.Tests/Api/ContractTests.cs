using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.Dashboard.Contracts;

namespace ActorOrchestrator.Dashboard.Tests.Api;

/// <summary>
/// Goal: the OpenAPI document tells the truth, and the page is compiled against it.
/// Method: the answers of a seeded cluster are checked against its schemas; <c>AO_REWRITE=1</c> writes the page's
/// types.
/// </summary>
public sealed class ContractTests(SeededCluster cluster) : IClassFixture<SeededCluster>
{
    internal const string Document = "../../openapi/v1.json";

    [Fact]
    public async Task The_types_of_the_page_are_those_of_the_document()
    {
        var text =
            new StringBuilder("// Printed from openapi/v1.json by ContractTests; AO_REWRITE=1 writes it again.\n");
        foreach ((string name,
            JsonNode? schema) in (await cluster.App.GetAsync(Document))["components"]!["schemas"]!.AsObject())
        {
            text.Append(schema!["properties"] is JsonObject properties
                ? $"\nexport interface {name} {{\n{FieldsOf(properties)}}}\n"
                : $"\nexport type {name} = {TypeOf(schema)}\n");
        }

        Checkout.Is("src/ActorOrchestrator.Web/Page/src/api/types.ts", text.ToString());
    }

    [Fact]
    public void An_unfenced_reactor_keeps_the_released_word_for_its_scope()
    {
        string json = JsonSerializer.Serialize(ReactorScope.Unfenced, ApiJson.Default.ReactorScope);

        Assert.Equal("\"standalone\"", json);
        Assert.Equal(ReactorScope.Unfenced, JsonSerializer.Deserialize(json, ApiJson.Default.ReactorScope));
    }

    [Fact]
    public async Task Every_route_that_reads_answers_as_the_document_says()
    {
        JsonNode document = await cluster.App.GetAsync(Document);
        (string Path, JsonNode Get)[] reads =
            [.. document["paths"]!.AsObject().Where(path => path.Value!["get"] is not null)
                .Select(path => (path.Key, path.Value!["get"]!))];

        Assert.Equal(38, reads.Length);

        // This cluster has no entities or schedules. EntityTests and InboxTests check their routes.
        foreach ((string path, JsonNode get) in
            reads.Where(read => !read.Path.Contains("/entities/") && !read.Path.Contains("/schedules/")))
        {
            string filled = path.Replace("{source}", "east").Replace("{task}", "orders").Replace("{feed}", "audit")
                .Replace("{code}", "AO-API-9501");
            JsonNode answer = await cluster.App.GetAsync($"/ao{filled}?key=/shop/settings&kind=tenants&id=acme");
            Assert.Empty(
                Faults(answer, get["responses"]!["200"]!["content"]!["application/json"]!["schema"]!, document, path));
        }
    }

    [Fact]
    public async Task Every_enum_of_the_document_is_written_as_a_word_also_if_no_seeded_answer_has_it()
    {
        JsonObject schemas = (await cluster.App.GetAsync(Document))["components"]!["schemas"]!.AsObject();

        Assert.Empty(schemas.Where(schema => schema.Value!["enum"] is not null).Select(schema => schema.Key).Except(
            ApiJson.Default.Options.Converters.Concat(ModuleJson.Default.Options.Converters)
                .SelectMany(one => one.GetType().GenericTypeArguments).Select(type => type.Name)));
    }

    [Fact]
    public async Task Every_parameter_is_explained_and_every_change_has_a_preview()
    {
        JsonNode document = await cluster.App.GetAsync(Document);
        KeyValuePair<string, JsonNode?>[] operations =
            [.. document["paths"]!.AsObject().SelectMany(path => path.Value!.AsObject())];

        Assert.Equal(operations.Length, operations.Select(one => $"{one.Value!["operationId"]}").Distinct().Count());
        Assert.All(operations.SelectMany(one => one.Value!["parameters"]!.AsArray()), one =>
            Assert.True(one!["description"] is not null, $"{one}"));
        Assert.All(
            operations.Where(one => one.Key is not "get"), one => one.Value!["parameters"].Where("name", "dryRun"));
        Assert.Equal(
            "member path true, order path true, reactor query false, what query false, root query false, "
            + "dryRun query false",
            document["paths"]!["/api/v1/cluster/members/{member}/{order}"]!["post"]!["parameters"].Rows(
                "name", "in", "required"));
    }

    private static string FieldsOf(JsonObject properties) =>
        string.Concat(properties.Select(one => $"  {one.Key}: {TypeOf(one.Value!)}\n"));

    private static string TypeOf(JsonNode schema) => schema switch
    {
        _ when schema["$ref"] is { } to => $"{to}".Split('/')[^1],
        _ when schema["anyOf"] is JsonArray some => string.Join(" | ", some.Select(one => TypeOf(one!))),
        _ when schema["enum"] is JsonArray words => string.Join(" | ", words.Select(word => $"'{word}'")),
        _ when schema["items"] is { } item => $"{TypeOf(item)}[]",
        _ => $"{schema["type"]}".Replace("integer", "number"),
    };

    internal static IEnumerable<string> Faults(JsonNode? value, JsonNode schema, JsonNode document, string at) =>
        value switch
        {
            _ when schema["$ref"] is not null =>
                Faults(value, document["components"]!["schemas"]![TypeOf(schema)]!, document, at),
            _ when schema["anyOf"] is JsonArray some => value is null ? [] : Faults(value, some[0]!, document, at),
            JsonArray items when schema["items"] is { } item =>
                items.SelectMany(one => Faults(one, item, document, at + "[]")),
            JsonObject fields when schema["properties"] is JsonObject known
                && fields.Select(field => field.Key).SequenceEqual(known.Select(field => field.Key)) =>
                fields.SelectMany(field => Faults(field.Value, known[field.Key]!, document, $"{at}.{field.Key}")),
            JsonValue word when schema["enum"] is JsonArray words
                && words.Any(one => JsonNode.DeepEquals(one, word)) => [],
            JsonValue one when TypeOf(schema).Equals(
                one.TryGetValue(out bool _) ? "boolean" : $"{one.GetValueKind()}",
                StringComparison.OrdinalIgnoreCase) => [],
            _ => [$"{at}: {value} is not {schema}"],
        };
}
