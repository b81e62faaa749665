using System.ComponentModel;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Dashboard.Api.Describing;

/// <summary>JSON schemas of what <see cref="ApiJson"/> and the modules write.</summary>
internal sealed class Schemas(ImmutableArray<IWebModule> modules)
{
    public ImmutableArray<IWebModule> Modules => modules;

    /// <summary>The records and enums that were asked for, by name.</summary>
    public JsonObject Components { get; } = [];

    public JsonObject Of(Type type) => (Nullable.GetUnderlyingType(type) ?? type) switch
    {
        var one when one == typeof(string) => new() { ["type"] = "string" },
        var one when one == typeof(bool) => new() { ["type"] = "boolean" },
        var one when one == typeof(int) => new() { ["type"] = "integer", ["format"] = "int32" },
        var one when one == typeof(long) => new() { ["type"] = "integer", ["format"] = "int64" },
        var one when one == typeof(double) => new() { ["type"] = "number" },
        var one when one == typeof(TimeSpan) => new() { ["type"] = "number", ["format"] = "seconds" },
        var one when one == typeof(DateTimeOffset) => new() { ["type"] = "string", ["format"] = "date-time" },
        var one when one == typeof(string[]) => new() { ["type"] = "array", ["items"] = Of(typeof(string)) },
        { IsGenericType: true } one when one.GetGenericTypeDefinition() == typeof(ImmutableArray<>) =>
            new() { ["type"] = "array", ["items"] = Of(one.GenericTypeArguments[0]) },
        { IsGenericType: true } one when one.GetGenericTypeDefinition() == typeof(Word<>) =>
            OneOf(Enum.GetNames(one.GenericTypeArguments[0]).Select(Words.Of)),
        var one => Named(one),
    };

    private JsonObject Named(Type type)
    {
        // Generated clients have a type of the released name.
        string name = type == typeof(Alert) ? "Concern" : type.Name;
        if (!Components.ContainsKey(name))
        {
            Components[name] = type.IsEnum
                ? OneOf(Enum.GetNames(type).Select(WordNamingPolicy.Instance.ConvertName))
                : Record(ApiJson.ContractOf(type, modules));
        }

        return new JsonObject { ["$ref"] = $"#/components/schemas/{name}" };
    }

    private JsonObject Record(JsonTypeInfo contract)
    {
        var properties = new JsonObject();
        foreach (JsonPropertyInfo property in contract.Properties)
        {
            JsonObject schema = Of(property.PropertyType);
            if (property.IsGetNullable)
            {
                schema = new JsonObject { ["anyOf"] = new JsonArray(schema, new JsonObject { ["type"] = "null" }) };
            }

            string? text =
                TextOf(property.AttributeProvider) ?? TextOf(property.AssociatedParameter?.AttributeProvider);
            if (text is not null)
            {
                schema["description"] = text;
            }

            properties[property.Name] = schema;
        }

        return new JsonObject
        {
            ["type"] = "object",
            ["required"] = new JsonArray([.. properties.Select(property => JsonValue.Create(property.Key))]),
            ["properties"] = properties,
        };
    }

    private static JsonObject OneOf(IEnumerable<string> words) =>
        new() { ["type"] = "string", ["enum"] = new JsonArray([.. words.Select(word => JsonValue.Create(word))]) };

    private static string? TextOf(ICustomAttributeProvider? member) =>
        member?.GetCustomAttributes(inherit: false).OfType<DescriptionAttribute>().FirstOrDefault()?.Description;
}
