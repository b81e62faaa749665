using System.Text.Json;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Says why the serializer has thrown. Pure.</summary>
/// <remarks>It names the member only in its own exceptions, and not when a getter throws or a number is NaN. Such a
/// member is found by writing each one alone, the innermost first.</remarks>
internal static class SerializerFailure
{
    public static string Explain(Exception fault, object? value, Type type, JsonContracts contracts)
    {
        // The serializer puts the path at the end of its message.
        string text = fault.Message.TrimEnd('.');
        string why = text.Length <= 500 ? $"{text}." : $"{text[..300]}…{text[^200..]}.";
        bool hasPath = fault is JsonException or NotSupportedException;
        DescribedJson? described = null;
        if (!hasPath && !Throws(() => described = new DescribedJson(value, type, contracts)))
        {
            IEnumerable<string> culprits =
                from owner in described!.Objects.Reverse()
                from member in owner.Shape.Members
                where member.Property is { Get: not null, CustomConverter: null } && IsUnwritable(member, owner.Value)
                select $"{owner.Json.GetPath()}.{member.Name} cannot be written: {why}"
                    + (member.IsComputed ? " It is computed, so mark it with [JsonIgnore]." : "");
            return culprits.FirstOrDefault() ?? why;
        }

        return $"{why} Use records, arrays, lists, dictionaries and sets of plain data, without an IActorRef. A class "
            + "needs a public constructor or [JsonConstructor], and an abstract type must be closed.";

        bool IsUnwritable(JsonMember member, object owner) =>
            Throws(() => member.Omits(owner, member.Get(owner)) ? null : member.Encode(owner, contracts.Plain));
    }

    private static bool Throws(Func<object?> write)
    {
        try
        {
            _ = write();
            return false;
        }
        catch (Exception)
        {
            // The caller has the exception already, and only looks for its place.
            return true;
        }
    }
}
