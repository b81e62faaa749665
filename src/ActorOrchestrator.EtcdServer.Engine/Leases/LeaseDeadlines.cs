namespace ActorOrchestrator.EtcdServer.Leases;

/// <summary>When leases end, for the member that leads (P3, P4). Times are ticks of one monotonic clock.</summary>
internal sealed class LeaseDeadlines
{
    // A great dying must leave room for other writes: so many end in so much time.
    private const int EndsPerWindow = 500;
    private const long Window = TimeSpan.TicksPerSecond / 2;

    // Each is an entry of the log that nobody waits for.
    private const int UnderWayMax = 16;

    // Longer than a proposal takes that will still be applied, most of the time; another one does no harm.
    private const long RepeatAfter = 3 * TimeSpan.TicksPerSecond;

    // Below the 1,000 that may end in a second, so that what a new leader has spread does not pile up.
    private const int EndsPerSecondMax = 750;

    private readonly LeaseHeap _waiting = new();
    private readonly List<(Lease Lease, long RepeatAt)> _underWay = new(UnderWayMax);
    private long _windowEnd;
    private int _endsInWindow;

    /// <summary>P4: a new leader gives each lease its full time, or what a checkpoint has left of it; and more, if too
    /// many would end in one second.</summary>
    public void Start(IEnumerable<Lease> leases, long now)
    {
        Stop();
        Lease[] all = [.. leases];
        foreach (Lease lease in all)
        {
            lease.Deadline = now + (TimeSpan.TicksPerSecond * (lease.Remaining > 0 ? lease.Remaining : lease.Ttl));
        }

        Array.Sort(all, static (one, other) => (one.Deadline, one.Id).CompareTo((other.Deadline, other.Id)));
        for (int i = 0; i < all.Length; i++)
        {
            if (i >= EndsPerSecondMax)
            {
                all[i].Deadline = Math.Max(
                    all[i].Deadline, all[i - EndsPerSecondMax].Deadline + TimeSpan.TicksPerSecond);
            }

            _waiting.Put(all[i]);
        }
    }

    /// <summary>Nothing ends here any more.</summary>
    public void Stop()
    {
        _waiting.Clear();
        _underWay.Clear();
        _windowEnd = 0;
    }

    /// <summary>A lease has a new deadline.</summary>
    public void Set(Lease lease, long deadline)
    {
        lease.Deadline = deadline;
        _waiting.Put(lease);
    }

    /// <summary>A lease has gone.</summary>
    public void Remove(Lease lease)
    {
        if (lease.Place >= 0)
        {
            _waiting.Remove(lease);
        }
        else
        {
            _underWay.RemoveAll(ending => ending.Lease == lease);
        }
    }

    /// <summary>P3: takes leases that are over, and those again whose end was not applied in time.</summary>
    /// <returns>How many ids were written.</returns>
    public int Take(Span<long> into, long now)
    {
        int taken = 0;
        for (int i = 0; i < _underWay.Count && taken < into.Length; i++)
        {
            if (_underWay[i].RepeatAt <= now)
            {
                into[taken++] = _underWay[i].Lease.Id;
                _underWay[i] = (_underWay[i].Lease, now + RepeatAfter);
            }
        }

        while (taken < into.Length && NextEnd() <= now)
        {
            if (_windowEnd <= now)
            {
                (_windowEnd, _endsInWindow) = (now + Window, 0);
            }

            Lease lease = _waiting.First!;
            _waiting.Remove(lease);
            _underWay.Add((lease, now + RepeatAfter));
            _endsInWindow++;
            into[taken++] = lease.Id;
        }

        return taken;
    }

    /// <summary>When the next lease may be taken for the first time; <see cref="Lease.Never"/> if none may.</summary>
    public long NextEnd() => _underWay.Count == UnderWayMax || _waiting.First is not { } first
        ? Lease.Never
        : Math.Max(first.Deadline, _endsInWindow == EndsPerWindow ? _windowEnd : 0);
}
