using ActorOrchestrator.Etcd.Channels;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Etcd.Leasing;

/// <summary>Keeps all leases of a client alive on the streams of one <see cref="KeepAliveLine"/> (L1), and ends
/// sessions that cannot be kept (L2, L3).</summary>
/// <remarks>
/// <para><b>States.</b> No line, until a lease asks; opening; open; waiting to open again after a failure. A line
/// without leases is closed after 5 seconds.</para>
/// <para><b>Pure part.</b> What a lease needs, and when, is <see cref="KeepAliveSchedule"/>'s.</para>
/// <para><b>Threads.</b> Timers fire on a thread of their own. Nothing between a timer and the end of a session may
/// wait for the thread pool. The streams need the pool, so <see cref="StandbyRenewals"/> step in while it is full.
/// </para>
/// <para><b>Failure.</b> When a stream ends, the whole line is opened again after a backoff. A request that is not
/// answered within a third of its TTL is sent again. If the line is silent at that time, or when one of the
/// <see cref="KeepAliveProbes"/> answers, it is given up at once, and its endpoint suspected. Neither is the loss of a
/// lease: its local deadline is.
/// Nothing is called under the lock that could call back.</para>
/// </remarks>
internal sealed partial class KeepAliveStream(IEtcdCalls calls) : IDisposable
{
    // Each loss starts a thread, so a client that loses thousands of sessions at once leaves the rest to the pool.
    private const int MaxUrgentSessions = 256;

    private readonly TimeProvider _timers = ThreadTimers.For(calls.Time);
    private readonly PoolWatch _pool = new(calls.Time, calls.Log);
    private readonly Lock _gate = new();
    private readonly Dictionary<long, KeptLease> _leases = [];
    private KeepAliveLine? _line;
    private ITimer? _pause;
    private ITimer? _idle;
    private int _failures;
    private bool _closed;

    private StandbyRenewals? Standby => calls.BlockingKeepAlive is { } sender
        ? LazyInitializer.EnsureInitialized(ref field, () => new(calls, sender, AnsweredOnStandby))
        : null;

    /// <summary>Begins to keep a session's lease alive; the first request is sent at once.</summary>
    /// <exception cref="InvalidOperationException">The lease has a session already, or the client is
    /// closed.</exception>
    /// <exception cref="EtcdException">AO-ETC-0624: there are too many sessions.</exception>
    public void Add(EtcdSession session, LeaseClock clock, TimeSpan? margin)
    {
        TimeSpan now = calls.Time.Instant();
        var schedule = new KeepAliveSchedule(clock, margin, now, calls.NextRandom())
        {
            HasAlternatives = calls.Endpoints.Count > 1 || calls.BlockingKeepAlive is not null,
        };
        var lease = new KeptLease(session, schedule);
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_closed, this);
            if (_leases.Count >= Limits.Sessions)
            {
                throw LeaseErrors.TooManySessions();
            }

            if (!_leases.TryAdd(session.LeaseId, lease))
            {
                throw new InvalidOperationException($"Lease {session.LeaseId:x} already has a session in this client.");
            }

            session.IsLossUrgent = _leases.Count <= MaxUrgentSessions;
            lease.Timer = _timers.CreateTimer(
                _ => Tick(lease), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            _idle?.Dispose();
            _idle = null;
        }

