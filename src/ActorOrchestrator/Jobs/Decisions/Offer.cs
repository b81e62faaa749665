namespace ActorOrchestrator.Jobs;

/// <summary>What a member runs. It writes this under its session.</summary>
internal sealed record Offer(Dictionary<string, KindOffer> Kinds, bool Draining = false)
{
    /// <summary>The names of its leader actors. Null for release 0.3.0, as are the members below.</summary>
    public string[]? LeaderActors { get; init; }

    /// <summary>Its leader actors that kept failing when it last led. Null if none did, and before 0.5.0.</summary>
    public string[]? FailingLeaderActors { get; init; }

    /// <summary>The names of the application's reactors that it runs as the leader.</summary>
    public string[]? LeaderReactors { get; init; }

    /// <summary>Whether it takes part in the election, and can place jobs.</summary>
    public bool? IsCandidate { get; init; }

    /// <summary>Differs between two builds of a program.</summary>
    public string? Build { get; init; }

    /// <summary>The names from <c>RemoveSchedule</c>; null if there are none.</summary>
    public string[]? RemovedSchedules { get; init; }

    /// <summary>Without it, members of release 0.5.0 keep all their claims under one lease.</summary>
    public bool ReadsClaimSession { get; } = true;
}
