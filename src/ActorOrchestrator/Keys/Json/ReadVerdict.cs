using System.Text.Json.Nodes;
using Google.Protobuf;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Decides whether the program has declared each difference of a <see cref="JsonReading"/>. Pure.</summary>
/// <remarks>Messages name paths and never values, which may be personal data.</remarks>
internal sealed class ReadVerdict(JsonReading reading, JsonRole role, JsonContracts contracts)
{
    private IEnumerable<Difference> Missing => reading.Differences.Where(one =>
        one.Kind is DifferenceKind.Defaulted or DifferenceKind.Zeroed or DifferenceKind.Lacking);

    /// <summary>The line that lets a type drop a stored member.</summary>
    public static string HowToDeclareRemoval(string name, ObjectShape shape)
    {
        if (shape.Find(name) is { } computed)
        {
            return $"To drop the stored {name} instead, only mark {shape.Name}.{NameOf(computed)} with [JsonIgnore].";
        }

        bool isIdentifier = name.Length > 0 && char.IsLetter(name[0]) && name.All(char.IsLetterOrDigit);
        string line = isIdentifier
            ? $"[JsonIgnore] public object? {char.ToUpperInvariant(name[0])}{name[1..]} => null;"
            : $"[JsonIgnore, JsonPropertyName(\"{name}\")] public object? Removed => null;";
        return $"If {name} was removed, and its data may be dropped, add this line to {shape.Name}: {line}";
    }

    /// <returns>Null if the read is right.</returns>
    public FormatException? Find() => FindChanged() ?? FindRenamed() ?? FindUnread() ?? FindLacking();

    /// <summary>The same for JSON that a person has written, where a missing or unknown member is a mistake.</summary>
    public FormatException? FindStrictly()
    {
        // Members that were carried count too, because encoding the result would drop them.
        IEnumerable<Difference> unknown =
            from owner in reading.Known.Objects
            from name in owner.Unknown
            select new Difference(DifferenceKind.Unknown, owner.Stored!, name, owner);
        Difference? mistake = unknown.FirstOrDefault()
            ?? reading.Differences.Find(one => one.Kind is DifferenceKind.Zeroed or DifferenceKind.Lacking);
        if (mistake is null)
        {
            return FindNull() ?? FindMisspelled() ?? Find();
        }

        ObjectShape shape = mistake.Owner!.Shape;
        string members = string.Join(", ", shape.Members.Where(one => one.IsRestored).Select(one => one.Name));
        string what = mistake.Kind is DifferenceKind.Unknown ? "has the unknown member" : "lacks";
        return new FormatException(
            $"{mistake.At.GetPath()} {what} {mistake.Member}. The members of {shape.Name} are: {members}.");
    }

    private static string NameOf(JsonMember member) =>
        (member.Property.AttributeProvider as System.Reflection.MemberInfo)?.Name ?? member.Name;

    private static string HowToKeepName(Difference missing, string old)
    {
        string attribute = $"JsonPropertyName(\"{old}\")";
        ObjectShape shape = missing.Owner!.Shape;
        if (missing.Owner.Value is IMessage)
        {
            return "If the field was renamed, give it its old name again, or add an upgrade.";
        }

        if (shape.Find(old) is { } alias)
        {
            return $"If the member was renamed, mark it with [{attribute}], and the computed {NameOf(alias)} with "
                + "[JsonIgnore].";
        }

        string target = shape.Find(missing.Member!)!.Property.AssociatedParameter is null ? "" : "property: ";
        return $"If the member was renamed, keep its stored name with [{target}{attribute}].";
    }

    private FormatException? FindNull() => (
        from owner in reading.Known.Objects
        from member in owner.Shape.Members
        where member is { IsRestored: true, Property.IsGetNullable: false } && member.Get(owner.Value) is null
        select new FormatException($"{owner.Json.GetPath()}.{member.Name} must not be null.")).FirstOrDefault();

    // The person has the file, so here the message may quote a value.
    private FormatException? FindMisspelled() => reading.Differences.Find(one => one.Again is JsonValue) is { } other
        ? new FormatException(
            $"{other.At.GetPath()} would be stored as {other.Again!.ToJsonString()}. If that is right, write it so.")
        : null;

    private FormatException? FindChanged()
    {
        Difference? found = reading.Differences.Find(one => one.Kind is DifferenceKind.Repeated)
            ?? reading.Differences.Find(one => one.Kind is DifferenceKind.Changed or DifferenceKind.OtherType);
        string? path = found?.At.GetPath();
        return found?.Kind switch
        {
            null => null,
            DifferenceKind.Repeated => new FormatException($"{path} has the member {found.Member} twice."),
            DifferenceKind.OtherType => new FormatException(
                $"{path} has a derived type or is a case of a union, but this version reads it as "
                + $"{found.Owner!.Shape.Name}. Declare a closed hierarchy or a union, or add an upgrade."),
            _ => new FormatException(
                $"{path}{(found.Member is null ? "" : $".{found.Member}")} would be read as another value than is "
                + "stored. If its type, its converter or its constructor has changed, undo that, or add an upgrade."),
        };
    }

