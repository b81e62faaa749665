namespace ActorOrchestrator.Dashboard.Views;

/// <summary>All that is known of a cluster at one moment.</summary>
/// <param name="At">When the look ended.</param>
internal sealed record Look(DateTimeOffset At)
{
    /// <summary>Of the whole store.</summary>
    public long Revision { get; init; }

    /// <summary>In the order of their names.</summary>
    public Part<ImmutableArray<ClusterMember>> Members { get; init; } = new([]);

    public ImmutableArray<LostMember> Lost { get; init; } = [];

    public Part<StoreInfo> Store { get; init; } = new(new StoreInfo([], []));

    /// <summary>The parts of the modules that are shown.</summary>
    public ImmutableSortedDictionary<Area, Part<IModuleLook?>> Modules { get; init; } =
        ImmutableSortedDictionary<Area, Part<IModuleLook?>>.Empty;

    public Part<JobsLook> Jobs { get; init; } = new(JobsLook.None);

    /// <summary>How long to wait before the next look.</summary>
    public TimeSpan Pause { get; init; }

    /// <summary>After a long pause: the next look has nothing to be compared with.</summary>
    public Look Forgotten() => new(At) { Members = new(Members.Value), Lost = Lost };

    /// <summary>Its value is null if the module is not shown, or before it was read.</summary>
    public Part<IModuleLook?> PartOf(Area module) => Modules.GetValueOrDefault(module) ?? new(null);
}

/// <summary>Something that is read by itself, and can fail by itself.</summary>
/// <param name="Value">As it was last read.</param>
/// <param name="ReadAt">When; null if never.</param>
/// <param name="Failure">Why the last try failed; null if it did not.</param>
internal sealed record Part<T>(T Value, DateTimeOffset? ReadAt = null, Failure? Failure = null)
{
    /// <summary>The value, for a caller that would take an old one for new.</summary>
    /// <exception cref="ApiException">The last try failed.</exception>
    public T Fresh => Failure is null ? Value : throw new ApiException(Failure.Code, Failure.Text, status: 503);
}

/// <summary>Why something could not be read.</summary>
internal sealed record Failure(string Code, string Text)
{
    public static Failure Of(EtcdException failed) => new(failed.Code, StoreAlerts.TextOf(failed));
}
