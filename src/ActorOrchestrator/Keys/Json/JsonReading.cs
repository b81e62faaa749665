using System.Text.Json.Nodes;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Compares stored JSON with the JSON of the value that was read from it, and lists the differences. A read is
/// right if there are none, or if <see cref="ReadVerdict"/> finds each of them declared.</summary>
internal sealed class JsonReading
{
    private readonly JsonContracts _contracts;
    private readonly Lazy<DescribedJson?> _otherEncoding;

    public JsonReading(ReadOnlySpan<byte> json, object value, Type type, JsonContracts contracts)
    {
        _contracts = contracts;
        Stored = JsonNode.Parse(json, documentOptions: contracts.Parsing)!;
        Known = new DescribedJson(value, type, contracts);
        _otherEncoding = new(() =>
        {
            var second = new DescribedJson(value, type, contracts);
            return JsonNode.DeepEquals(second.Root, Known.Root) ? null : second;
        });
        Compare(Stored, Known.Root, Stored, name: null);
    }

    public JsonNode Stored { get; }

    /// <summary>What this version has got of <see cref="Stored"/>.</summary>
    public DescribedJson Known { get; }

    public List<Difference> Differences { get; } = [];

    public bool HasUnknown => Known.Objects.Any(one => one.Unknown.Count > 0);

    private static bool Lists(JsonObject stored, string list, string name) =>
        stored[list] is JsonArray names && names.Any(one => name.Equals($"{one}", StringComparison.Ordinal));

    // "Z" and "+00:00" are the same, and a local DateTime is written with the offset of the machine that writes it.
    private static bool IsSameInstant(JsonNode? stored, JsonNode? again) =>
        InstantOf(stored) is { } instant && instant == InstantOf(again);

    private static DateTime? InstantOf(JsonNode? json) =>
        json is JsonValue text && text.TryGetValue(out DateTime time) && time.Kind is not DateTimeKind.Unspecified
            ? text.GetValue<DateTimeOffset>().UtcDateTime
            : null;

    private static DifferenceKind KindOfMissing(JsonMember member, object? value)
    {
        if (member.Property is { IsGetNullable: true } or { AssociatedParameter.HasDefaultValue: true }
            || !member.IsZero(value))
        {
            return DifferenceKind.Defaulted;
        }

        // An initializer "= 0" cannot be seen. Null, the year 1 and other empty structs are nobody's default.
        bool isZeroUsual = value is ValueType and (IConvertible and not DateTime or TimeSpan);
        return member.Property.AssociatedParameter is null && isZeroUsual
            ? DifferenceKind.Zeroed
            : DifferenceKind.Lacking;
    }

    private void Compare(JsonNode? stored, JsonNode? again, JsonNode parent, string? name)
    {
        again = UnionCase.InFormOf(stored, again);
        switch (stored, again)
        {
            case (JsonObject members, JsonObject) when Known.Find(again) is { } known:
                CompareMembers(members, known);
                break;
            case (JsonObject entries, JsonObject others) when entries.All(entry => others.ContainsKey(entry.Key))
                && entries.Count == others.Count:
                foreach ((string key, JsonNode? entry) in entries)
                {
                    Compare(entry, others[key], entries, key);
                }

                break;
            case (JsonArray elements, JsonArray others) when elements.Count == others.Count:
                CompareElements(elements, others);
                break;
            case var _ when !JsonNode.DeepEquals(stored, again) && !IsSameInstant(stored, again) && !Varies(again):
                Differences.Add(stored is null
                    ? new(DifferenceKind.Changed, parent, name)
                    : new(DifferenceKind.Changed, stored) { Again = again });
                break;
        }
    }

    // A converter that encrypts writes another text each time. Its output proves nothing, so it alone decides.
    private bool Varies(JsonNode? again) =>
        again is JsonValue && _otherEncoding.Value is { } other && !JsonNode.DeepEquals(again, other.AtPlaceOf(again));

    private void CompareElements(JsonArray stored, JsonArray again)
    {
        if (!Known.IsSet(again))
        {
            for (int at = 0; at < stored.Count; at++)
            {
                Compare(stored[at], again[at], stored, name: null);
            }

            return;
        }

        // Trying all pairs would be quadratic, so elements that agree in their plain members are tried first.
        string[] plain =
        [
            .. from member in again.FirstOrDefault() as JsonObject ?? []
               where member.Value is JsonValue && (stored[0] as JsonObject)?.ContainsKey(member.Key) is true
               select member.Key,
        ];
        ILookup<string?, JsonNode?> similar = again.ToLookup(KeyOf, StringComparer.Ordinal);
        HashSet<JsonNode?> free = [.. again];
        foreach (JsonNode? element in stored)
        {
            IEnumerable<JsonNode?> candidates = similar[KeyOf(element)].Where(free.Contains).Concat(free);
            if (candidates.Where(one => Fits(element, one, stored)).Take(1).ToArray() is not [var partner])
            {
                Differences.Add(new(DifferenceKind.Changed, stored));
                return;
            }

            free.Remove(partner);
        }

        string? KeyOf(JsonNode? element) =>
            element is JsonObject members ? string.Join(',', plain.Select(name => members[name])) : $"{element}";
    }

