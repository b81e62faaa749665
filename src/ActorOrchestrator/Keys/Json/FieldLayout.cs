using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using TypeMember = System.Reflection.MemberInfo;

namespace ActorOrchestrator.Keys.Json;

/// <summary>A field, and the member that the program has declared for it. Thread-safe.</summary>
internal sealed class FieldLayout
{
    private const BindingFlags AnyMember = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private readonly TypeMember _member;
    private readonly string _sourceName;
    private readonly JsonSerializerOptions _options;

    private FieldLayout(FieldInfo field, TypeMember member, string sourceName, JsonSerializerOptions options)
    {
        _options = options;
        Field = field;
        _member = member;
        _sourceName = sourceName;
        if (field.IsPublic || !TypeLayout.IsOfDotNet(field.DeclaringType!))
        {
            Name = member.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name
                ?? JsonNamingPolicy.CamelCase.ConvertName(sourceName);
        }

        if (member.GetCustomAttribute<JsonConverterAttribute>() is { } attribute)
        {
            JsonConverter converter = attribute.ConverterType is { } type
                ? (JsonConverter)Activator.CreateInstance(type)!
                : attribute.CreateConverter(field.FieldType)!;
            Converter = new JsonSerializerOptions(options);
            Converter.Converters.Insert(0, converter);
        }
    }

    public FieldInfo Field { get; }

    public TypeLayout Declared => field ??= TypeLayout.Of(Field.FieldType, _options);

    /// <summary>As it would be stored. Null for a private field of .NET, which would mean nothing to the user.
    /// </summary>
    public string? Name { get; }

    /// <summary>Options with the member's own converter; null if it has none.</summary>
    public JsonSerializerOptions? Converter { get; }

    /// <param name="owner">The class of the object, which may override the field's property.</param>
    /// <returns>Null if the program has marked the field or its property as ignored.</returns>
    public static FieldLayout? Of(FieldInfo field, Type owner, JsonSerializerOptions options)
    {
        // Compilers name the field of a property or of a captured parameter <Name>, with a suffix. If that changed,
        // an ignored property would be refused, and nothing would be lost.
        string name = field.Name.StartsWith('<') ? field.Name[1..].Split('>')[0] : field.Name;
        PropertyInfo? property = field.Name.StartsWith('<') ? PropertyOf(field.DeclaringType!, name) : null;
        PropertyInfo? latest = property?.GetMethod?.IsVirtual is true ? PropertyOf(owner, name) : null;
        return IsIgnored(field) || IsIgnored(property) || IsIgnored(latest)
            ? null
            : new FieldLayout(field, (TypeMember?)property ?? field, name, options);
    }

    public bool Belongs(JsonMember member) =>
        member.Property.AttributeProvider is TypeMember declared && _member.HasSameMetadataDefinitionAs(declared);

    /// <returns>A <see cref="JsonLoss.Reason"/>; null if the serializer does restore the member.</returns>
    public string? WhyNotStored(TypeLayout owner)
    {
        if (owner.Collection is not null)
        {
            return "is not stored, because a collection stores only its elements. Put both into a record, or mark "
                + $"{_sourceName} with [JsonIgnore].";
        }

        if (_member is FieldInfo && Field.Name.StartsWith('<'))
        {
            return $"is not stored, because it is only a parameter. Make {_sourceName} a public property.";
        }

        if (_member is FieldInfo && Field.FieldType.IsAssignableTo(typeof(Delegate)))
        {
            return $"cannot be stored, because it is code. Mark {_sourceName} with [field: JsonIgnore].";
        }

        if (Field.FieldType == typeof(Google.Protobuf.UnknownFieldSet))
        {
            return "has fields that this version lacks. Parse the message with WithDiscardUnknownFields(true).";
        }

        var property = _member as PropertyInfo;
        if (_options.TryGetTypeInfo(owner.Type, out JsonTypeInfo? contract)
            && Array.Find(new ObjectShape(contract).Members, Belongs) is { IsRestored: true } stored)
        {
            return stored.IsConditional
                ? "would not come back. Remove its JsonIgnore condition, or its initial value."
                : null;
        }

        bool canBeSet = property is null ? !Field.IsInitOnly : property.SetMethod is not null;
        string setter = property is null ? " and remove readonly" : " and give it an init accessor";
        return $"would not come back. To store it, mark {TypeNames.Of(Field.DeclaringType!)}.{_sourceName} with "
            + $"[JsonInclude]{(canBeSet ? "" : setter)}. If it is only a cache, mark it with [JsonIgnore].";
    }

    private static PropertyInfo? PropertyOf(Type type, string name) =>
        Array.Find(type.GetProperties(AnyMember), property => property.Name.Equals(name, StringComparison.Ordinal));

    private static bool IsIgnored(TypeMember? member) =>
        member?.GetCustomAttribute<JsonIgnoreAttribute>(inherit: false)?.Condition
            is JsonIgnoreCondition.Always or JsonIgnoreCondition.WhenWriting or JsonIgnoreCondition.WhenReading;
}
