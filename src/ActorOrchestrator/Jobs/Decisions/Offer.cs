namespace ActorOrchestrator.Jobs;

/// <summary>What a member runs. It writes this under its session.</summary>
internal sealed record Offer(Dictionary<string, KindOffer> Kinds, bool Draining = false)
{
    /// <summary>Whether it takes part in the election, and can place jobs.</summary>
    public bool? IsCandidate { get; init; }

    /// <summary>Differs between two builds of a program.</summary>
    public string? Build { get; init; }

    /// <summary>The names from <c>RemoveSchedule</c>; null if there are none.</summary>
    public string[]? RemovedSchedules { get; init; }

    /// <summary>Where it takes direct calls from other processes; null if it takes none.</summary>
    public string? CallAddress { get; init; }
}
