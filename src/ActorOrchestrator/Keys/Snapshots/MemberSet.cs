using System.Collections;

namespace ActorOrchestrator;

/// <summary>The registered members, in the order of their ids.</summary>
/// <remarks>A member that vanishes stays, marked as leaving, for half the session's time to live, 5 seconds at least:
/// if it registers again by then, it counts as never having left.</remarks>
public sealed class MemberSet : IReadOnlyCollection<RegisteredMember>
{
    private readonly ImmutableSortedDictionary<string, RegisteredMember> _members;

    internal MemberSet(ImmutableSortedDictionary<string, RegisteredMember> members) => _members = members;

    /// <summary>How many there are, those that are leaving included.</summary>
    public int Count => _members.Count;

    internal static MemberSet Empty { get; } =
        new(ImmutableSortedDictionary.Create<string, RegisteredMember>(StringComparer.Ordinal));

    /// <summary>The member with the given name; null if there is none.</summary>
    public RegisteredMember? Find(string id) => _members.GetValueOrDefault(id);

    /// <inheritdoc/>
    public IEnumerator<RegisteredMember> GetEnumerator() => _members.Values.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    internal MemberSet With(RegisteredMember member) => new(_members.SetItem(member.Id, member));

    internal MemberSet Without(string id) => new(_members.Remove(id));
}