    private bool Fits(JsonNode? stored, JsonNode? again, JsonArray parent)
    {
        int before = Differences.Count;
        Compare(stored, again, parent, name: null);
        bool fits = Differences.FindIndex(before, one => one.Kind is DifferenceKind.Changed) < 0;
        Differences.RemoveRange(before, fits ? 0 : Differences.Count - before);
        return fits;
    }

    private void CompareMembers(JsonObject stored, DescribedObject known)
    {
        known.Stored = stored;
        known.Unknown.Clear();
        HashSet<JsonMember> present = [];
        foreach ((string name, JsonNode? value) in stored)
        {
            JsonMember? member = known.Shape.Find(name);
            if (member is not null && !present.Add(member))
            {
                Differences.Add(new(DifferenceKind.Repeated, stored, name, known));
            }
            else if (known.Json.TryGetPropertyValue(member?.Name ?? name, out JsonNode? again))
            {
                Compare(value, again, stored, name);
            }
            else if (member is null)
            {
                AddUnknown(stored, name, known);
            }
            else if (member.IsComputed)
            {
                Differences.Add(new(DifferenceKind.Computed, stored, name, known)
                {
                    IsListed = Lists(stored, DefaultMembers.Name, name),
                });
            }
            else if (member.IsRestored && !JsonNode.DeepEquals(value, member.Encode(known.Value, _contracts.Plain)))
            {
                Differences.Add(new(DifferenceKind.Changed, stored, name));
            }
        }

        foreach (JsonMember member in known.Shape.Members.Where(one => one.IsRestored && !present.Contains(one)))
        {
            AddMissing(stored, member, known);
        }
    }

    private void AddUnknown(JsonObject stored, string name, DescribedObject known)
    {
        if (name is DefaultMembers.Name or UnknownMembers.Carried)
        {
            return;
        }

        known.Unknown.Add(name);
        if (known.Shape.Contract.PolymorphismOptions is { IgnoreUnrecognizedTypeDiscriminators: true } lenient
            && name.Equals(lenient.TypeDiscriminatorPropertyName, StringComparison.Ordinal))
        {
            return;
        }

        if (name is "$type" or UnionCase.Tag)
        {
            Differences.Add(new(DifferenceKind.OtherType, stored, name, known));
        }
        else if (!Lists(stored, UnknownMembers.Carried, name))
        {
            Differences.Add(new(DifferenceKind.Unknown, stored, name, known)
            {
                IsListed = Lists(stored, DefaultMembers.Name, name),
            });
        }
    }

    private void AddMissing(JsonObject stored, JsonMember member, DescribedObject known)
    {
        object? value = member.Get(known.Value);
        bool isOmitted = member.Omits(known.Value, value);
        if (Lists(stored, DefaultMembers.Name, member.Name))
        {
            // The writer had the member, and has left it out because it was empty.
            if (!isOmitted && !member.IsZero(value))
            {
                Differences.Add(new(DifferenceKind.Changed, stored, member.Name));
            }
        }
        else if (!isOmitted || !known.Shape.HasOwnRule)
        {
            DifferenceKind kind = isOmitted ? DifferenceKind.Defaulted : KindOfMissing(member, value);
            Differences.Add(new(kind, stored, member.Name, known));
        }
    }
}

/// <param name="At">The stored value that differs, or the object that has or lacks the member.</param>
/// <param name="Member">Null if it concerns the whole value.</param>
/// <param name="Owner">What was read from that object.</param>
internal sealed record Difference(
    DifferenceKind Kind, JsonNode At, string? Member = null, DescribedObject? Owner = null)
{
    /// <summary>Whether the writer has said that the member holds no data, in its <see cref="DefaultMembers"/>.
    /// </summary>
    public bool IsListed { get; init; }

    /// <summary>What a changed value has become, if that is known.</summary>
    public JsonNode? Again { get; init; }
}

internal enum DifferenceKind
{
    /// <summary>The value would be stored as another one.</summary>
    Changed,

    /// <summary>The member is stored twice, in two spellings.</summary>
    Repeated,

    /// <summary>The object is stored as a derived type or a union's case, and was read as a plain type.</summary>
    OtherType,

    /// <summary>The member is stored, and the type lacks it.</summary>
    Unknown,

    /// <summary>The member is stored, and the type computes it instead of reading it.</summary>
    Computed,

    /// <summary>The member is not stored, and has got its declared default.</summary>
    Defaulted,

    /// <summary>The property is not stored, and has stayed zero or false.</summary>
    Zeroed,

    /// <summary>The member is not stored, and has no default.</summary>
    Lacking,
}
