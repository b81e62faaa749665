using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>What a JSON contract says about a type and the types inside it. Thread-safe.</summary>
/// <remarks>A value with a converter of its own has no shape: nothing is known about its JSON.</remarks>
internal sealed class JsonShape
{
    // Shared by all shapes of one codec, since types may contain themselves.
    private readonly ConcurrentDictionary<Type, JsonShape?> _all;
    private readonly Lazy<JsonShape?> _element;

    private JsonShape(JsonTypeInfo contract, ConcurrentDictionary<Type, JsonShape?> all)
    {
        (Contract, _all) = (contract, all);
        _element = new(() => contract.ElementType is { } type ? Of(type) : null, LazyThreadSafetyMode.PublicationOnly);
        KeepsUnknown = contract.Properties.Any(property => property.IsExtensionData);
    }

    public JsonTypeInfo Contract { get; }

    public JsonTypeInfoKind Kind => Contract.Kind;

    /// <summary>Whether the type holds unknown members itself, and so decides what becomes of them.</summary>
    public bool KeepsUnknown { get; }

    /// <summary>Of the elements of a list, or the values of a dictionary.</summary>
    public JsonShape? Element => _element.Value;

    /// <summary>False for a collection of plain values.</summary>
    public bool HasObjects => Kind is JsonTypeInfoKind.Object || Element is not null;

    public JsonMember[] Members => field ??=
    [
        .. from property in Contract.Properties
           where !property.IsExtensionData
           select new JsonMember(property, property.CustomConverter is null ? Of(property.PropertyType) : null)
           {
               IsPopulated = (property.ObjectCreationHandling ?? Contract.PreferredPropertyObjectCreationHandling)
                   is JsonObjectCreationHandling.Populate,
           },
    ];

    public JsonMember[] Restored => field ??= Array.FindAll(Members, member => member.IsRestored);

    /// <summary>The member that tells the elements of a list apart: the one named id, or else the first, if that is a
    /// text, a <see cref="Guid"/>, or has a name such as orderId. Null if there is none.</summary>
    public JsonMember? Identity =>
        Array.Find(Members, member => member.Property.Name.Equals("id", StringComparison.OrdinalIgnoreCase))
        ?? Members.Take(1).FirstOrDefault(first =>
            first.Property.PropertyType == typeof(string) || first.Property.PropertyType == typeof(Guid)
            || first.Property.Name.EndsWith("Id", StringComparison.Ordinal));

    /// <summary>The name of the member that tells which derived type an object has; null if there are none.</summary>
    public string? Discriminator => Contract.PolymorphismOptions?.TypeDiscriminatorPropertyName;

    /// <returns>Null also where objects refer to each other by ids, which belong to one document.</returns>
    public static JsonShape? Of(JsonTypeInfo contract) =>
        contract.Options.ReferenceHandler is { } handler && handler != ReferenceHandler.IgnoreCycles
            ? null
            : Of(contract, new ConcurrentDictionary<Type, JsonShape?>());

    public JsonShape? Of(Type type) => _all.GetOrAdd(
        type,
        static (type, self) =>
            self.Contract.Options.TryGetTypeInfo(Nullable.GetUnderlyingType(type) ?? type, out JsonTypeInfo? contract)
                ? Of(contract, self._all)
                : null,
        this);

    public JsonMember? Find(string name)
    {
        StringComparison comparison = Contract.Options.PropertyNameCaseInsensitive
            ? StringComparison.OrdinalIgnoreCase
            : StringComparison.Ordinal;
        return Array.Find(Members, member => member.Property.Name.Equals(name, comparison));
    }

    /// <summary>Finds the member with exactly the name at the reader, without allocating.</summary>
    /// <remarks>Members mostly come in the contract's order, so the search begins behind the last one.</remarks>
    public JsonMember? Find(ref Utf8JsonReader json, ref int next)
    {
        JsonMember[] members = Members;
        for (int tried = 0; tried < members.Length; tried++)
        {
            JsonMember member = members[next++ % members.Length];
            if (json.ValueTextEquals(member.Utf8Name))
            {
                return member;
            }
        }

        return null;
    }

