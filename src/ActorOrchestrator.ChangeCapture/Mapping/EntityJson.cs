using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using TypeMember = System.Reflection.MemberInfo;

namespace ActorOrchestrator.ChangeCapture.Mapping;

/// <summary>Lets JSON restore all that the mapping can set. By default, System.Text.Json silently skips fields and
/// private setters, so a <see cref="Change{T}"/> would lose their values on its way to a job.</summary>
internal sealed class EntityJson : JsonConverterFactory
{
    /// <summary>For the documents in JSON columns, which MySQL nests up to 100 deep.</summary>
    public static JsonSerializerOptions ColumnOptions { get; } = Extend(new JsonSerializerOptions
    {
        PropertyNameCaseInsensitive = true,
        NumberHandling = JsonNumberHandling.AllowReadingFromString,
        Converters = { new JsonStringEnumConverter() },
        MaxDepth = 128,

        // MySQL sorts the keys of a document by their length, so $type is not always the first.
        AllowOutOfOrderMetadataProperties = true,
    });

    public override bool CanConvert(Type typeToConvert) => true;

    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        (JsonConverter)Activator.CreateInstance(typeof(Converter<>).MakeGenericType(typeToConvert), Extend(options))!;

    private static JsonSerializerOptions Extend(JsonSerializerOptions options) => new(options)
    {
        IncludeFields = true,

        // A navigation property is null, whatever its declaration says.
        RespectNullableAnnotations = false,
        TypeInfoResolver =
            (options.TypeInfoResolver ?? new DefaultJsonTypeInfoResolver()).WithAddedModifier(UsePrivateMembers),
    };

    private static void UsePrivateMembers(JsonTypeInfo contract)
    {
        if (contract.Kind is not JsonTypeInfoKind.Object || MappedType.Find(contract.Type) is not { } type)
        {
            return;
        }

        bool hasJsonConstructor =
            contract.ConstructorAttributeProvider?.IsDefined(typeof(JsonConstructorAttribute), inherit: false) is true;
        if (type.ParameterCount is 0 && !hasJsonConstructor)
        {
            contract.CreateObject ??= () => type.Create([]);
        }
        else if (contract.ConstructorAttributeProvider is null && type.Members.All(member => member.Set is not null))
        {
            // The serializer cannot call a private constructor, or choose among several.
            contract.CreateObject ??= () => RuntimeHelpers.GetUninitializedObject(type.Type);
        }

        // A property with [JsonIgnore] has no getter.
        foreach (JsonPropertyInfo property in contract.Properties.Where(one => one is { Get: not null, Set: null }))
        {
            string? name = (property.AttributeProvider as TypeMember)?.Name;
            property.Set = type.Members.FirstOrDefault(one => one.Name.Equals(name, StringComparison.Ordinal))?.Set;
            if (property is { Set: null, AssociatedParameter: null, ObjectCreationHandling: null })
            {
                // A computed property cannot be restored, and may throw because it reads a navigation property.
                property.Get = null;
            }
        }
    }

    private sealed class Converter<T>(JsonSerializerOptions extended) : JsonConverter<T>
    {
        public override T? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            JsonSerializer.Deserialize<T>(ref reader, extended);

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, value, extended);
    }
}
