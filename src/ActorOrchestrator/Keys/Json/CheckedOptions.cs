using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The serializer's options for <see cref="CheckedJson{T}"/>. All types share them, and so their contracts.
/// </summary>
internal static class CheckedOptions
{
    private static readonly JsonSerializerOptions Commands = Create(isCommand: true);

    public static JsonSerializerOptions Plain { get; } = Create(isCommand: false);

    public static JsonSerializerOptions Of(JsonRole role) => role is JsonRole.Command ? Commands : Plain;

    private static JsonSerializerOptions Create(bool isCommand)
    {
        var options = new JsonSerializerOptions(JsonSerializerDefaults.Web)
        {
            IncludeFields = true,
            Converters = { new JsonStringEnumConverter() },
            TypeInfoResolver = new DefaultJsonTypeInfoResolver
            {
                Modifiers = { contract => DefaultMembers.AddTo(contract, isCommand) },
            },
        };
        options.MakeReadOnly();
        return options;
    }
}
