using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Leases;

/// <content>Time, which is the leader's (P2, P3, P4, P5, P6).</content>
internal sealed partial class LeaseTable
{
    private readonly LeaseDeadlines _deadlines = new();
    private readonly LeaseCheckpoints _checkpoints = new(options.CheckpointInterval);
    private readonly long _start = time.GetTimestamp();

    /// <summary>Whether this member decides when leases end.</summary>
    public bool IsPrimary { get; private set; }

    /// <summary>How long until <see cref="TakeDue"/> has a new lease to give; null if it will have none.</summary>
    public TimeSpan? UntilNextEnd
    {
        get
        {
            lock (_lock)
            {
                return _deadlines.NextEnd() is not Lease.Never and var end ? new(Math.Max(0, end - Now)) : null;
            }
        }
    }

    private long Now => time.GetElapsedTime(_start).Ticks;

    /// <summary>This member leads, and has applied the first entry of its term. Before that a lease may have been kept
    /// alive, or revoked, by entries that it does not know yet.</summary>
    /// <param name="grace">For how long after this moment a former leader may still renew leases.</param>
    public void Promote(TimeSpan grace = default)
    {
        lock (_lock)
        {
            IsPrimary = true;
            _deadlines.Start(_leases.Values, Now + grace.Ticks);
            _checkpoints.Start(Now);
        }
    }

    /// <summary>This member does not lead any more.</summary>
    public void Demote()
    {
        lock (_lock)
        {
            IsPrimary = false;
            _deadlines.Stop();
            _checkpoints.Stop();
            foreach (Lease lease in _leases.Values)
            {
                lease.Deadline = Lease.Never;
                lease.IsCheckpointed = lease.Remaining != 0;
            }
        }
    }

    /// <summary>Gives a lease its full time again (P2).</summary>
    /// <returns>The TTL in seconds; 0 if there is no such lease, or it is over. Null if that cannot be said here and
    /// now: unless <see cref="IsPrimary"/>, the leader must be asked; else a checkpoint of the lease with
    /// <c>remaining_TTL</c> 0 must be applied, and this be asked again.</returns>
    public long? KeepAlive(long id)
    {
        lock (_lock)
        {
            if (!IsPrimary)
            {
                return null;
            }

            if (!_leases.TryGetValue(id, out Lease? lease) || lease.Deadline <= Now)
            {
                return 0;
            }

            Renew(lease);
            return lease.IsCheckpointed ? null : lease.Ttl;
        }
    }

    /// <summary>What is left of a lease, and its keys if asked for (P6).</summary>
    /// <returns>The response without its header. Null unless <see cref="IsPrimary"/>: the leader must be
    /// asked.</returns>
    public LeaseTimeToLiveResponse? TimeToLive(LeaseTimeToLiveRequest request)
    {
        var response = new LeaseTimeToLiveResponse { ID = request.ID, TTL = -1 };
        byte[][] keys;
        lock (_lock)
        {
            if (!IsPrimary)
            {
                return null;
            }

            if (!_leases.TryGetValue(request.ID, out Lease? lease) || lease.Deadline <= Now)
            {
                return response;
            }

            response.TTL = (lease.Deadline - Now) / TimeSpan.TicksPerSecond;
            response.GrantedTTL = lease.Ttl;
            keys = request.Keys ? lease.CopyKeys() : [];
        }

        response.Keys.AddRange(InOrder(keys).Select(key => UnsafeByteOperations.UnsafeWrap(key)));
        return response;
    }

    /// <summary>All leases: the next to end first if <see cref="IsPrimary"/>, else by id (P6).</summary>
    /// <returns>The response without its header.</returns>
    public LeaseLeasesResponse Leases()
    {
        (long Deadline, long Id)[] all;
        lock (_lock)
        {
            all = [.. _leases.Values.Select(lease => (lease.Deadline, lease.Id))];
        }

        Array.Sort(all);
        return new LeaseLeasesResponse { Leases = { all.Select(lease => new LeaseStatus { ID = lease.Id }) } };
    }

    /// <summary>Takes leases that are over: a revoke of each is to be proposed by this member in this term, and never
    /// to be sent on to another leader, who has given them more time.</summary>
    /// <remarks><para>To be asked as time passes, and after each revoke that was applied: few are under way at a time.
    /// </para></remarks>
    /// <returns>How many ids were written.</returns>
    public int TakeDue(Span<long> into)
    {
        lock (_lock)
        {
            return _deadlines.Take(into, Now);
        }
    }

    /// <summary>Takes what is to be proposed as a checkpoint, under the same condition; null for nothing.</summary>
    public LeaseCheckpointRequest? TakeCheckpoint()
    {
        lock (_lock)
        {
            return _checkpoints.Take(_leases.Values, Now);
        }
    }

    private void Renew(Lease lease) => _deadlines.Set(lease, Now + (lease.Ttl * TimeSpan.TicksPerSecond));
}
