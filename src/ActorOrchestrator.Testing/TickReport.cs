namespace ActorOrchestrator.Testing;

/// <summary>What a tick by <see cref="ReactorTester"/> has come to.</summary>
/// <param name="Result">What the reactor answered.</param>
/// <param name="Groups">What has become of its groups, in the order of their outcomes.</param>
public sealed record TickReport(TickResult Result, ImmutableArray<SettledGroup> Groups)
{
    /// <summary>What has become of each group, and why.</summary>
    public override string ToString() => ListText.Of(Groups);

    /// <summary>What has become of a group.</summary>
    /// <exception cref="ArgumentException">The reactor answered no such group; the message has those that it did.
    /// </exception>
    public GroupOutcome this[string name] =>
        Groups.FirstOrDefault(group => group.Name.Equals(name, StringComparison.Ordinal))?.Outcome
        ?? throw new ArgumentException(
            $"There is no group {name}. Groups: {string.Join(", ", Groups.Select(group => group.Name))}.",
            nameof(name));
}
