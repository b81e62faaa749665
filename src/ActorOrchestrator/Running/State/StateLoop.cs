using ActorOrchestrator.Api.Snapshots;
using ActorOrchestrator.Deciding.Pacing;
using ActorOrchestrator.Deciding.Reactor;
using ActorOrchestrator.Deciding.State;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Running.Diagnostics;
using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Protocols;
using ActorOrchestrator.Running.Tree;
using static ActorOrchestrator.Running.Protocols.StateProtocol;

namespace ActorOrchestrator.Running.State;

/// <summary>Keeps the snapshot of a tree, and decides when its reactor ticks and on what its groups are
/// evaluated.</summary>
/// <remarks>
/// <para>
/// <b>States.</b> Loading until all keys were read once, then ready; while they are read anew, nothing is decided on
/// the old ones. <see cref="TickGate"/> says at each moment why no tick runs.
/// </para>
/// <para><b>Pure parts.</b> <see cref="EtcdState"/>, <see cref="TickGate"/>, <see cref="GroupQuarantine"/>.</para>
/// <para><b>Failure.</b> A bad value, group or tick is set aside, told, and stops nothing else (L11).</para>
/// </remarks>
internal sealed partial class StateLoop : Loop
{
    private readonly ICarrier _carrier;
    private readonly TreeSetting _tree;
    private readonly EtcdState _state;
    private readonly TickAudit _audit;
    private readonly TreeNumbers _numbers;
    private IPeer _watcher = null!;
    private IPeer _reactor = null!;
    private IPeer _txn = null!;
    private bool _isLoaded;
    private bool _isListing;
    private long _heardOf;
    private ResyncReason? _listReason;
    private (Trouble What, TimeSpan At)? _feedTrouble;

    public StateLoop(ICarrier carrier, TreeSetting tree)
    {
        _carrier = carrier;
        _tree = tree;
        _state = new EtcdState(tree);
        _audit = new TickAudit(tree);
        _bucket = new TokenBucket(tree.Options.TickBurst, tree.Options.TickInterval);
        _numbers = tree.Telemetry.Show(() => tree.Etcd.Status.Revision);
        _lag = new LagWatch(tree.Options.LagLimit);
    }

    private TimeSpan Now => _tree.Now;

    public override bool Handle(object message, IPeer sender)
    {
        if (!HandleFeed(message) && !HandleTree(message) && !HandleCommand(message, sender))
        {
            return false;
        }

        TakeOrders();
        Look();
        long revision = Math.Max(_heardOf, _state.Revision);
        _numbers.Set(revision, _state.Count, _pending, _state.Quarantine.Count, _groups.Count);
        return true;
    }

    /// <summary>What the watcher says.</summary>
    private bool HandleFeed(object message)
    {
        switch (message)
        {
            case WatcherProtocol.Changed changed:
                OnChanged(changed);
                return true;
            case WatcherProtocol.Advanced advanced:
                _heardOf = advanced.Revision;
                if (advanced.IsSure)
                {
                    _state.Advance(advanced.Revision);
                }

                return true;
            case WatcherProtocol.ListBegan began:
                _isListing = true;
                _listReason = began.Reason;
                _state.BeginList();
                return true;
            case WatcherProtocol.ListPage page:
                _state.AddPage(page.States);
                return true;
            case WatcherProtocol.ListCompleted completed:
                OnListed(completed.Revision);
                return true;
            case WatcherProtocol.FeedDegraded degraded:
                OnDegraded(degraded.Code, degraded.Reason);
                return true;
            case WatcherProtocol.FeedRecovered:
                _feedTrouble = null;
                return true;
            default:
                return false;
        }
    }

    /// <summary>What the others of the tree say.</summary>
    private bool HandleTree(object message)
    {
        switch (message)
        {
            case Connect connect:
                (_watcher, _reactor, _txn) = (connect.Watcher, connect.Reactor, connect.Txn);
                return true;
            case ReactorProtocol.Ticked ticked:
                OnTicked(ticked);
                return true;
            case ReactorProtocol.TickFaulted faulted:
                OnFaulted(faulted.Code, faulted.Reason);
                return true;
            case TxnProtocol.Settled settled:
                OnSettled(settled);
                return true;
            case TxnProtocol.Troubled troubled:
                _txnTrouble = (troubled.What, _txnTrouble is var (_, since) ? since : Now);
                return true;
            case TxnProtocol.AwaitBase wish:
                _wanted = wish.Wanted;
                return true;
            case TxnProtocol.Closed:
                OnClosed();
                return true;
            case Wind wind:
                OnWind(wind.TicksOn);
                return true;
            case TxnProtocol.GiveUp giveUp:
                RefuseHeld();
                _isWound = true;
                _txn.Tell(giveUp, _carrier.Self);
                return true;
            case Woken woken:
                OnWoken(woken.Name);
                return true;
            default:
                return false;
        }
    }

    private void OnChanged(WatcherProtocol.Changed changed)
    {
        int before = _state.Quarantine.Count;
        _state.Apply(changed.Revision, changed.Changes);
        foreach (FeedChange change in _groups.Count == 0 ? [] : changed.Changes)
        {
            _groups.OnChange(change.Key);
        }

        if (_state.Quarantine.Count < before)
        {
            _tree.Telemetry.KeysReleased(before - _state.Quarantine.Count);
        }

        _watcher.Tell(new WatcherProtocol.Applied(), _carrier.Self);
        TellFindings();
    }

    private void OnDegraded(string code, string reason)
    {
        bool isDenied = StoreFailures.IsDenial(code);
        _feedTrouble = (new Trouble(code, reason, IsFatal: !_isLoaded || isDenied, TimeSpan.Zero), Now);
        if (isDenied && _tree.Scope is ReactorScope.Owner)
        {
            // Another member may have the right to read.
            _carrier.Parent.Tell(
                new TreeProtocol.TreeFailed(_tree.Reactor, code, reason, TreeEnd.Denied), _carrier.Self);
        }
    }

    private void OnListed(long revision)
    {
        _isListing = false;
        (int changes, int missed) = _state.CompleteList(revision);
        TellFindings();
        Answer(_resyncs, new OrchestratorProtocol.Resynced(revision, changes));
        if (!_isLoaded)
        {
            _isLoaded = true;
            _carrier.Parent.Tell(new Loaded(revision), _carrier.Self);
            return;
        }

        if (missed > 0 && _listReason is not ResyncReason.Compacted)
        {
            _tree.Telemetry.AuditDifference(missed);
        }

        ResyncReason reason = _listReason ?? ResyncReason.Requested;
        Happened(new OrchestratorEvent.Resynced(_tree.Reactor, reason, revision, changes));
    }

    private void TellFindings()
    {
        foreach (ViewSlot view in _state.TakeBrokenViews())
        {
            _tree.Telemetry.ViewBroken(view.Type.Name, view.Fault!);
            _brokenViews = _brokenViews.Add(view.Type.Name);
        }

        foreach (EtcdKey key in _state.TakeUnknownKeys())
        {
            _tree.Telemetry.UnknownKey(key);
        }
    }

    private void Happened(OrchestratorEvent what) =>
        _tree.Root.Tell(new TreeProtocol.Happened([what with { At = _tree.Time.GetUtcNow() }]), _carrier.Self);

    private void Answer(List<IPeer> askers, ILocalMessage answer)
    {
        foreach (IPeer asker in askers)
        {
            asker.Tell(answer, _carrier.Self);
        }

        askers.Clear();
    }

    /// <summary>A reminder to itself.</summary>
    private sealed record Woken(string Name) : IInnerMessage;
}