    /// <summary>The shape of one object: that of the derived type which it names, or this one.</summary>
    /// <returns>Null if it names a type that this program does not know.</returns>
    public JsonShape? For(JsonElement json)
    {
        if (Discriminator is not { } name || json.ValueKind is not JsonValueKind.Object
            || !json.TryGetProperty(name, out JsonElement named))
        {
            return this;
        }

        return Derived(named);
    }

    /// <returns>Null if this program knows no derived type with the discriminator.</returns>
    public JsonShape? Derived(JsonElement discriminator)
    {
        string name = discriminator.ToString();
        return Contract.PolymorphismOptions!.DerivedTypes
            .Where(derived => string.Equals($"{derived.TypeDiscriminator}", name, StringComparison.Ordinal))
            .Select(derived => Of(derived.DerivedType)).FirstOrDefault();
    }

    private static JsonShape? Of(JsonTypeInfo contract, ConcurrentDictionary<Type, JsonShape?> all) =>
        contract.Kind is JsonTypeInfoKind.None || Nullable.GetUnderlyingType(contract.Type) is not null
            ? null
            : new JsonShape(contract, all);
}

/// <summary>A member of an object.</summary>
/// <param name="property">Its contract.</param>
/// <param name="shape">Of its value; null if that has no members or elements.</param>
internal sealed class JsonMember(JsonPropertyInfo property, JsonShape? shape)
{
    public JsonPropertyInfo Property => property;

    public JsonShape? Shape { get; } = shape;

    /// <summary>Like <see cref="Shape"/>, but it also looks behind an <see cref="IDelegatingConverter"/>.</summary>
    public JsonShape? StoredShape { get; } = property.CustomConverter is IDelegatingConverter converter
        ? JsonShape.Of(converter.GetContract(property.PropertyType, property.Options))
        : shape;

    public byte[] Utf8Name { get; } = Encoding.UTF8.GetBytes(property.Name);

    /// <summary>Whether its value comes from the JSON, and can be looked at afterwards.</summary>
    public bool IsRead { get; } =
        property.Get is not null && (property.Set is not null || property.AssociatedParameter is not null);

    /// <summary>Whether the serializer is asked to fill the object that the getter returns.</summary>
    public bool IsPopulated { get; init; }

    public bool IsRestored => IsRead || (IsPopulated && Shape is not null && property.Get is not null);

    /// <summary>Whether it is written, and skipped when it is read.</summary>
    public bool IsComputed => !IsRestored && property is { Get: not null, Name: not DefaultMembers.Name };

    /// <summary>Whether it has a condition under which it is left out of the JSON.</summary>
    public bool IsConditional => property.ShouldSerialize is not null;

    /// <summary>Whether it is of a value type, and its constructor has no default for it.</summary>
    public bool IsNeededValue { get; } = IsValueParameter(property);

    /// <summary>Whether the type declares it never to be null, as a reference or as an immutable array.</summary>
    public bool IsNeverNull { get; } = property.PropertyType.IsValueType
        ? IsValueParameter(property) && property.PropertyType.IsGenericType
            && property.PropertyType.GetGenericTypeDefinition() == typeof(ImmutableArray<>)
        : !property.IsGetNullable && property.AssociatedParameter is not { HasDefaultValue: true, DefaultValue: null };

    /// <summary>Whether a value of a member that <see cref="IsNeverNull"/> is null all the same.</summary>
    /// <remarks>The hash code is the one way to ask a boxed immutable array of any type for <c>IsDefault</c>.</remarks>
    public bool IsNull(object? value) => value is null || (IsNeededValue && value.GetHashCode() == 0);

    private static bool IsValueParameter(JsonPropertyInfo property) =>
        property.PropertyType.IsValueType && Nullable.GetUnderlyingType(property.PropertyType) is null
        && property.AssociatedParameter is { HasDefaultValue: false, IsMemberInitializer: false };
}
