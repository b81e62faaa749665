using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The members of an object's contract, as the program has declared them. Thread-safe.</summary>
internal sealed class ObjectShape(JsonTypeInfo contract)
{
    public JsonTypeInfo Contract => contract;

    public string Name => TypeNames.Of(contract.Type);

    public JsonMember[] Members { get; } =
    [
        .. from property in contract.Properties
           where !property.IsExtensionData
           select new JsonMember(property, contract),
    ];

    /// <summary>Whether the type refuses unknown members, or holds them itself.</summary>
    public bool HasOwnRule { get; } = contract.Properties.Any(property => property.IsExtensionData)
        || (contract.UnmappedMemberHandling ?? contract.Options.UnmappedMemberHandling)
            is JsonUnmappedMemberHandling.Disallow;

    /// <summary>The member that tells objects of the type apart. Any other, such as an author or a product's id, may be
    /// the same in a new object, which would then inherit the unknown members of an old one.</summary>
    public JsonMember? Id => Array.Find(Members, one => one.Name.Equals("id", StringComparison.OrdinalIgnoreCase));

    public JsonMember? Find(string name)
    {
        StringComparison comparison = contract.Options.PropertyNameCaseInsensitive
            ? StringComparison.OrdinalIgnoreCase
            : StringComparison.Ordinal;
        return Array.Find(Members, member => member.Name.Equals(name, comparison));
    }
}

/// <summary>A member of an object. It keeps the program's getter and condition, which a modifier may replace.</summary>
internal sealed class JsonMember(JsonPropertyInfo property, JsonTypeInfo owner)
{
    private readonly Func<object, object?>? _get = property.Get;
    private readonly Func<object, object?, bool>? _shouldWrite = property.ShouldSerialize;

    private readonly bool _isPopulated = !property.PropertyType.IsValueType && property.PropertyType != typeof(string)
        && (property.ObjectCreationHandling ?? owner.PreferredPropertyObjectCreationHandling
            ?? owner.Options.PreferredObjectCreationHandling) is JsonObjectCreationHandling.Populate;

    public JsonPropertyInfo Property => property;

    public string Name => property.Name;

    /// <summary>Whether it is written, and its value comes back from the JSON.</summary>
    public bool IsRestored => property.Get is not null
        && (property.Set is not null || property.AssociatedParameter is not null || _isPopulated);

    /// <summary>Whether it is written, and skipped when it is read.</summary>
    public bool IsComputed => property.Get is not null && !IsRestored;

    /// <summary>Whether it has a condition under which it is left out of the JSON.</summary>
    public bool IsConditional => _get is not null && (_shouldWrite is not null
        || property.Options.DefaultIgnoreCondition
            is JsonIgnoreCondition.WhenWritingNull or JsonIgnoreCondition.WhenWritingDefault);

    /// <summary>The value of <c>default</c> for its type.</summary>
    public object? Zero { get; } =
        property.PropertyType is { IsValueType: true } type && Nullable.GetUnderlyingType(type) is null
            ? RuntimeHelpers.GetUninitializedObject(type)
            : null;

    public object? Get(object of) => _get!(of);

    public bool IsZero(object? value) => value is null || (Zero is not null && Zero.Equals(value));

    public bool Omits(object of, object? value) => _shouldWrite is not null
        ? !_shouldWrite(of, value)
        : property.Options.DefaultIgnoreCondition switch
        {
            JsonIgnoreCondition.WhenWritingNull => value is null,
            JsonIgnoreCondition.WhenWritingDefault => IsZero(value),
            _ => false,
        };

    public JsonNode? Encode(object of, JsonSerializerOptions options) =>
        JsonSerializer.SerializeToNode(Get(of), property.PropertyType, options);
}
