namespace ActorOrchestrator.Jobs;

/// <summary>What a member runs. It writes this under its session.</summary>
internal sealed record Offer(Dictionary<string, KindOffer> Kinds, bool Draining = false)
{
    /// <summary>The leader actors of a member of release 0.5.0. That release reads null as "any name", and would then
    /// offer none of its singletons, so the empty list is written.</summary>
    public string[] LeaderActors { get; init; } = [];

    /// <summary>Whether it takes part in the election, and can place jobs.</summary>
    public bool? IsCandidate { get; init; }

    /// <summary>Differs between two builds of a program.</summary>
    public string? Build { get; init; }

    /// <summary>The names from <c>RemoveSchedule</c>; null if there are none.</summary>
    public string[]? RemovedSchedules { get; init; }

    /// <summary>Without it, members of release 0.5.0 keep all their claims under one lease.</summary>
    public bool ReadsClaimSession { get; } = true;

    /// <summary>Where it takes direct calls from other processes; null if it takes none.</summary>
    public string? CallAddress { get; init; }

    /// <returns>False too if no member offers the kind, because any release may come next.</returns>
    public static bool AllRememberIds(IEnumerable<Offer> offers, string kind)
    {
        KindOffer[] hosts = [.. offers.Select(offer => offer.Kinds.GetValueOrDefault(kind)).OfType<KindOffer>()];
        return hosts.Length > 0 && Array.TrueForAll(hosts, host => host.RemembersIds);
    }
}
