using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Protocols;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.State;

/// <content>Who waits for a revision: transactions, commands, subscribers. No wait is endless (W10).</content>
internal sealed partial class StateLoop
{
    private const string Pursuit = "pursuit";

    private readonly List<(long AtLeast, IPeer Asker, TimeSpan Until)> _snapshots = [];

    // What was sent last, and whether the subscriber is ready for the next one.
    private readonly Dictionary<IPeer, (long Sent, bool IsReady)> _subscribers = [];
    private BaseWanted? _wanted;
    private TimeSpan? _pursuedSince;

    private void ServeWaiting()
    {
        if (_snapshots.Count > 0)
        {
            ServeSnapshots();
        }

        if (!_isLoaded || _isListing)
        {
            return; // W9: nothing is decided on keys that are being read anew.
        }

        if (_wanted is { } wanted && wanted.AtLeast <= _state.Revision)
        {
            TxnProtocol.Base at = _state.AsBase() with
            {
                WasTouched = _state.WasTouched(wanted.Held, wanted.HeldSince),
            };
            if (wanted.IsMetBy(at.Snapshot))
            {
                _wanted = null;
                _base = at.Snapshot;
                _txn.Tell(at, _carrier.Self);
            }
        }

        if (_subscribers.Count > 0)
        {
            ServeSubscribers();
        }

        bool isOwed = _barrier > _state.Revision || _wanted is { IsOwed: true };
        if (!isOwed)
        {
            _pursuedSince = null;
        }
        else if (_pursuedSince is null)
        {
            _pursuedSince = Now;
            _carrier.Remind(Pursuit, Limits.ProbeAfter, new Woken(Pursuit));
        }
    }

    /// <summary>The store has a revision that the watch does not bring: ask, then reconnect, then read all
    /// anew.</summary>
    private void Pursue()
    {
        if (_pursuedSince is not { } since)
        {
            return;
        }

        TimeSpan waited = Now - since;
        if (waited >= Limits.ResyncAfter)
        {
            _pursuedSince = Now;
            _watcher.Tell(new WatcherProtocol.Resync(ResyncReason.Silent), _carrier.Self);
        }
        else
        {
            _watcher.Tell(new WatcherProtocol.Probe(waited >= Limits.ReconnectAfter), _carrier.Self);
        }

        TimeSpan next = waited < Limits.ReconnectAfter ? Limits.ReconnectAfter : Limits.ResyncAfter;
        _carrier.Remind(Pursuit, next > waited ? next - waited : Limits.ResyncAfter, new Woken(Pursuit));
    }

    private void OnGetSnapshot(long atLeast, IPeer asker)
    {
        if (_snapshots.Count >= Limits.Waiting)
        {
            asker.Tell(Refusals.QueueFull, _carrier.Self);
            return;
        }

        _snapshots.Add((atLeast, asker, Now + Limits.SnapshotWait));
        _carrier.Remind(nameof(GetSnapshot), Limits.SnapshotWait, new Woken(nameof(GetSnapshot)));
    }

    private void ServeSnapshots()
    {
        Snapshot? now = null;
        _snapshots.RemoveAll(wish =>
        {
            if (_isLoaded && wish.AtLeast <= _state.Revision)
            {
                wish.Asker.Tell(new SnapshotIs(now ??= _state.Look()), _carrier.Self);
                return true;
            }

            if (wish.Until <= Now)
            {
                wish.Asker.Tell(Refusals.NotReady, _carrier.Self);
                return true;
            }

            return false;
        });
    }

    private ILocalMessage OnSubscribe(IPeer subscriber)
    {
        if (_subscribers.Count >= Limits.Waiting)
        {
            return Refusals.QueueFull;
        }

        if (_subscribers.TryAdd(subscriber, (0, true)))
        {
            _carrier.Watch(subscriber);
        }

        return new Subscribed();
    }

    private Unsubscribed OnUnsubscribe(IPeer subscriber)
    {
        _subscribers.Remove(subscriber);
        return new Unsubscribed();
    }

    private void OnSeen(IPeer subscriber)
    {
        if (_subscribers.TryGetValue(subscriber, out (long Sent, bool IsReady) one))
        {
            _subscribers[subscriber] = one with { IsReady = true };
        }
    }

    private void ServeSubscribers()
    {
        Snapshot? now = null;
        foreach ((IPeer subscriber, (long sent, bool isReady)) in _subscribers.ToArray())
        {
            if (isReady && sent < _state.Revision)
            {
                _subscribers[subscriber] = (_state.Revision, false);
                subscriber.Tell(new SnapshotIs(now ??= _state.Look()), _carrier.Self);
            }
        }
    }
}
