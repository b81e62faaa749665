namespace ActorOrchestrator.Etcd.Leasing;

/// <summary>What is to be done for one lease, and when (L1, L2). Pure: instants are given to it.</summary>
/// <remarks>
/// A request is <i>asked for</i> when its time has come and <i>sent</i> when a stream takes it. It may be sent
/// several times, so whoever reports an answer says when the answered request was sent.
/// </remarks>
/// <param name="clock">What the grant proved.</param>
/// <param name="margin">What the user chose; null for the usual one.</param>
/// <param name="now">The first request is due at once.</param>
/// <param name="spread">From 0 up to 1: leases of one start do not stay in step.</param>
internal sealed class KeepAliveSchedule(LeaseClock clock, TimeSpan? margin, TimeSpan now, double spread)
{
    private static readonly TimeSpan MaxPatience = TimeSpan.FromSeconds(1);

    private TimeSpan _nextAt = now;
    private TimeSpan _overdueAt;
    private TimeSpan? _askedAt;
    private double? _spread = spread;

    public LeaseClock Clock { get; private set; } = clock;

    /// <summary>Whether there are other endpoints, or standby renewals, for an answer that is overdue.</summary>
    public bool HasAlternatives { get; init; }

    /// <summary>After how long an answer is overdue.</summary>
    public TimeSpan Patience => Third / 2 < MaxPatience ? Third / 2 : MaxPatience;

    /// <summary>When the request that has no answer yet was sent; null if there is none.</summary>
    public TimeSpan? SentAt { get; private set; }

    /// <summary>The longest time by which a step was taken too late since the last answer, if that has cost a whole
    /// renewal. It is the process that stood still then, not the server.</summary>
    public TimeSpan? Stall { get; private set; }

    /// <summary>Whether a renewal is due and has no answer yet.</summary>
    public bool IsAsked => _askedAt is not null;

    /// <summary>Whether a request waits for a stream that takes it.</summary>
    public bool WantsSending => _askedAt is not null && SentAt is null;

    /// <summary>When <see cref="Advance"/> has something to say.</summary>
    public TimeSpan WakeAt
    {
        get
        {
            TimeSpan next = _askedAt is { } asked ? asked + Third : _nextAt;
            next = HasAlternatives && SentAt is not null && _overdueAt < next ? _overdueAt : next;
            return next < Clock.LostAt ? next : Clock.LostAt;
        }
    }

    private TimeSpan Third => Clock.Ttl / 3;

    /// <summary>Takes the step that is due. An answer that has been missed is asked for again.</summary>
    public KeepAliveStep Advance(TimeSpan now)
    {
        if (now - WakeAt > (Stall ?? Third))
        {
            Stall = now - WakeAt;
        }

        if (Clock.IsLostAt(now))
        {
            return KeepAliveStep.Lost;
        }

        if (now < WakeAt)
        {
            return KeepAliveStep.None;
        }

        if (now < _askedAt + Third)
        {
            _overdueAt = now + Patience;
            return KeepAliveStep.Overdue;
        }

        KeepAliveStep step = _askedAt is null ? KeepAliveStep.Ask : KeepAliveStep.Missed;
        _askedAt = now;
        SentAt = null;
        return step;
    }

    public void Sent(TimeSpan now) => (SentAt, _overdueAt) = (now, now + Patience);

    /// <summary>The server answered with a TTL above 0.</summary>
    /// <returns>False if there was nothing to answer, a later request has been answered, or the deadline is past: what
    /// is lost stays lost.</returns>
    public bool Answered(TimeSpan sent, TimeSpan now, long ttl)
    {
        if (_askedAt is null || sent < Clock.SentAt || Clock.IsLostAt(now))
        {
            return false;
        }

        Clock = LeaseClock.Of(sent, ttl, margin);
        // Only the first interval is shorter: it sets the lease off against the others.
        _nextAt = sent + (Third * (_spread is { } part ? 0.5 + (part / 2) : 1));
        _spread = null;
        Stall = null;
        _askedAt = null;
        SentAt = null;
        return true;
    }

    /// <summary>The stream that carried the request is gone: it is asked for anew.</summary>
    public void StreamLost(TimeSpan now)
    {
        if (_askedAt is not null)
        {
            _askedAt = now;
            SentAt = null;
        }
    }
}

/// <summary>What is due for a lease.</summary>
internal enum KeepAliveStep
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>A request.</summary>
    Ask,

    /// <summary>The answer did not come in its time: the request is sent again, on another stream.</summary>
    Missed,

    /// <summary>The local deadline has passed.</summary>
    Lost,

    /// <summary>The answer is late: other endpoints are asked too.</summary>
    Overdue,
}
