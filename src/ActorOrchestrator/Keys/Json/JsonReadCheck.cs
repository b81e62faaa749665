using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Finds a member that the serializer would fill with zero or null in place of stored data. Pure.</summary>
/// <remarks>A rename looks like one member that is missing and another that is unknown. Either alone is an addition or
/// a removal. The scan only counts the members of each object, and parses an object only if it lacks some.</remarks>
/// <param name="isMessage">A message is deleted when it has been handled, so it cannot keep what was not read.</param>
internal sealed class JsonReadCheck(bool isMessage)
{
    private static readonly Type[] StringTypes =
    [
        typeof(string), typeof(char), typeof(byte[]), typeof(Guid), typeof(Uri), typeof(TimeSpan), typeof(DateTime),
        typeof(DateTimeOffset), typeof(DateOnly), typeof(TimeOnly),
    ];

    /// <summary>Whether any unknown member counts as an old name. That is enough for a warning, but not for a refusal.
    /// </summary>
    public bool SuspectsAll { get; init; }

    public JsonLoss? Find(ReadOnlySpan<byte> json, JsonShape? shape)
    {
        var reader = new Utf8JsonReader(json);
        return shape is { HasObjects: true } && reader.Read() ? InValue(ref reader, shape) : null;
    }

    /// <summary>Whether the member can have written a JSON value of this kind; true if that is unknown.</summary>
    private static bool CanWrite(JsonMember member, JsonValueKind kind)
    {
        JsonPropertyInfo property = member.Property;
        Type type = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;
        if (kind is JsonValueKind.Null)
        {
            return property.IsGetNullable;
        }

        if (member.Shape is { } shape)
        {
            return kind == (shape.Kind is JsonTypeInfoKind.Enumerable ? JsonValueKind.Array : JsonValueKind.Object);
        }

        if (property.CustomConverter is not null || property.NumberHandling is not null)
        {
            return true;
        }

        if (type.IsEnum || StringTypes.Contains(type))
        {
            return kind is JsonValueKind.String;
        }

        return Type.GetTypeCode(type) switch
        {
            TypeCode.Object => true,
            TypeCode.Boolean => kind is JsonValueKind.True or JsonValueKind.False,
            _ => kind is JsonValueKind.Number,
        };
    }

    private JsonLoss? InValue(ref Utf8JsonReader json, JsonShape? shape)
    {
        if (shape?.Kind is JsonTypeInfoKind.Object && json.TokenType is JsonTokenType.StartObject)
        {
            return InObject(ref json, shape);
        }

        if (shape?.Element is { } element && json.TokenType is JsonTokenType.StartObject or JsonTokenType.StartArray)
        {
            return json.TokenType is JsonTokenType.StartArray
                ? InArray(ref json, element)
                : InDictionary(ref json, element);
        }

        json.Skip();
        return null;
    }

    private JsonLoss? InArray(ref Utf8JsonReader json, JsonShape element)
    {
        for (int index = 0; json.Read() && json.TokenType is not JsonTokenType.EndArray; index++)
        {
            if (InValue(ref json, element) is { } loss)
            {
                return loss.InElement(index);
            }
        }

        return null;
    }

    private JsonLoss? InDictionary(ref Utf8JsonReader json, JsonShape element)
    {
        while (json.Read() && json.TokenType is JsonTokenType.PropertyName)
        {
            Utf8JsonReader key = json;
            json.Read();
            if (InValue(ref json, element) is { } loss)
            {
                return loss.InMember(key.GetString());
            }
        }

        return null;
    }

    private JsonLoss? InObject(ref Utf8JsonReader json, JsonShape declared)
    {
        Utf8JsonReader start = json;
        JsonShape shape = declared;
        int next = 0;
        int found = 0;
        while (json.Read() && json.TokenType is JsonTokenType.PropertyName)
        {
            // The serializer insists that the discriminator comes first.
            if (declared.Discriminator is { } discriminator && json.ValueTextEquals(discriminator))
            {
                json.Read();
                shape = declared.Derived(JsonElement.ParseValue(ref json)) ?? declared;
                continue;
            }

            JsonMember? member = shape.Find(ref json, ref next) ?? shape.Find(json.GetString()!);
            if (member is null && isMessage && !shape.KeepsUnknown && json.ValueTextEquals("$type"u8))
            {
                return new JsonLoss(
                    $"has a derived type. Declare it with [JsonDerivedType] on {TypeNames.Of(shape.Contract.Type)}.");
            }

            json.Read();
            if (InValue(ref json, member?.StoredShape) is { } loss)
            {
                return loss.InMember(member!.Property.Name);
            }

            if (member is { IsAlwaysStored: true })
            {
                found++;
            }
        }

        return found == shape.AlwaysStored.Length
            ? null
            : InIncompleteObject(JsonElement.ParseValue(ref start), shape, declared.Discriminator);
    }

    private JsonLoss? InIncompleteObject(JsonElement json, JsonShape shape, string? discriminator)
    {
        HashSet<string?> explained = [discriminator, CarriedMembers.Name, .. CarriedMembers.Of(json)];
        JsonProperty[] unknown =
        [
            .. from stored in json.EnumerateObject()
               where !shape.KeepsUnknown && shape.Find(stored.Name) is null
               where !stored.Name.StartsWith('$') && !explained.Contains(stored.Name)
               select stored,
        ];
        HashSet<JsonMember?> present = [.. json.EnumerateObject().Select(stored => shape.Find(stored.Name))];
        foreach (JsonMember missing in shape.AlwaysStored.Where(member => !present.Contains(member)))
        {
            string name = missing.Property.Name;
            if (FindOldName(missing, unknown) is { } old)
            {
                return new JsonLoss(
                    $"lacks {name} and has the unknown member {old}. If the member was renamed, keep its stored name "
                    + $"with [JsonPropertyName(\"{old}\")]. If {old} was removed, declare it as a property with "
                    + "[JsonIgnore].");
            }

            if (isMessage && missing.IsNeededValue)
            {
                return new JsonLoss($"lacks {name}. If the member is new, give its constructor parameter a default.");
            }
        }

        return null;
    }

    private string? FindOldName(JsonMember missing, JsonProperty[] unknown)
    {
        if (SuspectsAll)
        {
            return unknown.Length > 0 ? unknown[0].Name : null;
        }

        // Released programs declare a member as new by such a default. The unknown member stays in the JSON.
        if (!isMessage && missing.Property.AssociatedParameter is { HasDefaultValue: true })
        {
            return null;
        }

        string? ofSameKind = unknown.Where(stored => CanWrite(missing, stored.Value.ValueKind))
            .Select(stored => stored.Name).FirstOrDefault();
        bool isNeeded = missing.IsNeededValue
            || (isMessage && missing.Property.AssociatedParameter is { HasDefaultValue: false });
        return ofSameKind is null && isNeeded && unknown.Length > 0 ? unknown[0].Name : ofSameKind;
    }
}