    // A rename or a move looks like one member that is missing, and another that is not read. Either alone is an
    // addition or a removal. After a rename, the old name often stays as a computed property.
    private FormatException? FindRenamed()
    {
        ILookup<JsonNode, Difference> missing = Missing.ToLookup(one => one.At);
        if (reading.Differences.Find(one => missing.Contains(one.At) && IsUnread(one)) is { } old)
        {
            Difference renamed = missing[old.At].First();
            return NeedsOtherVersion(
                $"{old.At.GetPath()} lacks {renamed.Member} and has the unknown member {old.Member}. "
                + $"{HowToKeepName(renamed, old.Member!)} {HowToDeclareRemoval(old.Member!, old.Owner!.Shape)}");
        }

        // A reader of a report takes only the members that it wants, so there only the same name suggests a move.
        Difference[] targets = [.. Missing.DistinctBy(one => one.Member, StringComparer.Ordinal)];
        IEnumerable<FormatException> moves =
            from source in reading.Differences
            where source is { Kind: DifferenceKind.Unknown, IsListed: false }
            from target in targets
            where role is not JsonRole.Report
                || target.Member!.Equals(source.Member, StringComparison.OrdinalIgnoreCase)
            select NeedsOtherVersion(
                $"{source.At.GetPath()} has the unknown member {source.Member}, and {target.At.GetPath()} lacks "
                + $"{target.Member}. If the member was moved, leave it where it was stored, or add an upgrade. "
                + HowToDeclareRemoval(source.Member!, source.Owner!.Shape));
        return moves.FirstOrDefault();
    }

    private FormatException? FindUnread()
    {
        if (role is JsonRole.Command && reading.Differences.Find(one => !one.IsListed && IsUnread(one)) is { } used)
        {
            return NeedsOtherVersion(
                $"{used.At.GetPath()} has the member {used.Member}, which {used.Owner!.Shape.Name} lacks in this "
                + $"version. Deploy a version that has it. {HowToDeclareRemoval(used.Member!, used.Owner.Shape)}");
        }

        // In a Protobuf message, a computed member says which field of a oneof is set.
        if (reading.Differences.Find(one => one is { Kind: DifferenceKind.Computed, Owner.Value: IMessage }
            && IsUnread(one)) is { } oneof)
        {
            return NeedsOtherVersion(
                $"{oneof.At.GetPath()}.{oneof.Member} names a field that {oneof.Owner!.Shape.Name} lacks in this "
                + "version. Deploy a version that has it, or add an upgrade.");
        }

        // A computed property may depend on the clock. One with a field of its own has only lost its setter.
        return reading.Differences.Find(one => one.Kind is DifferenceKind.Computed && HasField(one) && IsUnread(one))
            is { } skipped
            ? new FormatException(
                $"{skipped.At.GetPath()}.{skipped.Member} is stored, and would not be read. Give it a public setter, "
                + $"or mark it with [JsonInclude]. {HowToDeclareRemoval(skipped.Member!, skipped.Owner!.Shape)}")
            : null;
    }

    private FormatException? FindLacking() => reading.Differences.Find(one => one.Kind is DifferenceKind.Lacking)
        is { } lacking
        ? new FormatException(
            $"{lacking.At.GetPath()} lacks {lacking.Member}. If the member is new, make it nullable, give it a default "
            + "value, or add an upgrade.")
        : null;

    private bool HasField(Difference member) => Array.Exists(
        TypeLayout.Of(member.Owner!.Shape.Contract.Type, contracts.Plain).Fields,
        field => field.Belongs(member.Owner.Shape.Find(member.Member!)!));

    private bool IsUnread(Difference member)
    {
        if (member.Kind is not DifferenceKind.Computed)
        {
            return member.Kind is DifferenceKind.Unknown;
        }

        JsonMember computed = member.Owner!.Shape.Find(member.Member!)!;
        try
        {
            JsonNode? again = computed.Encode(member.Owner.Value, contracts.For(role));
            return !JsonNode.DeepEquals(member.At[member.Member!], again);
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            // A getter that needs a missing member may throw anything. It has not reproduced the stored value.
            return true;
        }
    }

    private FormatException NeedsOtherVersion(string message) =>
        role is JsonRole.Command ? new UnknownMemberException(message) : new FormatException(message);
}
