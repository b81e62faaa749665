using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Carries the members that a contract does not know from stored JSON into the JSON that replaces it. Pure.
/// </summary>
/// <remarks>
/// Known is what the contract names, whether or not it was written: so a member that was set to null and left out does
/// not come back. An unknown member stays for as long as its object does. Objects are paired by the name of their
/// member or dictionary key; in a list by equal content, or else by <see cref="JsonShape.Identity"/>. Never by position:
/// members that land in another element are worse than members that are lost.
/// </remarks>
/// <param name="listsCarried">Whether each object gets its <see cref="CarriedMembers"/>.</param>
internal sealed class UnknownMembers(bool listsCarried)
{
    private readonly ArrayBufferWriter<byte> _to = new();

    /// <summary>Scans without allocating; false means that there is nothing to keep.</summary>
    /// <param name="json">At the first token of a value; afterwards at its last, if the result is false.</param>
    /// <param name="shape">Of that value.</param>
    public static bool MayHave(ref Utf8JsonReader json, JsonShape? shape)
    {
        if (shape is null || json.TokenType is not (JsonTokenType.StartObject or JsonTokenType.StartArray))
        {
            json.Skip();
            return false;
        }

        JsonShape? element = shape.Element;
        int next = 0;
        while (json.Read() && json.TokenType is not (JsonTokenType.EndObject or JsonTokenType.EndArray))
        {
            JsonShape? inner = element;
            if (json.TokenType is JsonTokenType.PropertyName)
            {
                if (shape.Kind is JsonTypeInfoKind.Object)
                {
                    if (shape.Find(ref json, ref next) is not { } member)
                    {
                        return true;
                    }

                    inner = member.Shape;
                }

                json.Read();
            }

            if (MayHave(ref json, inner))
            {
                return true;
            }
        }

        return false;
    }

    public static ReadOnlySpan<byte> Merge(JsonElement stored, JsonElement written, JsonShape shape, bool listsCarried)
    {
        var merge = new UnknownMembers(listsCarried);
        merge.Write(stored, written, shape);
        return merge._to.WrittenSpan;
    }

    private static string Normal(JsonElement json, JsonShape shape) => json.ValueKind is JsonValueKind.Null
        ? "null"
        : JsonSerializer.Serialize(json.Deserialize(shape.Contract), shape.Contract);

    /// <summary>Gives an element without a partner the stored one with its id, if no other has that id.</summary>
    private static void PairChanged(int[] from, JsonElement[] stored, JsonElement[] written, JsonShape element)
    {
        (ILookup<string?, int> before, ILookup<string?, int> after) = (ById(stored), ById(written));
        foreach (IGrouping<string?, int> same in after.Where(same => same.Key is not null))
        {
            if (same.ToArray() is [var at] && from[at] < 0 && before[same.Key].ToArray() is [var source])
            {
                from[at] = source;
            }
        }

        ILookup<string?, int> ById(JsonElement[] all) =>
            Enumerable.Range(0, all.Length).ToLookup(at => IdOf(all[at], element), StringComparer.Ordinal);
    }

    private static string? IdOf(JsonElement json, JsonShape declared) =>
        json.ValueKind is JsonValueKind.Object && (declared.For(json) ?? declared) is { Identity: { } id } shape
            ? json.EnumerateObject()
                .Where(one => shape.Find(one.Name) == id && one.Value.ValueKind is not JsonValueKind.Null)
                .Select(one => $"{one.Value}").FirstOrDefault()
            : null;

    private void Write(JsonElement stored, JsonElement written, JsonShape? declared)
    {
        JsonShape? shape = declared?.For(written);

        // An object of an unknown type was read as one of the declared type, or not at all.
        bool isSameKind = shape is not null && stored.ValueKind == written.ValueKind
            && (declared!.For(stored) ?? declared) == shape;
        if (isSameKind && written.ValueKind is JsonValueKind.Object)
        {
            WriteObject(stored, written, shape!);
        }
        else if (isSameKind && written.ValueKind is JsonValueKind.Array && shape!.Element is { } element)
        {
            WriteArray([.. stored.EnumerateArray()], [.. written.EnumerateArray()], element);
        }
        else
        {
            _to.Write(JsonMarshal.GetRawUtf8Value(written));
        }
    }

