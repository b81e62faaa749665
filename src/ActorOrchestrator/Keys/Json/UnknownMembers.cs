using System.Text.Json.Nodes;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Carries the members that this version does not know from stored JSON into the JSON that replaces it. Pure.
/// </summary>
/// <remarks>
/// An unknown member stays with its object, so each written object needs its stored partner. That is the object at the
/// same place: under the same member or key, or with the same id in a list. An object that has no such partner takes
/// the stored one with equal content, from which it has moved. Whenever the handler could have done two things that
/// would need different results, such as changing an element or replacing it, the write is refused.
/// </remarks>
internal sealed class UnknownMembers
{
    /// <summary>The list of the members that an object's last writer has kept without knowing them. It tells a later
    /// reader that they are not the old names of its own new members.</summary>
    // Not "$carried": the serializer refuses unknown names with a dollar sign in polymorphic objects.
    public const string Carried = "@carried";

    private readonly DescribedJson _stored;
    private readonly DescribedJson _written;
    private readonly Dictionary<(Type, string), Lookalikes> _storedByContent;
    private readonly HashSet<DescribedObject> _taken = [];
    private readonly Queue<DescribedObject> _withoutPlace = [];

    // The written objects that may be a changed copy of a stored one from elsewhere. Each is listed without an id too.
    private readonly HashSet<(Type Type, string? Id)> _new = [];

    private UnknownMembers(DescribedJson stored, DescribedJson written)
    {
        _stored = stored;
        _written = written;
        _storedByContent = stored.Objects.GroupBy(ContentOf).ToDictionary(
            same => same.Key,
            same => new Lookalikes(new(same), [.. same.DistinctBy(UnknownOf, StringComparer.Ordinal).Take(2)]));
    }

    /// <summary>Adds the unknown members to <see cref="JsonReading.Stored"/> of <paramref name="written"/>.</summary>
    /// <returns>Their number.</returns>
    /// <exception cref="UnknownMemberException">A member could be lost, or land in another object.</exception>
    public static int Carry(JsonReading stored, JsonReading written)
    {
        var members = new UnknownMembers(stored.Known, written.Known);
        members.Pair(stored.Known.Root, written.Known.Root);
        members.PairMoved();
        members.RequireNoneLost();
        return members._taken.Sum(one => one.Unknown.Count);
    }

    private static (Type, string) ContentOf(DescribedObject one) => (one.Shape.Contract.Type, one.Json.ToJsonString());

    // An object whose id is still empty may get one.
    private static string? IdOf(DescribedObject? one) =>
        one?.Shape.Id is { IsRestored: true } id && id.Get(one.Value) is var value and not "" && !id.IsZero(value)
            ? one.Json[id.Name]?.ToJsonString()
            : null;

    private static void Copy(DescribedObject stored, DescribedObject written)
    {
        if (stored.Unknown.Count == 0)
        {
            return;
        }

        // Each keeps its position, so that the version that knows it mostly writes the same bytes.
        JsonObject to = written.Stored!;
        foreach (string name in stored.Unknown)
        {
            to.Insert(Math.Min(stored.Stored!.IndexOf(name), to.Count), name, stored.Stored[name]?.DeepClone());
        }

        to[Carried] = new JsonArray([.. stored.Unknown.Select(name => JsonValue.Create(name))]);
    }

    private void Pair(JsonNode? stored, JsonNode? written)
    {
        if (_written.Find(written) is { } own)
        {
            DescribedObject? before = _stored.Find(stored);
            bool isSameType = before?.Shape.Contract.Type == own.Shape.Contract.Type;
            bool isRoot = written!.Parent is null;
            if (isSameType && (isRoot || Equals(IdOf(before), IdOf(own))))
            {
                Link(before!, own);
            }
            else
            {
                _withoutPlace.Enqueue(own);
            }
        }
        else if (written is JsonArray elements)
        {
            PairElements(stored as JsonArray ?? [], elements);
        }
        else if (written is JsonObject entries)
        {
            PairMembers(stored as JsonObject, entries);
        }
    }

    private void PairMembers(JsonObject? stored, JsonObject written)
    {
        foreach ((string name, JsonNode? member) in written)
        {
            Pair(stored?[name], member);
        }
    }

