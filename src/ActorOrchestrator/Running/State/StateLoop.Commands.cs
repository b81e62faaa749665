using System.Diagnostics;
using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Deciding.State;
using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Protocols;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.State;

/// <content>What users ask of one reactor.</content>
internal sealed partial class StateLoop
{
    private readonly List<IPeer> _resyncs = [];
    private ImmutableArray<string> _brokenViews = [];
    private readonly LagWatch _lag;

    private bool HandleCommand(object message, IPeer sender)
    {
        ILocalMessage? answer = message switch
        {
            StateProtocol.GetTreeStatus => Status(),
            Explain => new Explanation(
                _decision.Reason, Sentence(), Now - _decidedAt, _decision.Until is { } until ? until - Now : null),
            TickNow now => OnTickNow(now.Trace),
            SendInput input => OnInput(input),
            PauseTicks => new Paused(Change(ref _isPaused, true)),
            ResumeTicks => new Resumed(Change(ref _isPaused, false)),
            GetQuarantine => new QuarantineIs([.. _state.Quarantine.Values], _groups.List(Now)),
            ReleaseQuarantine release => OnRelease(release.What),
            Subscribe => OnSubscribe(sender),
            Unsubscribe => OnUnsubscribe(sender),
            _ => null,
        };
        if (answer is not null)
        {
            sender.Tell(answer, _carrier.Self);
            return true;
        }

        switch (message)
        {
            case Submit submit:
                OnSubmit(submit, sender);
                return true;
            case GetSnapshot wish:
                OnGetSnapshot(wish.AtLeast, sender);
                return true;
            case Resync:
                _resyncs.Add(sender);
                _watcher.Tell(new WatcherProtocol.Resync(ResyncReason.Requested), _carrier.Self);
                return true;
            case Seen:
                OnSeen(sender);
                return true;
            case ChildEnded ended:
                _subscribers.Remove(ended.Child);
                return true;
            default:
                return false;
        }
    }

    private string Sentence() => _decision.Reason switch
    {
        WaitReason.PendingGroups => $"{_decision.Text}: {string.Join(", ", PendingNames().Take(3))}",
        _ => _decision.Text,
    };

    private IEnumerable<string> PendingNames() => _origins.Values.SelectMany(origin => origin.Open.Keys);

    private ILocalMessage OnTickNow(ActivityContext trace)
    {
        if (_isWound || _isFinished)
        {
            return Refusals.Draining;
        }

        _isRequested = true;
        CausedBy(trace);
        Look();
        return _ticking is not null && !_isRequested
            ? new TickStarted(_ticks, _ticking.Revision)
            : new TickDeferred(Sentence());
    }

    private ILocalMessage OnInput(SendInput input)
    {
        if (_isWound || _isFinished)
        {
            return Refusals.Draining; // There is no next tick that could see it.
        }

        if (_inputs.Count >= Limits.InputsWaiting)
        {
            return Refusals.QueueFull;
        }

        _inputs.Add(input.Payload);
        CausedBy(input.Trace);
        return new InputAccepted();
    }

    private Released OnRelease(string? what)
    {
        if (what is null)
        {
            return new Released(_state.Release(null) + _groups.ReleaseAll());
        }

        int groups = _groups.Count;
        _groups.Release(what);
        return new Released((what.Length > 0 ? _state.Release(EtcdKey.Of(what)) : 0) + groups - _groups.Count);
    }

    // Returns whether it was so already.
    private static bool Change(ref bool now, bool wanted)
    {
        bool already = now == wanted;
        now = wanted;
        return already;
    }

    private TreeStatus Status() => new(_tree.Reactor, _tree.Scope, _isLoaded ? TreePhase.Ready : TreePhase.Starting)
    {
        Revision = _state.Revision,
        Lag = _numbers.Lag,
        Keys = _state.Count,
        UnknownKeys = _state.UnknownCount,
        Ticks = _ticks,
        Commits = _report.Committed,
        Pending = _pending,
        Quarantined = _state.Quarantine.Count + _groups.Count,
        Waits = _decision.Reason,
        WaitsFor = Sentence(),
        WaitsSince = Now - _decidedAt,
        Troubles = [.. Troubles()],
    };

    private (Trouble What, TimeSpan At)? LagTrouble()
    {
        long lag = _numbers.Lag;
        return _lag.Since(_numbers.Revision, lag, Now) is { } since
            ? (new Trouble("AO-WAT-2011", $"the snapshot is {lag} revisions behind", true, TimeSpan.Zero), since)
            : null;
    }

    private IEnumerable<Trouble> Troubles()
    {
        (Trouble What, TimeSpan At)?[] known = [_feedTrouble, _tickTrouble, _txnTrouble, _surplus, LagTrouble()];
        foreach ((Trouble what, TimeSpan at)? trouble in known)
        {
            if (trouble is var (what, at))
            {
                yield return what with { Since = Now - at };
            }
        }

        if (_state.Quarantine.Count + _groups.Count > 0)
        {
            yield return new Trouble(
                "AO-STA-2401",
                $"{_state.Quarantine.Count} keys and {_groups.Count} groups are set aside", false, TimeSpan.Zero);
        }

        foreach (string view in _brokenViews)
        {
            yield return new Trouble("AO-STA-2403", $"the view {view} is broken", false, TimeSpan.Zero);
        }

        if (_decision.Reason is WaitReason.Barrier && Now - _decidedAt > Limits.ReconnectAfter)
        {
            yield return new Trouble("AO-WAT-2007", _decision.Text, false, Now - _decidedAt);
        }
    }
}
