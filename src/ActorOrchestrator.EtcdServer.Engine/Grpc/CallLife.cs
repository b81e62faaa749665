namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>Why a call is over before its answer.</summary>
internal enum CallOver
{
    /// <summary>It is not.</summary>
    No,

    /// <summary>The client has gone.</summary>
    ClientGone,

    /// <summary>The client's deadline has passed.</summary>
    DeadlinePassed,

    /// <summary>The server stops.</summary>
    ServerStops,
}

/// <summary>Knows whether the client of a call has gone.</summary>
internal interface ICallAbort
{
    /// <summary>Cancelled when it has. The first look at it may allocate.</summary>
    CancellationToken Aborted { get; }
}

/// <summary>Watches over the end of one call at a time: by the client, its deadline, or the server.</summary>
/// <remarks>
/// <para>
/// Most calls are answered before anybody asks whether they are over, so timer and registrations are made when the
/// token is first looked at, and used again by the next call.
/// </para>
/// <para>Thread-safe between <see cref="Begin"/> and <see cref="TryEnd"/>.</para>
/// </remarks>
/// <param name="time">For the deadline.</param>
/// <param name="stopping">Cancelled when the server stops.</param>
internal sealed class CallLife(TimeProvider time, CancellationToken stopping)
{
    // Timers take no more; the deadline is looked at again then.
    private static readonly TimeSpan TimerMax = TimeSpan.FromDays(1);

    private static readonly TimeSpan TimerTick = TimeSpan.FromMilliseconds(1);

    private readonly Lock _gate = new();
    private CancellationTokenSource? _source;
    private ITimer? _timer;
    private CancellationTokenRegistration _onAbort;
    private CancellationTokenRegistration _onStop;
    private ICallAbort? _request;
    private TimeSpan _timeout;
    private long _began;
    private bool _isWatched;
    private CallOver _over;

    /// <summary>Its clock.</summary>
    public TimeProvider Time => time;

    /// <summary>How long ago the call began.</summary>
    public TimeSpan Elapsed => time.GetElapsedTime(_began);

    /// <summary>Why the call is over, if it is.</summary>
    public CallOver Over
    {
        get
        {
            lock (_gate)
            {
                return _over;
            }
        }
    }

    /// <summary>Cancelled when the call is over before its answer.</summary>
    public CancellationToken Cancelled
    {
        get
        {
            lock (_gate)
            {
                if (_over is not CallOver.No)
                {
                    return new CancellationToken(canceled: true);
                }

                _source ??= new CancellationTokenSource();
                if (_isWatched)
                {
                    return _source.Token;
                }

                _isWatched = true;
            }

            Watch();
            return _source.Token;
        }
    }

    /// <summary>A call begins.</summary>
    /// <param name="request">Knows whether the client has gone; null if <see cref="End"/> will tell.</param>
    /// <param name="timeout">How long the client waits, or <see cref="Timeout.InfiniteTimeSpan"/>.</param>
    public void Begin(ICallAbort? request, TimeSpan timeout)
    {
        _request = request;
        _timeout = timeout;
        _began = time.GetTimestamp();
    }

    /// <summary>The call is over before its answer. Only the first reason counts.</summary>
    public void End(CallOver over)
    {
        CancellationTokenSource? source;
        lock (_gate)
        {
            if (_over is not CallOver.No)
            {
                return;
            }

            _over = over;
            source = _source;
        }

        // Outside the gate: whoever waits for it goes on in here.
        source?.Cancel();
    }

    /// <summary>The call was answered.</summary>
    /// <returns>Whether it may watch over another call; not if somebody may still be ending this one.</returns>
    public bool TryEnd()
    {
        lock (_gate)
        {
            _request = null;
            if (!_isWatched)
            {
                return _over is CallOver.No;
            }

            _isWatched = false;
            _timer?.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            bool isFree = IsFree(ref _onAbort) & IsFree(ref _onStop);
            return isFree && _over is CallOver.No && _source!.TryReset();
        }
    }

    private static bool IsFree(ref CancellationTokenRegistration registration)
    {
        bool isFree = registration == default || registration.Unregister();
        registration = default;
        return isFree;
    }

    // Outside the gate, since a token that is cancelled already calls back at once.
    private void Watch()
    {
        CancellationToken aborted = _request?.Aborted ?? CancellationToken.None;
        _onAbort = aborted.UnsafeRegister(
            static life => ((CallLife)life!).End(CallOver.ClientGone), this);
        _onStop = stopping.UnsafeRegister(
            static life => ((CallLife)life!).End(CallOver.ServerStops), this);
        if (_timeout != Timeout.InfiniteTimeSpan)
        {
            _timer ??= time.CreateTimer(
                static life => ((CallLife)life!).OnTimer(), this, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            _timer.Change(Left(), Timeout.InfiniteTimeSpan);
        }
    }

    private void OnTimer()
    {
        lock (_gate)
        {
            if (!_isWatched || _timeout == Timeout.InfiniteTimeSpan)
            {
                return;
            }

            // Timers are coarse, and this one may have fired for the call before.
            if (time.GetElapsedTime(_began) < _timeout)
            {
                _timer!.Change(Left(), Timeout.InfiniteTimeSpan);
                return;
            }
        }

        End(CallOver.DeadlinePassed);
    }

    private TimeSpan Left()
    {
        TimeSpan left = _timeout - time.GetElapsedTime(_began);
        return left <= TimeSpan.Zero ? TimeSpan.Zero
            : left < TimerTick ? TimerTick
            : left > TimerMax ? TimerMax
            : left;
    }
}
