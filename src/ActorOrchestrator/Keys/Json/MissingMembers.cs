using System.Collections;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Finds a non-nullable member that is null because the JSON lacks it. Pure.</summary>
/// <remarks>
/// Whatever a type writes, it reads again: so a null that stands in the JSON is accepted, and so is a missing member
/// whose null the contract leaves out, unless the object has only members of some other type. The serializer's own
/// switches cannot say this: they also refuse those nulls, and a missing number. A number is missed only in a whole
/// value of which no member is known.
/// </remarks>
internal static class MissingMembers
{
    // Objects that were read from JSON are no deeper than this by default; one that is may contain itself.
    private const int MaxDepth = 64;

    /// <summary>Looks at the objects alone, which is cheap; false means that nothing is missing.</summary>
    public static bool MayHave(object? value, JsonShape? shape, int depth = 0)
    {
        if (value is not null && shape?.Discriminator is not null)
        {
            shape = shape.Of(value.GetType());
        }

        if (value is null || shape is null)
        {
            return false;
        }

        if (depth > MaxDepth)
        {
            return true;
        }

        if (shape.Kind is not JsonTypeInfoKind.Object)
        {
            return shape.Element is { } element && MayAnyHave(value, shape.Kind, element, depth + 1);
        }

        foreach (JsonMember member in shape.Members)
        {
            if (member.IsRead && (member.IsNeverNull || member.Shape is { HasObjects: true })
                && member.Property.Get!(value) is var inner
                && ((member.IsNeverNull && member.IsNull(inner)) || MayHave(inner, member.Shape, depth + 1)))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Looks at the first name alone; false means that the value is not of some other type.</summary>
    public static bool MayBeForeign(Utf8JsonReader json, JsonShape? shape)
    {
        if (shape is not { Kind: JsonTypeInfoKind.Object } || !json.Read() || !json.Read()
            || json.TokenType is not JsonTokenType.PropertyName)
        {
            return false;
        }

        foreach (JsonMember member in shape.Members)
        {
            if (json.ValueTextEquals(member.Utf8Name))
            {
                return false;
            }
        }

        return true;
    }

    /// <returns>The path of the first missing member; null if there is none.</returns>
    public static string? Find(JsonElement json, JsonShape? declared, string path = "$")
    {
        JsonShape? shape = declared?.For(json);
        IEnumerable<string?> inside = (shape?.Kind, json.ValueKind) switch
        {
            (JsonTypeInfoKind.Object, JsonValueKind.Object) => json.EnumerateObject()
                .Select(one => Find(one.Value, shape.Find(one.Name)?.Shape, $"{path}.{one.Name}"))
                .Prepend(FindOwn(json, shape, isWhole: path is "$") is { } name ? $"{path}.{name}" : null),
            (JsonTypeInfoKind.Dictionary, JsonValueKind.Object) =>
                json.EnumerateObject().Select(one => Find(one.Value, shape.Element, $"{path}.{one.Name}")),
            (JsonTypeInfoKind.Enumerable, JsonValueKind.Array) =>
                json.EnumerateArray().Select((one, index) => Find(one, shape.Element, $"{path}[{index}]")),
            _ => [],
        };
        return inside.FirstOrDefault(found => found is not null);
    }

    private static bool MayAnyHave(object collection, JsonTypeInfoKind kind, JsonShape element, int depth)
    {
        IEnumerable? values = kind is JsonTypeInfoKind.Dictionary
            ? (collection as IDictionary)?.Values
            : collection as IEnumerable;
        try
        {
            return values is null || values.Cast<object?>().Any(value => MayHave(value, element, depth));
        }
        catch (InvalidOperationException)
        {
            // An ImmutableArray that was never set cannot be enumerated, nor asked without knowing its type.
            return true;
        }
    }

    private static string? FindOwn(JsonElement json, JsonShape shape, bool isWhole)
    {
        JsonMember?[] present = [.. json.EnumerateObject().Select(one => shape.Find(one.Name))];
        bool isForeign = !shape.KeepsUnknown && present.All(member => member is null)
            && json.EnumerateObject().Any(one => !one.Name.StartsWith('$'));
        JsonMember[] absent =
        [
            .. shape.Members
                .Where(one => one.IsRead && (one.IsNeverNull || (isWhole && isForeign && one.IsNeededValue)))
                .Except(present)!,
        ];
        if (absent.Length == 0)
        {
            return null;
        }

        // A default of the parameter, an initializer or the getter may supply the value.
        object owner = json.Deserialize(shape.Contract)!;
        return Array.Find(absent, member => IsMissing(member, member.Property.Get!(owner)))?.Property.Name;

        bool IsMissing(JsonMember member, object? value) => member.IsNeverNull
            ? member.IsNull(value) && (isForeign || !Omits(member.Property, owner, value))
            : !Omits(member.Property, owner, value);
    }

    private static bool Omits(JsonPropertyInfo property, object owner, object? value) =>
        !property.ShouldSerialize?.Invoke(owner, value) ?? (property.Options.DefaultIgnoreCondition, value)
            is (JsonIgnoreCondition.WhenWritingNull, null) or (JsonIgnoreCondition.WhenWritingDefault, _);
}
