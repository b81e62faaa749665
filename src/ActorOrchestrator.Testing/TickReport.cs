namespace ActorOrchestrator.Testing;

/// <summary>The result of a tick run by <see cref="ReactorTester"/>.</summary>
/// <param name="Result">The reactor's return value.</param>
/// <param name="Groups">The outcomes of its groups, in the order in which they settled.</param>
public sealed record TickReport(TickResult Result, ImmutableArray<SettledGroup> Groups)
{
    /// <summary>The outcome of each group, with the reason.</summary>
    public override string ToString() => ListText.Of(Groups);

    /// <summary>The outcome of the named group.</summary>
    /// <exception cref="ArgumentException">
    /// The reactor returned no such group; the message lists those that it did return.
    /// </exception>
    public GroupOutcome this[string name] =>
        Groups.FirstOrDefault(group => group.Name.Equals(name, StringComparison.Ordinal))?.Outcome
        ?? throw new ArgumentException(
            $"There is no group {name}. Groups: {string.Join(", ", Groups.Select(group => group.Name))}.",
            nameof(name));
}
