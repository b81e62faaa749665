using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.State;

/// <summary>The groups of one tick or of one submission, until all are settled.</summary>
/// <param name="asker">Who submitted them; null for a tick.</param>
/// <param name="effects">Done when all are settled.</param>
internal sealed class Origin(IPeer? asker, ImmutableArray<Effect> effects)
{
    public IPeer? Asker => asker;

    public ImmutableArray<Effect> Effects => effects;

    /// <summary>Those that are not settled, by name.</summary>
    public Dictionary<string, PatchGroup> Open { get; } = new(StringComparer.Ordinal);

    public List<SettledGroup> Settled { get; } = [];
}
