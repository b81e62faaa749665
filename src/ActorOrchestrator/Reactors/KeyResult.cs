namespace ActorOrchestrator;

/// <summary>What a <see cref="KeyReactor{TId, TValue}"/> returns for one key.</summary>
public sealed record KeyResult
{
    private KeyResult(ImmutableArray<PatchGroup> groups) => Groups = groups;

    /// <summary>Nothing to do for this key until something changes.</summary>
    public static KeyResult Done { get; } = new([]);

    /// <summary>The groups to commit, each atomically.</summary>
    public ImmutableArray<PatchGroup> Groups { get; }

    /// <summary>The delay after which the key is reconciled again, even if nothing changes.</summary>
    /// <value>The default is null: not before something changes.</value>
    public TimeSpan? RequeueAfter { get; private init; }

    /// <summary>Commits groups. If one is refused, the key is retried after a backoff.</summary>
    /// <param name="groups">Their names must be unique across all keys of a tick, so include the id.</param>
    public static KeyResult Commit(params ReadOnlySpan<PatchGroup> groups) => new([.. groups]);

    /// <summary>Reconciles the key again after this time, even if nothing changes.</summary>
    /// <param name="time">Must be greater than zero.</param>
    public KeyResult Again(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(time, TimeSpan.Zero);
        return this with { RequeueAfter = time };
    }

    /// <summary>The names of the groups, and when the key is reconciled again.</summary>
    public override string ToString() => ListText.Of(Groups.Select(group => group.Name))
        + (RequeueAfter is { } time ? $", again after {time}" : "");
}
