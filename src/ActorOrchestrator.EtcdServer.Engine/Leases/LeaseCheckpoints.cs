namespace ActorOrchestrator.EtcdServer.Leases;

/// <summary>Writes down what is left of long leases, so that changes of leaders do not prolong them for ever (P5).
/// </summary>
/// <remarks>
/// <para>A lease that was kept alive must get its full time from the next leader. So only those are written down
/// that nobody has kept alive for an interval; and before such a one is kept alive, its checkpoint is taken back. That
/// no entry is under way for so long is certain: a leader that commits nothing is none any more.</para>
/// </remarks>
/// <param name="interval">Null for never.</param>
internal sealed class LeaseCheckpoints(TimeSpan? interval)
{
    // An entry of some 20 kB: no more than a usual write.
    private const int LeasesPerEntry = 1000;

    private readonly long _interval = interval?.Ticks ?? 0;
    private readonly Queue<Lease> _round = new();
    private long _next = Lease.Never;

    /// <summary>This member leads.</summary>
    public void Start(long now)
    {
        _round.Clear();
        _next = interval is null ? Lease.Never : now + _interval;
    }

    /// <summary>This member does not lead any more.</summary>
    public void Stop()
    {
        _round.Clear();
        _next = Lease.Never;
    }

    /// <summary>The next entry; null for none.</summary>
    public LeaseCheckpointRequest? Take(IEnumerable<Lease> leases, long now)
    {
        if (now < _next)
        {
            return null;
        }

        if (_round.Count == 0)
        {
            foreach (Lease lease in leases.Where(lease => IsLeftAlone(lease, now)))
            {
                _round.Enqueue(lease);
            }
        }

        var request = new LeaseCheckpointRequest();
        while (request.Checkpoints.Count < LeasesPerEntry && _round.TryDequeue(out Lease? lease))
        {
            if (IsLeftAlone(lease, now))
            {
                lease.IsCheckpointed = true;
                request.Checkpoints.Add(new LeaseCheckpoint { ID = lease.Id, RemainingTTL = Left(lease, now) });
            }
        }

        if (_round.Count == 0)
        {
            _next = now + _interval;
        }

        return request.Checkpoints.Count == 0 ? null : request;
    }

    private bool IsLeftAlone(Lease lease, long now) => lease.Place >= 0
        && lease.Deadline > now
        && lease.Deadline - now <= (lease.Ttl * TimeSpan.TicksPerSecond) - _interval;

    // Rounded up: a second too much does no harm.
    private static long Left(Lease lease, long now) =>
        (lease.Deadline - now + TimeSpan.TicksPerSecond - 1) / TimeSpan.TicksPerSecond;
}
