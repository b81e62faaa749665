using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Messaging;

/// <summary>Knows which session runs a receiver, and how to reach a session. A session is named by its lease.</summary>
internal interface IOwnerDirectory
{
    /// <summary>The session of this process; 0 if it has none.</summary>
    long LocalLease { get; }

    /// <summary>The most addresses that <see cref="LookUp"/> takes at once.</summary>
    int MaxLookups { get; }

    KeyPrefix MailboxOf(long lease);

    /// <summary>Exists while the session takes messages.</summary>
    EtcdKey MarkerOf(long lease);

    /// <param name="then">Called on the loop, with one result for each address.</param>
    void LookUp(JobAddress[] addresses, Action<OwnerLookup[]> then, CancellationToken stop);
}

/// <summary>Where the messages for one receiver go.</summary>
internal abstract record OwnerLookup
{
    public sealed record Found(long Lease) : OwnerLookup;

    /// <summary>The receiver may run soon, so its messages wait.</summary>
    public sealed record Unavailable(string Why) : OwnerLookup;

    public sealed record Refused(string Code, string Why) : OwnerLookup;
}