    private void WriteObject(JsonElement stored, JsonElement written, JsonShape shape)
    {
        // An unknown member follows the member that it followed, so the version that knows it writes the same bytes.
        bool isDictionary = shape.Kind is JsonTypeInfoKind.Dictionary;
        HashSet<string> names = [with(StringComparer.Ordinal), .. written.EnumerateObject().Select(one => one.Name)];
        Dictionary<string, JsonElement> before = [with(StringComparer.Ordinal)];
        List<(string? After, JsonProperty Member)> kept = [];
        string? last = null;
        foreach (JsonProperty one in stored.EnumerateObject())
        {
            string? known = isDictionary || names.Contains(one.Name) ? one.Name : shape.Find(one.Name)?.Property.Name;
            if (known is not null)
            {
                before[known] = one.Value;
                last = names.Contains(known) ? known : last;
            }
            else if (!shape.KeepsUnknown && !(listsCarried && one.NameEquals(CarriedMembers.Name)))
            {
                kept.Add((last, one));
            }
        }

        ILookup<string?, JsonProperty> unknown =
            kept.ToLookup(one => one.After, one => one.Member, StringComparer.Ordinal);
        _to.Write("{"u8);
        int start = _to.WrittenCount;
        WriteUnknown(after: null);
        foreach (JsonProperty one in written.EnumerateObject())
        {
            WriteName(one);
            Write(
                before.GetValueOrDefault(one.Name), one.Value,
                isDictionary ? shape.Element : shape.Find(one.Name)?.Shape);
            WriteUnknown(one.Name);
        }

        if (listsCarried && kept.Count > 0)
        {
            CarriedMembers.Write(kept.Select(one => one.Member), _to);
        }

        _to.Write("}"u8);

        void WriteUnknown(string? after)
        {
            foreach (JsonProperty one in unknown[after])
            {
                WriteName(one);
                _to.Write(JsonMarshal.GetRawUtf8Value(one.Value));
            }
        }

        void WriteName(JsonProperty one)
        {
            _to.Write(_to.WrittenCount > start ? ",\""u8 : "\""u8);
            _to.Write(JsonMarshal.GetRawUtf8PropertyName(one));
            _to.Write("\":"u8);
        }
    }

    private void WriteArray(JsonElement[] stored, JsonElement[] written, JsonShape element)
    {
        string[] storedTexts = [.. stored.Select(one => Normal(one, element))];
        string[] writtenTexts = [.. written.Select(one => Normal(one, element))];
        bool isSameLength = stored.Length == written.Length;
        bool Stays(int at) => isSameLength && storedTexts[at].Equals(writtenTexts[at], StringComparison.Ordinal);

        // What has stayed in its place is paired first, then what has moved, then what was changed.
        var moved = Enumerable.Range(0, stored.Length).Where(at => !Stays(at))
            .GroupBy(at => storedTexts[at], StringComparer.Ordinal)
            .ToDictionary(same => same.Key, same => new Queue<int>(same), StringComparer.Ordinal);
        int[] from =
        [
            .. writtenTexts.Select((text, at) => Stays(at) ? at : Take(moved.GetValueOrDefault(text))),
        ];
        if (from.Contains(-1))
        {
            PairChanged(from, stored, written, element);
        }

        _to.Write("["u8);
        for (int at = 0; at < written.Length; at++)
        {
            _to.Write(at > 0 ? ","u8 : []);
            Write(from[at] < 0 ? default : stored[from[at]], written[at], element);
        }

        _to.Write("]"u8);

        static int Take(Queue<int>? places) => places is { Count: > 0 } ? places.Dequeue() : -1;
    }
}
