namespace ActorOrchestrator.EtcdServer.Leases;

/// <summary>All leases with their keys, and when they end.</summary>
/// <remarks>
/// <para>What the log says is applied by one thread at a time; everything else may be asked by any thread. A short lock
/// keeps them apart.</para>
/// <para>Which leases there are, with which keys, is the same on all members. When they end, the leader alone decides:
/// it proposes to revoke them.</para>
/// </remarks>
internal sealed partial class LeaseTable(LeaseOptions options, TimeProvider time, Random random) : ILeaseBook
{
    private const long MaxTtl = 9_000_000_000;

    // Some 200 MB.
    private const int LeasesMax = 1_000_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<long, Lease> _leases = [];

    /// <summary>Before a grant is proposed: chooses the id if none was asked for, and raises a TTL that is too short
    /// (P1). So all members apply the same.</summary>
    /// <exception cref="RefusedException">There are too many leases.</exception>
    public void Prepare(LeaseGrantRequest request)
    {
        request.TTL = Math.Max(request.TTL, options.MinTtl);
        lock (_lock)
        {
            if (_leases.Count >= LeasesMax)
            {
                throw new RefusedException(EtcdErrorTexts.TooManyRequests);
            }

            if (request.ID == 0)
            {
                do
                {
                    request.ID = random.NextInt64(1, long.MaxValue);
                }
                while (_leases.ContainsKey(request.ID));
            }
        }
    }

    /// <summary>Applies a grant.</summary>
    /// <returns>The response without its header.</returns>
    /// <exception cref="RefusedException">The TTL is too large, or the id is taken.</exception>
    public LeaseGrantResponse Grant(LeaseGrantRequest request)
    {
        if (request.TTL > MaxTtl)
        {
            throw new RefusedException(EtcdErrorTexts.LeaseTtlTooLarge);
        }

        var lease = new Lease(request.ID, request.TTL);
        lock (_lock)
        {
            if (!_leases.TryAdd(lease.Id, lease))
            {
                throw new RefusedException(EtcdErrorTexts.LeaseExists);
            }

            if (IsPrimary)
            {
                Renew(lease);
            }
        }

        return new LeaseGrantResponse { ID = lease.Id, TTL = lease.Ttl };
    }

    /// <summary>Applies the end of a lease.</summary>
    /// <returns>Its keys in byte order, which the caller deletes in one revision.</returns>
    /// <exception cref="RefusedException">There is no such lease.</exception>
    public IReadOnlyList<ReadOnlyMemory<byte>> Revoke(long id)
    {
        lock (_lock)
        {
            if (!_leases.Remove(id, out Lease? lease))
            {
                throw new RefusedException(EtcdErrorTexts.LeaseNotFound);
            }

            _deadlines.Remove(lease);
            return Array.ConvertAll(InOrder(lease.CopyKeys()), static key => new ReadOnlyMemory<byte>(key));
        }
    }

    /// <summary>Applies what was left of some leases (P5); those that have gone are passed over.</summary>
    public void Checkpoint(LeaseCheckpointRequest request)
    {
        lock (_lock)
        {
            foreach (LeaseCheckpoint checkpoint in request.Checkpoints)
            {
                if (_leases.TryGetValue(checkpoint.ID, out Lease? lease))
                {
                    lease.Remaining = checkpoint.RemainingTTL;
                    lease.IsCheckpointed = lease.Remaining != 0;
                }
            }
        }
    }

    /// <inheritdoc/>
    public bool Exists(long lease)
    {
        lock (_lock)
        {
            return _leases.ContainsKey(lease);
        }
    }

    /// <inheritdoc/>
    public void Attach(long lease, ReadOnlyMemory<byte> key)
    {
        lock (_lock)
        {
            _leases[lease].Attach(key.Span);
        }
    }

    /// <inheritdoc/>
    public void Detach(long lease, ReadOnlyMemory<byte> key)
    {
        lock (_lock)
        {
            _leases.GetValueOrDefault(lease)?.Detach(key.Span);
        }
    }

    /// <summary>The keys of a lease, in no order; none if it is unknown.</summary>
    public byte[][] KeysOf(long lease)
    {
        lock (_lock)
        {
            return _leases.GetValueOrDefault(lease)?.CopyKeys() ?? [];
        }
    }

    /// <inheritdoc cref="Lease.AllKeysPass"/>
    public bool AllKeysPass(long lease, Predicate<ReadOnlySpan<byte>> rule)
    {
        lock (_lock)
        {
            return _leases.GetValueOrDefault(lease)?.AllKeysPass(rule) ?? true;
        }
    }

    /// <summary>The keys of all leases, in no order.</summary>
    public byte[][] AllKeys()
    {
        lock (_lock)
        {
            return [.. _leases.Values.SelectMany(lease => lease.CopyKeys())];
        }
    }

    /// <summary>The leases for a snapshot.</summary>
    public ImmutableArray<LeaseItem> ToItems()
    {
        lock (_lock)
        {
            return [.. _leases.Values.Select(lease => new LeaseItem(lease.Id, lease.Ttl, lease.Remaining))];
        }
    }

    /// <summary>Replaces everything by the leases of a snapshot, without keys: they are attached afterwards.</summary>
    public void Restore(IEnumerable<LeaseItem> items)
    {
        Demote();
        lock (_lock)
        {
            _leases.Clear();
            foreach (LeaseItem item in items)
            {
                _leases.Add(item.Id, new Lease(item.Id, item.Ttl)
                {
                    Remaining = item.Remaining,
                    IsCheckpointed = item.Remaining != 0,
                });
            }
        }
    }

    private static byte[][] InOrder(byte[][] keys)
    {
        Array.Sort(keys, static (one, other) => one.AsSpan().SequenceCompareTo(other));
        return keys;
    }
}
