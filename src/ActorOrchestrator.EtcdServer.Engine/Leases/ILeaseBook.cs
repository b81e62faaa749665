namespace ActorOrchestrator.EtcdServer.Leases;

/// <summary>What the store needs of leases while it applies an entry.</summary>
internal interface ILeaseBook
{
    /// <summary>Whether a lease is there.</summary>
    bool Exists(long lease);

    /// <summary>A key belongs to a lease from now on.</summary>
    /// <param name="lease">Is there.</param>
    /// <param name="key">Never changes; may be kept.</param>
    void Attach(long lease, ReadOnlyMemory<byte> key);

    /// <summary>A key does not belong to a lease any more. Does nothing if the lease has gone.</summary>
    void Detach(long lease, ReadOnlyMemory<byte> key);
}
