namespace ActorOrchestrator;

/// <summary>Whether this process leads. Thread-safe.</summary>
public interface ILeadership
{
    /// <summary>Whether it leads now. Computed at each read: it is false at the instant at which the lease can no
    /// longer be relied on, whatever the network says.</summary>
    bool IsLeader { get; }

    /// <summary>Proves the tenure; null unless this process leads. Whatever is done outside the store carries
    /// it.</summary>
    FenceToken? Token { get; }

    /// <summary>Who leads, as last seen; null if there is no leader.</summary>
    LeaderInfo? Leader { get; }

    /// <summary>Fires when this process's tenure is over. Cancelled already when it does not lead.</summary>
    CancellationToken Tenure { get; }

    /// <summary>Waits until this process leads.</summary>
    /// <exception cref="InvalidOperationException">AO-ORC-0107: it never will, since no reactor of the orchestrator
    /// runs in the leader.</exception>
    ValueTask<FenceToken> WaitAsync(CancellationToken cancel = default);
}
