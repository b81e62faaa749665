namespace ActorOrchestrator.Reactors.State;

/// <summary>What is wrong with a tree: one trouble for each source, with the time at which it began. Pure.</summary>
internal sealed class TroubleList
{
    private readonly Dictionary<TroubleSource, (Trouble What, TimeSpan At)> _troubles = [];

    /// <summary>When the trouble of a source began; null if it has none.</summary>
    public TimeSpan? StartOf(TroubleSource source) => _troubles.TryGetValue(source, out var known) ? known.At : null;

    public void Set(TroubleSource source, TimeSpan since, string code, string reason, bool isFatal = false) =>
        _troubles[source] = (new Trouble(code, reason, isFatal, TimeSpan.Zero), since);

    public void Clear(TroubleSource source) => _troubles.Remove(source);

    public IEnumerable<Trouble> At(TimeSpan now) =>
        _troubles.OrderBy(one => one.Key).Select(one => one.Value.What with { Since = now - one.Value.At });
}

/// <summary>Where a trouble comes from, in the order in which troubles are shown.</summary>
internal enum TroubleSource
{
    Feed,
    Members,
    Tick,
    Txn,
    SurplusGroups,
    Restore,
}
