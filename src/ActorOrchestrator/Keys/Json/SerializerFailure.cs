using System.Collections;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Says why the serializer has thrown. Pure.</summary>
/// <remarks>It names the member only in its own exceptions, and not when a getter throws or a number is NaN. Such a
/// member is found by writing each one alone.</remarks>
internal static class SerializerFailure
{
    // The serializer has refused anything deeper as a cycle, and says so itself.
    private const int MaxDepth = 64;

    public static string Explain(Exception fault, object? value, JsonShape? shape)
    {
        // The serializer puts the path at the end of its message.
        string text = fault.Message.TrimEnd('.');
        string why = text.Length <= 500 ? $"{text}." : $"{text[..300]}…{text[^200..]}.";
        bool hasPath = fault is JsonException or NotSupportedException;
        if (!hasPath && FindThrowing(value, shape, why, depth: 0) is { } loss)
        {
            return loss.ToString();
        }

        return $"{why} Use records, arrays, lists, dictionaries and sets of plain data, without an IActorRef. A class "
            + "needs a public constructor or [JsonConstructor], and an abstract type needs [JsonDerivedType].";
    }

    private static JsonLoss? FindThrowing(object? value, JsonShape? declared, string why, int depth)
    {
        if (value is null || declared is null || depth > MaxDepth)
        {
            return null;
        }

        if (declared.Kind is not JsonTypeInfoKind.Object)
        {
            IEnumerable? elements = (value as IDictionary)?.Values ?? value as IEnumerable;
            bool isUnset = TypeLayout.Of(value.GetType()).Collection?.IsUnset(value) is true;
            return isUnset ? null : elements?.Cast<object?>()
                .Select((element, index) => FindThrowing(element, declared.Element, why, depth + 1)?.InElement(index))
                .FirstOrDefault(loss => loss is not null);
        }

        JsonShape shape = declared.Discriminator is null ? declared : declared.Of(value.GetType()) ?? declared;
        foreach (JsonMember member in shape.Members.Where(member => member.Property.CustomConverter is null))
        {
            if (!Throws(member.Property, value, out object? inner))
            {
                continue;
            }

            JsonLoss loss = member.IsComputed
                ? new JsonLoss($"cannot be written: {why} It is computed, so mark it with [JsonIgnore].")
                : FindThrowing(inner, member.Shape, why, depth + 1) ?? new JsonLoss($"cannot be written: {why}");
            return loss.InMember(member.Property.Name);
        }

        return null;
    }

    private static bool Throws(JsonPropertyInfo property, object owner, out object? value)
    {
        value = null;
        try
        {
            value = property.Get?.Invoke(owner);
            if (value is not null && property.ShouldSerialize?.Invoke(owner, value) is not false)
            {
                JsonSerializer.Serialize(Stream.Null, value, property.PropertyType, property.Options);
            }

            return false;
        }
        catch (Exception)
        {
            // The caller has the exception already, and only looks for its place.
            return true;
        }
    }
}
