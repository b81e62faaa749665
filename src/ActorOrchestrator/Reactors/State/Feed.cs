using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Watcher.WatcherProtocol;

namespace ActorOrchestrator.Reactors.State;

/// <summary>The receiving end of the watch: keeps the keys of a tree up to date.</summary>
internal sealed class Feed(ICarrier carrier, TreeContext tree, EtcdState state, TreeReporter reporter)
{
    private readonly List<IPeer> _resyncAskers = [];
    private ResyncReason? _listReason;
    private long _heardOf;
    private bool _hasKeys;

    public IPeer Watcher { get; set; } = null!;

    public MemberFeed Members { get; } = new(carrier, tree, state, reporter.Troubles);

    public EtcdState State => state;

    /// <summary>Groups that would fail again. A change of one of their keys releases them.</summary>
    public GroupQuarantine BadGroups { get; } = new();

    public ImmutableArray<string> BrokenViews { get; private set; } = [];

    /// <summary>Whether all keys and the members were read once.</summary>
    public bool IsLoaded { get; private set; }

    /// <summary>Whether all keys are being read. W9: nothing is decided on the old ones in that time.</summary>
    public bool IsListing { get; private set; }

    /// <summary>How far the watch says it has come, which some servers say too early.</summary>
    public long Progress => Math.Max(_heardOf, state.Revision);

    /// <returns>False if the message is not the watcher's.</returns>
    public bool Handle(object message, IPeer sender)
    {
        if (sender.Equals(Members.Watcher))
        {
            Members.Handle(message);
            ReportLoaded();
            return true;
        }

        switch (message)
        {
            case Changed changed:
                OnChanged(changed);
                return true;
            case Advanced advanced:
                _heardOf = advanced.Revision;
                state.Advance(advanced.IsSure ? advanced.Revision : 0);
                return true;
            case ListBegan began:
                (IsListing, _listReason) = (true, began.Reason);
                state.BeginList();
                return true;
            case ListPage page:
                state.AddPage(page.States);
                return true;
            case ListCompleted completed:
                OnListed(completed.Revision);
                return true;
            case FeedDegraded degraded:
                OnDegraded(degraded.Why);
                return true;
            case FeedRecovered:
                reporter.Troubles.Clear(TroubleSource.Feed);
                return true;
            default:
                return false;
        }
    }

    public void Resync(IPeer asker)
    {
        _resyncAskers.Add(asker);
        carrier.Send(Watcher, new Resync(ResyncReason.Requested));
    }

    /// <summary>Values are decoded late, by the reactor and by patches: quarantines what they could not.</summary>
    public void QuarantineMalformed(Snapshot used)
    {
        foreach (QuarantinedKey key in state.SetAside(used.Malformed.Take()))
        {
            tree.Telemetry.KeyQuarantined(key);
            reporter.Publish(new OrchestratorEvent.KeyQuarantined(tree.Reactor, key));
        }
    }

    /// <param name="what">A key or the name of a group; null for all.</param>
    /// <returns>How many left the quarantine.</returns>
    public int Release(string? what)
    {
        if (what is null)
        {
            return state.Release(null) + BadGroups.ReleaseAll();
        }

        int groups = BadGroups.Count;
        BadGroups.Release(what);
        return (what.Length > 0 ? state.Release(EtcdKey.Of(what)) : 0) + groups - BadGroups.Count;
    }

    public void End() => carrier.AnswerAll(_resyncAskers, Refusals.NotReady);

    private void OnChanged(Changed changed)
    {
        int before = state.Quarantine.Count;
        state.Apply(changed.Revision, changed.Changes);
        foreach (FeedChange change in BadGroups.Count == 0 ? [] : changed.Changes)
        {
            BadGroups.OnChange(change.Key);
        }

        if (state.Quarantine.Count < before)
        {
            tree.Telemetry.KeysReleased(before - state.Quarantine.Count);
        }

        if (changed.WantsReceipt)
        {
            carrier.Send(Watcher, new Applied());
        }

        ReportFindings();
    }

    private void OnDegraded(StoreFailure why)
    {
        reporter.Troubles.Set(TroubleSource.Feed, tree.Now, why.Code, why.Text, isFatal: !IsLoaded || why.IsDenial);
        if (why.IsDenial && tree.Scope is ReactorScope.Owner)
        {
            // Another member may have the permission to read.
            carrier.TellParent(new TreeProtocol.TreeFailed(tree.Reactor, why.Code, why.Text, TreeEnd.Denied));
        }
    }

    private void OnListed(long revision)
    {
        IsListing = false;
        (int changes, int missed) = state.CompleteList(revision);
        ReportFindings();
        carrier.AnswerAll(_resyncAskers, new OrchestratorProtocol.Resynced(revision, changes));
        if (!_hasKeys)
        {
            _hasKeys = true;
            Members.Start();
            ReportLoaded();
            return;
        }

        if (missed > 0 && _listReason is not ResyncReason.Compacted)
        {
            tree.Telemetry.AuditDifference(missed);
        }

        reporter.Publish(
            new OrchestratorEvent.Resynced(tree.Reactor, _listReason ?? ResyncReason.Requested, revision, changes));
    }

    private void ReportLoaded()
    {
        if (!IsLoaded && _hasKeys && Members.IsLoaded)
        {
            IsLoaded = true;
            carrier.TellParent(new StateProtocol.Loaded(state.Revision));
        }
    }

    private void ReportFindings()
    {
        foreach (ViewSlot view in state.TakeBrokenViews())
        {
            tree.Telemetry.ViewBroken(view.Type.Name, view.Fault!);
            BrokenViews = BrokenViews.Add(view.Type.Name);
        }

        foreach (EtcdKey key in state.TakeUnknownKeys())
        {
            tree.Telemetry.UnknownKey(key);
        }
    }
}
