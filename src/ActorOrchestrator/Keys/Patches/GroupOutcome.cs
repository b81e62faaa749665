namespace ActorOrchestrator;

/// <summary>The outcome of a group. Each group ends in exactly one of these.</summary>
public abstract record GroupOutcome
{
    private GroupOutcome()
    {
    }

    /// <summary>The whole group was committed, at one revision.</summary>
    /// <param name="Revision">The revision.</param>
    /// <param name="Attempts">How often it was evaluated.</param>
    public sealed record Committed(long Revision, int Attempts) : GroupOutcome;

    /// <summary>There was nothing to write.</summary>
    /// <param name="Revision">The revision of the snapshot that already had the desired state.</param>
    public sealed record Unchanged(long Revision) : GroupOutcome;

    /// <summary>The group aborted itself, or one of its patches threw.</summary>
    /// <param name="Code">The application's code; AO-TXN-3021 for a patch that threw.</param>
    /// <param name="Reason">A human-readable explanation.</param>
    public sealed record Aborted(string Code, string Reason) : GroupOutcome;

    /// <summary>It can never be committed as it is: a limit, a key outside the prefix, a refusal, quarantine.</summary>
    /// <param name="Code">Such as AO-TXN-3004.</param>
    /// <param name="Reason">A human-readable explanation.</param>
    public sealed record Rejected(string Code, string Reason) : GroupOutcome
    {
        /// <summary>Whether etcd refused it because the user of this process has no right to one of its keys. Another
        /// process may be able to write it.</summary>
        public bool IsForbidden { get; init; }
    }

    /// <summary>
    /// The group was given up before it was committed, because the tenure ended or time ran out. None of it was
    /// written.
    /// </summary>
    /// <param name="Code">Such as AO-TXN-3007.</param>
    /// <param name="Reason">A human-readable explanation.</param>
    public sealed record Abandoned(string Code, string Reason) : GroupOutcome;

    /// <summary>It can no longer be determined whether it is in the store. It is not repeated.</summary>
    /// <param name="Code">AO-TXN-3003.</param>
    /// <param name="Reason">A human-readable explanation.</param>
    public sealed record Undetermined(string Code, string Reason) : GroupOutcome;
}
