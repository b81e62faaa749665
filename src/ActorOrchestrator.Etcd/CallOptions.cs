namespace ActorOrchestrator.Etcd;

/// <summary>Per-call overrides of the client's options.</summary>
public readonly record struct CallOptions
{
    /// <summary>The time limit for the call, including all retries.</summary>
    /// <value>
    /// Null means <see cref="EtcdClientOptions.CallDeadline"/>, 5 seconds by default; streams have none.
    /// <see cref="Timeout.InfiniteTimeSpan"/> waits for ever.
    /// </value>
    public TimeSpan? Deadline { get; init; }

    /// <summary>Reads from the contacted member without consulting a quorum: faster, but possibly stale.</summary>
    /// <remarks>Applies to the extension methods; a <see cref="RangeRequest"/> has its own field for this.</remarks>
    public bool Serializable { get; init; }

    /// <summary>Fails the call when etcd has no leader, instead of waiting for one.</summary>
    /// <value>Null means true for watches, keep-alives and elections, and false for the others.</value>
    public bool? RequireLeader { get; init; }

    /// <summary>The endpoint to send the call to; null uses the current one.</summary>
    public EtcdEndpoint? Endpoint { get; init; }

    /// <summary>Which failed calls the client retries automatically.</summary>
    /// <value>The default is <see cref="RepeatRule.WhenSafe"/>.</value>
    public RepeatRule Repeat { get; init; }

    /// <summary>Sent instead of the client's own auth token.</summary>
    public string? Token { get; init; }

    /// <summary>Whether the caller resolves a lost answer itself, and so wants to know at once that an election has
    /// probably dropped its request.</summary>
    internal bool EndsAtElection { get; init; }

    /// <summary>Whether a member answers the call without a quorum, so that an answer does not show that it works.
    /// </summary>
    internal bool IsProbe { get; init; }

    /// <summary>Lowers <see cref="EtcdClientOptions.MaxReceiveBytes"/>. Each value takes a connection of its own.
    /// </summary>
    internal int? MaxReceiveBytes { get; init; }
}

/// <summary>Which failed calls the client retries automatically.</summary>
public enum RepeatRule
{
    /// <summary>Retries reads, and calls that are known not to have been applied.</summary>
    WhenSafe,

    /// <summary>Never retries.</summary>
    Never,

    /// <summary>
    /// Also retries calls that may have been applied: the caller guarantees that they are idempotent.
    /// </summary>
    Idempotent,
}
