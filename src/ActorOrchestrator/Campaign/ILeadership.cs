namespace ActorOrchestrator;

/// <summary>Whether this process leads. Thread-safe.</summary>
public interface ILeadership
{
    /// <summary>
    /// Whether this process is the leader now. Computed on each read: it becomes false the moment the lease can no
    /// longer be relied on, regardless of the network.
    /// </summary>
    bool IsLeader { get; }

    /// <summary>
    /// The fencing token of the tenure; null unless this process leads. Pass it with every action outside the store.
    /// </summary>
    FenceToken? Token { get; }

    /// <summary>The last known leader; null if there is no leader.</summary>
    LeaderInfo? Leader { get; }

    /// <summary>Fires when this process's tenure is over. Cancelled already when it does not lead.</summary>
    CancellationToken Tenure { get; }

    /// <summary>Waits until this process leads.</summary>
    /// <exception cref="InvalidOperationException">AO-ORC-0107: it never will, since no reactor of the orchestrator
    /// runs in the leader.</exception>
    ValueTask<FenceToken> WaitAsync(CancellationToken cancel = default);
}
