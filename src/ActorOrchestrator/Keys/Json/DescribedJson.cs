using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The JSON of a value, without computed members, in which each object knows what it was made from.</summary>
/// <remarks>The serializer marks each object while it writes it. So no code here follows lists, dictionaries, derived
/// types, unions or converters to find an object's contract, and a new kind of contract cannot be overlooked. JSON
/// without a mark has no declarations, and must come back exactly.</remarks>
internal sealed class DescribedJson
{
    // Random, so that no key of a user's dictionary can pass for a mark.
    private static readonly string ObjectMark = $"@{RandomNumberGenerator.GetHexString(16)}";
    private static readonly string SetMark = $"{ObjectMark}-set";

    private static readonly ThreadLocal<Dictionary<string, (object, ObjectShape)>?> Writing = new();
    private static readonly ThreadLocal<long> LastMark = new();

    private readonly Dictionary<string, (object Value, ObjectShape Shape)> _marked = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<JsonNode, DescribedObject> _objects = [];
    private readonly HashSet<JsonNode> _sets = [];

    public DescribedJson(object? value, Type type, JsonContracts contracts)
    {
        Dictionary<string, (object, ObjectShape)>? outer = Writing.Value;
        Writing.Value = _marked;
        try
        {
            Root = WithoutMarks(JsonSerializer.SerializeToNode(value, type, contracts.Describing));
        }
        finally
        {
            Writing.Value = outer;
        }
    }

    public JsonNode? Root { get; }

    /// <summary>In the order of the document.</summary>
    public IEnumerable<DescribedObject> Objects => _objects.Values;

    /// <summary>Whether two processes that add the same elements may get them in different orders.</summary>
    public static bool ReordersElements(Type type) => type.GetInterfaces().Prepend(type).Any(one => one.IsGenericType
        && one.GetGenericTypeDefinition() is var generic
        && (generic == typeof(IImmutableSet<>) || generic == typeof(SortedSet<>)));

    public static void AddMarks(JsonTypeInfo contract)
    {
        var shape = new ObjectShape(contract);
        foreach (JsonMember member in shape.Members.Where(member => member.Property.Get is not null))
        {
            // After an incomplete read, a computed getter may throw, and an immutable array may be unset.
            CollectionLayout? collection = TypeLayout.Of(member.Property.PropertyType, contract.Options).Collection;
            member.Property.ObjectCreationHandling = null;
            member.Property.Get = owner => member.IsRestored ? member.Get(owner) : member.Zero;
            member.Property.ShouldSerialize = (owner, value) =>
                member.IsRestored && !member.Omits(owner, value) && collection?.IsUnset(value) is not true;
        }

        JsonPropertyInfo mark = contract.CreateJsonPropertyInfo(typeof(string), ObjectMark);
        mark.CustomConverter = JsonMetadataServices.StringConverter;
        mark.ShouldSerialize = static (_, _) => true;
        mark.Get = owner =>
        {
            string number = (++LastMark.Value).ToString(CultureInfo.InvariantCulture);
            Writing.Value![number] = (owner, shape);
            return number;
        };

        // A converter may extend these options, and leave out the members that cannot be set.
        mark.Set = static (_, _) => { };
        contract.Properties.Add(mark);
    }

    public DescribedObject? Find(JsonNode? json) => json is null ? null : _objects.GetValueOrDefault(json);

    public bool IsSet(JsonArray json) => _sets.Contains(json);

    /// <summary>The part of this JSON that is at the same place as a part of another one.</summary>
    public JsonNode? AtPlaceOf(JsonNode other) => other.Parent switch
    {
        null => Root,
        JsonObject parent => (AtPlaceOf(parent) as JsonObject)?[other.GetPropertyName()],
        var parent => (AtPlaceOf(parent) as JsonArray)?.ElementAtOrDefault(other.GetElementIndex()),
    };

    private JsonNode? WithoutMarks(JsonNode? json)
    {
        if (json is JsonObject wrapper && wrapper.Remove(SetMark, out JsonNode? set))
        {
            _sets.Add(set!);
            json = set;
        }

        if (json is JsonObject marked && marked.Remove(ObjectMark, out JsonNode? number))
        {
            (object value, ObjectShape shape) = _marked[(string)number!];
            _objects.Add(marked, new DescribedObject(marked, value, shape));
        }

        // An object can be indexed by position, as an array can.
        int count = (json as JsonObject)?.Count ?? (json as JsonArray)?.Count ?? 0;
        for (int at = 0; at < count; at++)
        {
            JsonNode? part = WithoutMarks(json![at]);
            if (part != json[at])
            {
                json[at] = part;
            }
        }

        return json;
    }

    internal sealed class SetConverter<T>(JsonTypeInfo<T> elements) : JsonConverter<T>
    {
        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            throw new NotSupportedException("These options only write.");

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options)
        {
            writer.WriteStartObject();
            writer.WritePropertyName(SetMark);
            JsonSerializer.Serialize(writer, value, elements);
            writer.WriteEndObject();
        }
    }
}

/// <summary>An object of a <see cref="DescribedJson"/>.</summary>
internal sealed class DescribedObject(JsonObject json, object value, ObjectShape shape)
{
    public JsonObject Json => json;

    public object Value => value;

    public ObjectShape Shape => shape;

    /// <summary>The JSON from which the value was read. <see cref="JsonReading"/> sets it.</summary>
    public JsonObject? Stored { get; set; }

    /// <summary>The names in <see cref="Stored"/> that the type does not know.</summary>
    public List<string> Unknown { get; } = [];
}
