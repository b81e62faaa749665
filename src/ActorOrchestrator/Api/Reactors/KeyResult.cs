namespace ActorOrchestrator;

/// <summary>What a <see cref="KeyReactor{TId, TValue}"/> returns for one key.</summary>
public sealed record KeyResult
{
    private KeyResult(ImmutableArray<PatchGroup> groups) => Groups = groups;

    /// <summary>All is as it should be, until something changes.</summary>
    public static KeyResult Done { get; } = new([]);

    /// <summary>What is to be committed, each group atomically.</summary>
    public ImmutableArray<PatchGroup> Groups { get; }

    /// <summary>After which time the key is looked at again, even if nothing changes.</summary>
    /// <value>The default is null: not before something changes.</value>
    public TimeSpan? RequeueAfter { get; private init; }

    /// <summary>Commits groups. If one is refused, the key is looked at again after a pause.</summary>
    /// <param name="groups">Their names are unique among all keys of a tick: put the id into them.</param>
    public static KeyResult Commit(params ReadOnlySpan<PatchGroup> groups) => new([.. groups]);

    /// <summary>Looks at the key again after this time, even if nothing changes.</summary>
    /// <param name="time">Above zero.</param>
    public KeyResult Again(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(time, TimeSpan.Zero);
        return this with { RequeueAfter = time };
    }

    /// <summary>The names of the groups, and when the key is looked at again.</summary>
    public override string ToString() => ListText.Of(Groups.Select(group => group.Name))
        + (RequeueAfter is { } time ? $", again after {time}" : "");
}
