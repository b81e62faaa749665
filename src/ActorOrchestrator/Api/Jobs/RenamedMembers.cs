using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Api.Keys;

namespace ActorOrchestrator.Api.Jobs;

/// <summary>Finds an object that lacks a required number or other value, and has a member that its type does not
/// know. The serializer would read the missing value as zero, and the job would begin again. Pure.</summary>
internal static class RenamedMembers
{
    public static (string Missing, string Unknown)? Find(ReadOnlySpan<byte> json, JsonShape? shape)
    {
        var reader = new Utf8JsonReader(json);
        return shape is not null && reader.Read() && UnknownMembers.MayHave(ref reader, shape)
            ? Find(JsonElement.Parse(json), shape)
            : null;
    }

    private static (string Missing, string Unknown)? Find(JsonElement json, JsonShape? declared)
    {
        JsonShape? shape = declared?.For(json);
        IEnumerable<(string, string)?> found = (shape?.Kind, json.ValueKind) switch
        {
            (JsonTypeInfoKind.Object, JsonValueKind.Object) => json.EnumerateObject()
                .Select(member => Find(member.Value, shape.Find(member.Name)?.Shape)).Prepend(FindOwn(json, shape)),
            (JsonTypeInfoKind.Dictionary, JsonValueKind.Object) =>
                json.EnumerateObject().Select(entry => Find(entry.Value, shape.Element)),
            (JsonTypeInfoKind.Enumerable, JsonValueKind.Array) =>
                json.EnumerateArray().Select(element => Find(element, shape.Element)),
            _ => [],
        };
        return found.FirstOrDefault(pair => pair is not null);
    }

    private static (string Missing, string Unknown)? FindOwn(JsonElement json, JsonShape shape)
    {
        string[] names = [.. json.EnumerateObject().Select(member => member.Name)];
        string? unknown = Array.Find(names, name => shape.Find(name) is null && !name.StartsWith('$'));

        // A member with a condition for writing may have been left out on purpose.
        JsonMember? missing = shape.Members.Except(names.Select(shape.Find))
            .FirstOrDefault(member => member is { IsRead: true, IsNeededValue: true, Property.ShouldSerialize: null });
        return unknown is null || missing is null || shape.KeepsUnknown ? null : (missing.Property.Name, unknown);
    }
}