        Tick(lease);
    }

    /// <summary>Sends nothing more for a lease.</summary>
    public void Remove(EtcdSession session)
    {
        lock (_gate)
        {
            if (_leases.TryGetValue(session.LeaseId, out KeptLease? lease) && lease.Session == session)
            {
                Forget(lease);
            }
        }
    }

    /// <summary>The session that keeps a lease; null if there is none.</summary>
    public EtcdSession? Find(long leaseId)
    {
        lock (_gate)
        {
            return _leases.GetValueOrDefault(leaseId)?.Session;
        }
    }

    /// <summary>Closes the stream, and ends the sessions that are left: the server lets their leases expire.</summary>
    public void Dispose()
    {
        ImmutableArray<KeptLease> left;
        KeepAliveLine? line;
        lock (_gate)
        {
            _closed = true;
            left = [.. _leases.Values];
            foreach (KeptLease lease in left)
            {
                Forget(lease);
            }

            (line, _line) = (_line, null);
            _idle?.Dispose();
            _pause?.Dispose();
        }

        line?.Dispose();
        foreach (KeptLease lease in left)
        {
            lease.Session.End(SessionEnd.LeftToExpire);
        }
    }

    /// <summary>An answer came. Called by the stream.</summary>
    public void Answered(KeepAliveCall call, LeaseKeepAliveResponse answer)
    {
        KeepAliveLine line = call.Line;
        EtcdSession? gone = null;
        KeepAliveProbes? needless;
        List<KeepAliveCall> unused;
        lock (_gate)
        {
            if (line != _line)
            {
                return;
            }

            TimeSpan now = calls.Time.Instant();
            TimeSpan? sentAt = call.Answered(answer.ID, now);
            unused = line.RemoveUnused(now);
            (needless, line.Probes) = (line.Probes, null);
            _failures = 0;
            gone = Apply(answer.ID, sentAt, answer.TTL, now);
        }

        needless?.Dispose();
        unused.ForEach(stream => stream.Abort());
        gone?.End(SessionEnd.LeaseGone);
        Send(line);
    }

    /// <summary>A stream is over. Called by the stream, and when it could not be opened.</summary>
    public void Ended(KeepAliveCall call, string why, EtcdException? failure = null)
    {
        KeepAliveLine line = call.Line;
        bool linePersists;
        lock (_gate)
        {
            if (line != _line || !line.Calls.Remove(call))
            {
                return;
            }

            // etcd ends a stream at a lease whose keys the user may not write. That refusal is quicker than a renewal,
            // so if it ended the other streams too, their leases would never be renewed.
            linePersists = line.Calls.Count > 0 && failure is not null && failure.Is(EtcdErrorTexts.PermissionDenied);
            if (linePersists)
            {
                AskAgain(call.Leases);
            }
            else
            {
                DropLine();
            }

            if (_pause is null)
            {
                Pause(line, why, failure);
            }
        }

        if (!linePersists)
        {
            line.Dispose();
        }
    }

    private void AnsweredOnStandby(long leaseId, TimeSpan sentAt, long ttl)
    {
        EtcdSession? gone;
        lock (_gate)
        {
            gone = Apply(leaseId, sentAt, ttl, calls.Time.Instant());
        }

        gone?.End(SessionEnd.LeaseGone);
    }

    /// <summary>Takes an answer into a lease's schedule. Under the lock.</summary>
    /// <returns>The session, if its lease is gone.</returns>
    private EtcdSession? Apply(long leaseId, TimeSpan? sentAt, long ttl, TimeSpan now)
    {
        KeptLease? lease = _leases.GetValueOrDefault(leaseId);
        if (lease is not null && ttl <= 0)
        {
            Forget(lease);
            return lease.Session;
        }

        if (lease is not null && sentAt is { } sent && lease.Schedule.Clock.RemainingAt(now) is var remaining
            && lease.Schedule.Answered(sent, now, ttl))
        {
            calls.KeptAlive(now - sent, remaining);
            lease.Session.Renew(lease.Schedule.Clock);
            lease.Arm(now);
        }

        return null;
    }

    /// <summary>Reports the end of a stream, and begins the backoff. Under the lock.</summary>
    private void Pause(KeepAliveLine line, string why, EtcdException? failure)
    {
        // etcd ends the stream when its token has expired, and the next one has a new token.
        bool isRoutine = _failures == 0 && failure is not null
            && EtcdErrorTexts.Find(failure.Status, failure.Text).Remedy is TokenRemedy.Authenticate;
        if (_leases.Count > 0 && !isRoutine)
        {
            LogLost(calls.Log, line.Open?.Endpoint, why, _leases.Count);
        }

        TimeSpan wait = Backoff.Doubling(Limits.KeepAliveRetryFirst, Limits.KeepAliveRetryLast, ++_failures);
        _pause = _timers.CreateTimer(
            _ => EndPause(), null, Backoff.Spread(wait, calls.NextRandom()), Timeout.InfiniteTimeSpan);
    }
}
