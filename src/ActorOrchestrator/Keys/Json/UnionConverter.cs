using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Stores a union with the name of its case. The serializer stores only the value, so it cannot tell two
/// records apart, or guesses by their members.</summary>
/// <remarks>An object gets the name as a member: <c>{"@case":"Card","cents":500}</c>. Another value stays bare if no
/// other case has its kind of JSON, and otherwise becomes <c>{"@case":"Guid","@value":"…"}</c>. The serializer's own
/// reader, which release 0.6.0 uses, then reads all that it could have stored.</remarks>
/// <param name="plain">The serializer's own contract of the union.</param>
internal sealed class UnionConverter<T>(JsonTypeInfo<T> plain) : JsonConverter<T>, IUnionConverter
{
    public IEnumerable<Type> CaseTypes => plain.UnionCases.Select(one => one.CaseType);

    // A case may contain the union, so its contract cannot be asked for while that of the union is created.
    private UnionCase[] Cases => field ??= UnionCase.Of(CaseTypes, plain.Options);

    public override T? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        Utf8JsonReader member = reader;
        if (!TryFind(ref member, UnionCase.Tag))
        {
            JsonTokenType token = reader.TokenType is JsonTokenType.False ? JsonTokenType.True : reader.TokenType;
            return Array.Find(Cases, one => one.BareToken == token) is { } bare
                ? Create(bare, ref reader)
                : JsonSerializer.Deserialize(ref reader, plain);
        }

        string? name = member.GetString();
        UnionCase found = Array.Find(Cases, one => one.Name.Equals(name, StringComparison.Ordinal))
            ?? throw new UnknownMemberException(
                $"It has the case {name}, which {TypeNames.Of(typeof(T))} lacks in this version. Deploy a version that "
                + "has it. If the case was renamed, add an upgrade.");
        member = reader;
        if (found.HasTagInside || !TryFind(ref member, UnionCase.Value))
        {
            return Create(found, ref reader);
        }

        reader.TrySkip();
        return Create(found, ref member);
    }

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options)
    {
        (Type? type, object? inner) = plain.UnionDeconstructor!(value);
        if (inner is null)
        {
            writer.WriteNullValue();
            return;
        }

        UnionCase own = Cases.First(one => one.Type == type);
        if (own.HasTagInside || own.BareToken is not null)
        {
            JsonSerializer.Serialize(writer, inner, own.Contract);
            return;
        }

        writer.WriteStartObject();
        writer.WriteString(UnionCase.Tag, own.Name);
        writer.WritePropertyName(UnionCase.Value);
        JsonSerializer.Serialize(writer, inner, own.Contract);
        writer.WriteEndObject();
    }

    /// <summary>Moves from the start of an object to the value of a member.</summary>
    private static bool TryFind(ref Utf8JsonReader json, string name)
    {
        bool isObject = json.TokenType is JsonTokenType.StartObject;
        while (isObject && json.Read() && json.TokenType is JsonTokenType.PropertyName)
        {
            if (json.ValueTextEquals(name))
            {
                return json.Read();
            }

            json.TrySkip();
        }

        return false;
    }

    private T Create(UnionCase found, ref Utf8JsonReader json) =>
        plain.UnionConstructor!(found.Type, JsonSerializer.Deserialize(ref json, found.Contract));
}

internal interface IUnionConverter
{
    IEnumerable<Type> CaseTypes { get; }
}

/// <summary>How one case of a union is stored.</summary>
/// <param name="HasTagInside">Whether its contract writes the name as a member.</param>
/// <param name="BareToken">The token by which its value is known; null if it is stored with its name.</param>
internal sealed record UnionCase(Type Type, JsonTypeInfo Contract, bool HasTagInside, JsonTokenType? BareToken)
{
    public const string Tag = "@case";
    public const string Value = "@value";

    public string Name { get; } = TypeNames.Of(Type);

    public static UnionCase[] Of(IEnumerable<Type> types, JsonSerializerOptions options)
    {
        JsonTypeInfo[] contracts = [.. types.Select(options.GetTypeInfo)];
        return Array.ConvertAll(contracts, contract =>
        {
            if (contract is { Kind: JsonTypeInfoKind.Object, PolymorphismOptions: null }
                && Nullable.GetUnderlyingType(contract.Type) is null)
            {
                return new UnionCase(contract.Type, Tagged(contract), HasTagInside: true, BareToken: null);
            }

            JsonTokenType? token = TokenOf(contract);
            bool isUnique = contracts.Count(other => TokenOf(other) == token) == 1;
            return new UnionCase(contract.Type, contract, HasTagInside: false, isUnique ? token : null);
        });
    }

    /// <summary>Takes a value out of its wrapper, if the stored one that it is compared with has none.</summary>
    public static JsonNode? InFormOf(JsonNode? stored, JsonNode? again) =>
        again is JsonObject { Count: 2 } wrapper && wrapper.ContainsKey(Tag) && wrapper.ContainsKey(Value)
        && (stored as JsonObject)?.ContainsKey(Value) is not true
            ? wrapper[Value]
            : again;

    // A contract of its own, because the type may also be used outside of the union.
    private static JsonTypeInfo Tagged(JsonTypeInfo shared)
    {
        JsonTypeInfo contract = shared.Options.TypeInfoResolver!.GetTypeInfo(shared.Type, shared.Options)!;
        JsonPropertyInfo tag = contract.CreateJsonPropertyInfo(typeof(string), Tag);
        string name = TypeNames.Of(shared.Type);
        tag.CustomConverter = JsonMetadataServices.StringConverter;
        tag.Get = _ => name;
        contract.Properties.Insert(0, tag);
        contract.MakeReadOnly();
        return contract;
    }

    /// <returns>Null if a converter of the program chooses it.</returns>
    private static JsonTokenType? TokenOf(JsonTypeInfo contract)
    {
        Type type = Nullable.GetUnderlyingType(contract.Type) ?? contract.Type;
        return (contract.Kind, Type.GetTypeCode(type)) switch
        {
            (JsonTypeInfoKind.Enumerable, _) => JsonTokenType.StartArray,
            (not JsonTypeInfoKind.None, _) => JsonTokenType.StartObject,
            _ when TypeLayout.Of(type, contract.Options) is { HasConverter: true } or { IsSimple: false } => null,
            (_, TypeCode.Boolean) => JsonTokenType.True,
            (_, >= TypeCode.SByte and <= TypeCode.Decimal) when !type.IsEnum => JsonTokenType.Number,
            _ => JsonTokenType.String,
        };
    }
}
