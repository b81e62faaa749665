namespace ActorOrchestrator.EtcdServer.Leases;

/// <summary>What leases are bound by.</summary>
internal sealed record LeaseOptions
{
    /// <summary>The shortest time to live, in seconds: a shorter one is raised to it, so that a lease outlives the
    /// choice of a leader.</summary>
    /// <value>The default is 2, which fits an election timeout of 1 second; 1 or more.</value>
    public long MinTtl { get; init; } = 2;

    /// <summary>How often the remaining time of long leases goes through the log, so that changes of leaders do not
    /// prolong them for ever.</summary>
    /// <value>The default is null: never, as in etcd 3.5.</value>
    public TimeSpan? CheckpointInterval { get; init; }

    /// <summary>The options for an election timeout.</summary>
    public static LeaseOptions For(TimeSpan electionTimeout) =>
        new() { MinTtl = Math.Max(1, (long)Math.Ceiling(1.5 * electionTimeout.TotalSeconds)) };
}
