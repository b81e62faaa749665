using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Finds stored data that the serializer would skip, or replace with zero or null. Pure.</summary>
/// <remarks>A rename looks like one member that is missing and another that is not read. Either alone is an addition or
/// a removal. The scan only counts the members of each object, and parses an object only if they do not add up.
/// </remarks>
internal sealed class JsonReadCheck(JsonRole role)
{
    public JsonLoss? Find(ReadOnlySpan<byte> json, JsonShape? shape)
    {
        var reader = new Utf8JsonReader(json);
        return shape is { HasObjects: true } && reader.Read() ? InValue(ref reader, shape) : null;
    }

    private static IEnumerable<string> NamesIn(JsonElement json, string list) =>
        json.TryGetProperty(list, out JsonElement names) && names.ValueKind is JsonValueKind.Array
            ? names.EnumerateArray().Select(name => name.ToString())
            : [];

    /// <summary>The names of the stored members whose data does not reach the object.</summary>
    private static IEnumerable<string> FindUnread(JsonElement json, JsonShape shape, string? discriminator)
    {
        HashSet<string?> explained = [discriminator, CarriedMembers.Name, .. NamesIn(json, CarriedMembers.Name)];
        JsonElement? computed = null;
        foreach (JsonProperty stored in json.EnumerateObject().Where(stored => !explained.Contains(stored.Name)))
        {
            JsonMember? member = shape.Find(stored.Name);
            if (member is null ? !shape.KeepsUnknown : member.IsComputed && !IsComputedAgain(member, stored.Value))
            {
                yield return stored.Name;
            }
        }

        // After a rename, the old name often stays as a computed property. It is known, but nothing reads its data.
        bool IsComputedAgain(JsonMember member, JsonElement stored)
        {
            computed ??= JsonSerializer.SerializeToElement(json.Deserialize(shape.Contract), shape.Contract);
            return computed.Value.TryGetProperty(member.Property.Name, out JsonElement again)
                && JsonElement.DeepEquals(stored, again);
        }
    }

    private static string HowToDeclareRemoval(string name, JsonShape shape)
    {
        string type = TypeNames.Of(shape.Contract.Type);
        if (shape.Find(name) is not null)
        {
            return $"If {name} is only computed, mark it with [JsonIgnore] in {type}.";
        }

        bool isIdentifier = name.Length > 0 && char.IsLetter(name[0]) && name.All(char.IsLetterOrDigit);
        string line = isIdentifier
            ? $"[JsonIgnore] public object? {char.ToUpperInvariant(name[0])}{name[1..]} => null;"
            : $"[JsonIgnore, JsonPropertyName(\"{name}\")] public object? Removed => null;";
        return $"If {name} was removed, add this line to {type}: {line}";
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
        bool mayHaveUnread = false;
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
            if (member is null && role is not JsonRole.Stored && !shape.KeepsUnknown && json.ValueTextEquals("$type"u8))
            {
                return new JsonLoss(
                    $"has a derived type. Declare it with [JsonDerivedType] on {TypeNames.Of(shape.Contract.Type)}.");
            }

            json.Read();
            if (InValue(ref json, member is { IsRestored: true } ? member.StoredShape : null) is { } loss)
            {
                return loss.InMember(member!.Property.Name);
            }

            mayHaveUnread |= member is null or { IsComputed: true };
            if (member is { IsRestored: true })
            {
                found++;
            }
        }

        bool isComplete = found == shape.Restored.Length;
        bool isHarmless = role switch
        {
            JsonRole.Stored => isComplete || !mayHaveUnread,
            JsonRole.Command => isComplete && !mayHaveUnread,
            _ => isComplete,
        };
        return isHarmless ? null : InChangedObject(JsonElement.ParseValue(ref start), shape, declared.Discriminator);
    }

    private JsonLoss? InChangedObject(JsonElement json, JsonShape shape, string? discriminator)
    {
        string[] defaults = [.. NamesIn(json, DefaultMembers.Name)];
        IEnumerable<string> known = json.EnumerateObject().Select(stored => stored.Name).Concat(defaults);
        JsonMember[] missing = [.. shape.Restored.Except(known.Select(shape.Find).OfType<JsonMember>())];
        IEnumerable<string> unread = FindUnread(json, shape, discriminator);
        if (missing is [var first, ..] && unread.FirstOrDefault() is { } old)
        {
            string reason = $"lacks {first.Property.Name} and has the unknown member {old}. If the member was renamed, "
                + $"keep its stored name with [property: JsonPropertyName(\"{old}\")]. "
                + HowToDeclareRemoval(old, shape);
            return new JsonLoss(reason) { IsUnknownMember = true };
        }

        if (role is JsonRole.Command && unread.Except(defaults, StringComparer.Ordinal).FirstOrDefault() is { } used)
        {
            string reason = $"has the member {used}, which {TypeNames.Of(shape.Contract.Type)} lacks in this version. "
                + $"Deploy a version that has it. {HowToDeclareRemoval(used, shape)}";
            return new JsonLoss(reason) { IsUnknownMember = true };
        }

        JsonMember? needed = Array.Find(missing, member => member is { IsNeededValue: true, IsConditional: false });
        return role is JsonRole.Stored || needed is null
            ? null
            : new JsonLoss(
                $"lacks {needed.Property.Name}. If the member is new, give its constructor parameter a default.");
    }
}