    private void PairElements(JsonArray stored, JsonArray written)
    {
        // A position says which element it is only while nothing but appending has happened.
        bool isAppended = stored.Count <= written.Count && stored.Zip(written, JsonNode.DeepEquals).All(same => same);
        ILookup<string?, JsonNode?> before = stored.ToLookup(one => IdOf(_stored.Find(one)), StringComparer.Ordinal);
        ILookup<string?, JsonNode?> after = written.ToLookup(one => IdOf(_written.Find(one)), StringComparer.Ordinal);
        foreach ((int at, JsonNode? element) in written.Index())
        {
            JsonNode? partner = null;
            if (isAppended)
            {
                partner = stored.ElementAtOrDefault(at);
            }
            else if (IdOf(_written.Find(element)) is { } id && before[id].Count() == 1 && after[id].Count() == 1)
            {
                partner = before[id].First();
            }

            Pair(partner, element);
        }
    }

    private void Link(DescribedObject stored, DescribedObject written)
    {
        if (!_taken.Add(stored) && UnknownOf(stored) is not null)
        {
            throw Refusal(stored);
        }

        if (!JsonNode.DeepEquals(stored.Json, written.Json))
        {
            RequireNoOtherSource(written, stored);
            AddNew(written);
        }

        Copy(stored, written);
        PairMembers(stored.Json, written.Json);
    }

    private void AddNew(DescribedObject written)
    {
        _new.Add((written.Shape.Contract.Type, IdOf(written)));
        _new.Add((written.Shape.Contract.Type, Id: null));
    }

    private void PairMoved()
    {
        while (_withoutPlace.TryDequeue(out DescribedObject? written))
        {
            DescribedObject? source = _storedByContent.GetValueOrDefault(ContentOf(written))?.TakeOne(_taken);
            RequireNoOtherSource(written, source);
            if (source is not null)
            {
                Link(source, written);
            }
            else
            {
                AddNew(written);
                PairMembers(stored: null, written.Json);
            }
        }
    }

    // The handler may have copied any stored object that looks the same, as when it swaps two addresses.
    private void RequireNoOtherSource(DescribedObject written, DescribedObject? partner)
    {
        foreach (DescribedObject other in _storedByContent.GetValueOrDefault(ContentOf(written))?.Variants ?? [])
        {
            if (!Equals(UnknownOf(other), UnknownOf(partner)))
            {
                throw Refusal(UnknownOf(other) is null ? partner! : other);
            }
        }
    }

    private void RequireNoneLost()
    {
        if (_stored.Objects.FirstOrDefault(MayBeChanged) is { } lost)
        {
            throw Refusal(lost);
        }

        bool MayBeChanged(DescribedObject one) =>
            one.Unknown.Count > 0 && !_taken.Contains(one) && _new.Contains((one.Shape.Contract.Type, IdOf(one)));
    }

    /// <returns>The unknown members of an object and of those inside it, with their places; null if there are none.
    /// </returns>
    private string? UnknownOf(DescribedObject? one)
    {
        string[] members =
        [
            .. from inner in Within(one?.Json).Index()
               from name in inner.Item.Unknown
               select $"{inner.Index} {name} {inner.Item.Stored![name]?.ToJsonString()}",
        ];
        return members is [] ? null : string.Join('\n', members);
    }

    private IEnumerable<DescribedObject> Within(JsonNode? stored)
    {
        IEnumerable<JsonNode?> parts = (stored as JsonObject)?.Select(one => one.Value) ?? stored as JsonArray ?? [];
        IEnumerable<DescribedObject> inside = parts.SelectMany(Within);
        return _stored.Find(stored) is { } own ? inside.Prepend(own) : inside;
    }

    private UnknownMemberException Refusal(DescribedObject stored)
    {
        DescribedObject holder = Within(stored.Json).First(one => one.Unknown.Count > 0);
        string name = holder.Unknown[0];
        return new UnknownMemberException(
            $"{holder.Stored!.GetPath()} has the member {name}, which {holder.Shape.Name} lacks in this version, and "
            + "after this change it is not clear where the member belongs. Deploy a version that has it. "
            + ReadVerdict.HowToDeclareRemoval(name, holder.Shape));
    }

    /// <summary>Stored objects that this version cannot tell apart.</summary>
    /// <param name="Variants">One of them, and a second one if its unknown members differ.</param>
    private sealed record Lookalikes(Queue<DescribedObject> All, DescribedObject[] Variants)
    {
        public DescribedObject? TakeOne(HashSet<DescribedObject> taken)
        {
            while (All.TryDequeue(out DescribedObject? next))
            {
                if (!taken.Contains(next))
                {
                    return next;
                }
            }

            return null;
        }
    }
}
