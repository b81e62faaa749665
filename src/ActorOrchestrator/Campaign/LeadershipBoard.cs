using ActorOrchestrator.Etcd.Leasing;

namespace ActorOrchestrator.Campaign;

/// <summary>What the process knows of its leadership. Written by the campaign, read by everybody.</summary>
internal sealed class LeadershipBoard : ILeadership, ILeaderWorks
{
    private readonly Lock _gate = new();
    private volatile Tenure? _tenure;
    private volatile LeaderInfo? _leader;
    private volatile bool _isResigning;
    private volatile bool _isHeld;
    private bool _neverLeads;
    private TaskCompletionSource _next = NewSignal();
    private int _works;
    private Action? _onIdle;

    /// <summary>L9: false from the local deadline of the lease on, before another process can lead.</summary>
    public bool IsLeader => Token is not null;

    public FenceToken? Token =>
        !_isResigning && !_isHeld && _tenure is { } tenure && tenure.Gate.IsOpen ? tenure.Token : null;

    public LeaderInfo? Leader => _leader;

    CancellationToken ILeadership.Tenure => (_isHeld ? null : _tenure?.Over) ?? new CancellationToken(canceled: true);

    public async ValueTask<FenceToken> WaitAsync(CancellationToken cancel = default)
    {
        while (true)
        {
            Task next;
            lock (_gate)
            {
                if (Token is { } token)
                {
                    return token;
                }

                if (_neverLeads)
                {
                    throw new InvalidOperationException(
                        "AO-ORC-0107  This process never leads, since none of its reactors runs in the leader. Call "
                        + "o.AddReactor<MyReactor>(prefix), without ReactorScope.Member or Unfenced, for one.");
                }

                // A tenure whose gate is closed never leads again: wait for the next one.
                _next = _next.Task.IsCompleted ? NewSignal() : _next;
                next = _next.Task;
            }

            await next.WaitAsync(cancel).ConfigureAwait(false);
        }
    }

    LeaderWork? ILeaderWorks.Begin()
    {
        lock (_gate)
        {
            if (Token is null || _tenure is not { } tenure)
            {
                return null;
            }

            _works++;
            return new LeaderWork(EndWork, tenure.MustEnd);
        }
    }

    /// <summary>Whether work of the leader runs that its successor must not meet.</summary>
    /// <param name="onIdle">Called once, on any thread, when it has ended.</param>
    public bool IsBusy(Action onIdle)
    {
        lock (_gate)
        {
            _onIdle = _works > 0 ? onIdle : null;
            return _works > 0;
        }
    }

    /// <summary>No reactor runs in the leader, so the process never stands in the election: who waits is told.
    /// </summary>
    public void NeverLead()
    {
        lock (_gate)
        {
            _neverLeads = true;
            _next.TrySetResult();
        }
    }

    public void Begin(FenceToken token, FenceGate gate, Func<LossSignal> newSignal)
    {
        var tenure = new Tenure(token, gate, newSignal(), newSignal());

        // At the local deadline, without waiting for an actor: the thread pool may be full.
        gate.Closed.UnsafeRegister(_ => tenure.End(), null);
        lock (_gate)
        {
            _tenure = tenure;
            _next.TrySetResult();
        }
    }

    /// <summary>E12: from now on this process does not lead, though its last groups may still be committed. Nor does it
    /// if it wins until <see cref="EndResign"/>: that is given back unseen (E14).</summary>
    public void BeginResign()
    {
        _isResigning = true;
        _tenure?.Leave();
    }

    /// <summary>The leadership is given back: the next one counts.</summary>
    public void EndResign()
    {
        lock (_gate)
        {
            _isResigning = false;
            _next.TrySetResult();
        }
    }

    /// <summary>While the stored keys have an older version, a tenure is for their migration alone: the application
    /// does not see it.</summary>
    public void Hold(bool isHeld)
    {
        lock (_gate)
        {
            _isHeld = isHeld;
            _next.TrySetResult();
        }
    }

    public void End()
    {
        Tenure? ended = _tenure;
        _tenure = null;
        ended?.End();
    }

    public void See(LeaderInfo? leader) => _leader = leader;

    private void EndWork()
    {
        Action? idle = null;
        lock (_gate)
        {
            if (--_works == 0)
            {
                (idle, _onIdle) = (_onIdle, null);
            }
        }

        idle?.Invoke();
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private sealed class Tenure(FenceToken token, FenceGate gate, LossSignal over, LossSignal mustEnd)
    {
        public FenceToken Token => token;

        public FenceGate Gate => gate;

        public CancellationToken Over => over.Token;

        /// <summary>Fires before the leadership is given back.</summary>
        public CancellationToken MustEnd => mustEnd.Token;

        public void Leave() => mustEnd.Fire(isUrgent: true);

        public void End()
        {
            Leave();
            over.Fire(isUrgent: true);
        }
    }
}
