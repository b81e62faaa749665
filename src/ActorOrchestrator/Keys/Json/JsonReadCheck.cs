using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Finds stored data that the serializer would skip, or replace with zero or null. Pure.</summary>
/// <remarks>A rename looks like one member that is missing and another that is not read. Either alone is an addition or
/// a removal. The scan only counts the members of each object, and parses an object only if they do not add up.
/// </remarks>
internal struct JsonReadCheck(JsonRole role)
{
    private bool _hasMissing;
    private bool _mayHaveUnread;

    // By name, with the type that lacks or has them. Null in the first pass.
    private Dictionary<string, JsonShape>? _missing;
    private Dictionary<string, JsonShape>? _unread;

    public static JsonLoss? Find(ReadOnlySpan<byte> json, JsonShape? shape, JsonRole role)
    {
        if (shape is not { HasObjects: true })
        {
            return null;
        }

        var check = new JsonReadCheck(role);
        JsonLoss? loss = check.InDocument(json, shape);
        if (loss is not null || !check._hasMissing || !check._mayHaveUnread)
        {
            return loss;
        }

        // A member that was moved into another object is missing in one place, and unknown in another.
        check._missing = new(StringComparer.OrdinalIgnoreCase);
        check._unread = new(StringComparer.OrdinalIgnoreCase);
        return check.InDocument(json, shape) ?? check.FindMoved();
    }

    private static IEnumerable<string> NamesIn(JsonElement json, string list) =>
        json.TryGetProperty(list, out JsonElement names) && names.ValueKind is JsonValueKind.Array
            ? names.EnumerateArray().Select(name => name.ToString())
            : [];

    /// <summary>The names of the stored members whose data does not reach the object.</summary>
    private static IEnumerable<string> FindUnread(JsonElement json, JsonShape shape, string? discriminator)
    {
        HashSet<string?> explained =
            [with(StringComparer.Ordinal), discriminator, CarriedMembers.Name, .. NamesIn(json, CarriedMembers.Name)];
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

    private static string HowToKeepName(JsonMember renamed, string old, JsonShape shape)
    {
        string attribute = $"JsonPropertyName(\"{old}\")";
        if (shape.Find(old) is { } alias)
        {
            return $"If the member was renamed, mark it with [{attribute}], and the computed {NameOf(alias)} with "
                + "[JsonIgnore].";
        }

        string target = renamed.Property.AssociatedParameter is null ? "" : "property: ";
        return $"If the member was renamed, keep its stored name with [{target}{attribute}].";
    }

    private static string HowToDeclareRemoval(string name, JsonShape shape)
    {
        string type = TypeNames.Of(shape.Contract.Type);
        if (shape.Find(name) is { } computed)
        {
            return $"To drop the stored {name} instead, only mark {type}.{NameOf(computed)} with [JsonIgnore].";
        }

        bool isIdentifier = name.Length > 0 && char.IsLetter(name[0]) && name.All(char.IsLetterOrDigit);
        string line = isIdentifier
            ? $"[JsonIgnore] public object? {char.ToUpperInvariant(name[0])}{name[1..]} => null;"
            : $"[JsonIgnore, JsonPropertyName(\"{name}\")] public object? Removed => null;";
        return $"If {name} was removed, and its data may be dropped, add this line to {type}: {line}";
    }

    private static string NameOf(JsonMember member) =>
        (member.Property.AttributeProvider as System.Reflection.MemberInfo)?.Name ?? member.Property.Name;

    private JsonLoss? InDocument(ReadOnlySpan<byte> json, JsonShape shape)
    {
        var reader = new Utf8JsonReader(json);
        return reader.Read() ? InValue(ref reader, shape) : null;
    }

    private readonly JsonLoss? FindMoved()
    {
        foreach ((string name, JsonShape owner) in _unread!)
        {
            if (_missing!.TryGetValue(name, out JsonShape? expected))
            {
                return new JsonLoss(
                    $"has {name} in {TypeNames.Of(owner.Contract.Type)}, but this version expects it in "
                    + $"{TypeNames.Of(expected.Contract.Type)}. If the member was moved, leave it where it was stored. "
                    + HowToDeclareRemoval(name, owner));
            }
        }

        return null;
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
        _hasMissing |= !isComplete;
        _mayHaveUnread |= mayHaveUnread;
        bool isHarmless = role switch
        {
            _ when _missing is not null => isComplete && !mayHaveUnread,
            JsonRole.Stored => isComplete || !mayHaveUnread,
            JsonRole.Command => isComplete && !mayHaveUnread,
            _ => isComplete,
        };
        return isHarmless ? null : InChangedObject(JsonElement.ParseValue(ref start), shape, declared.Discriminator);
    }

    private readonly JsonLoss? InChangedObject(JsonElement json, JsonShape shape, string? discriminator)
    {
        string[] defaults = [.. NamesIn(json, DefaultMembers.Name)];
        IEnumerable<string> known = json.EnumerateObject().Select(stored => stored.Name).Concat(defaults);
        JsonMember[] missing = [.. shape.Restored.Except(known.Select(shape.Find).OfType<JsonMember>())];
        IEnumerable<string> unread = FindUnread(json, shape, discriminator);
        if (missing is [var first, ..] && unread.FirstOrDefault() is { } old)
        {
            string reason = $"lacks {first.Property.Name} and has the unknown member {old}. "
                + $"{HowToKeepName(first, old, shape)} {HowToDeclareRemoval(old, shape)}";
            return new JsonLoss(reason) { IsUnknownMember = true };
        }

        if (role is JsonRole.Command && unread.Except(defaults, StringComparer.Ordinal).FirstOrDefault() is { } used)
        {
            string reason = $"has the member {used}, which {TypeNames.Of(shape.Contract.Type)} lacks in this version. "
                + $"Deploy a version that has it. {HowToDeclareRemoval(used, shape)}";
            return new JsonLoss(reason) { IsUnknownMember = true };
        }

        if (_missing is not null)
        {
            foreach (JsonMember member in missing)
            {
                _missing.TryAdd(member.Property.Name, shape);
            }

            foreach (string name in unread)
            {
                _unread!.TryAdd(name, shape);
            }
        }

        JsonMember? needed = Array.Find(missing, member => member is { IsNeededValue: true, IsConditional: false });
        return role is JsonRole.Stored || needed is null
            ? null
            : new JsonLoss(
                $"lacks {needed.Property.Name}. If the member is new, give its constructor parameter a default.");
    }
}
