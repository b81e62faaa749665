using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Context.Telemetry;

/// <summary>Counts, measures and logs what happens in the tree of one reactor.</summary>
internal sealed partial class TreeTelemetry
{
    private readonly Instruments _instruments;
    private readonly KeyValuePair<string, object?> _tree;
    private readonly string _reactor;
    private readonly TimeSpan _slow = TimeSpan.FromSeconds(1);
    private readonly TimeSpan _slowTick;
    private long _duplicates;
    private long _outside;

    public void Events(ImmutableArray<FeedChange> changes, long duplicates, long outside)
    {
        if (_instruments.Events.Enabled)
        {
            int deletes = changes.Count(change => change.State is null);
            _instruments.Events.Add(changes.Length - deletes, _tree, Tag("kind", "put"));
            _instruments.Events.Add(deletes, _tree, Tag("kind", "delete"));
        }

        if (duplicates > _duplicates)
        {
            _instruments.EventsDropped.Add(duplicates - _duplicates, _tree, Tag("reason", "duplicate"));
        }

        if (outside > _outside)
        {
            _instruments.EventsDropped.Add(outside - _outside, _tree, Tag("reason", "outside"));
        }

        (_duplicates, _outside) = (duplicates, outside);
    }

    public void Listed(int keys, long revision, TimeSpan took, ResyncReason? reason)
    {
        _instruments.ListDuration.Record(took.TotalSeconds, _tree);
        ListCompleted(keys, revision, took, reason?.ToString() ?? "start");
    }

    public void Resyncing(ResyncReason reason)
    {
        _instruments.Resyncs.Add(1, _tree, Tag("reason", Lower(reason)));
        LogResync("AO-WAT-2001", reason);
    }

    public void Ticked(TickResult result, TimeSpan took)
    {
        _instruments.TickDuration.Record(took.TotalSeconds, _tree);
        _instruments.Ticks.Add(1, _tree, Tag("outcome", result switch
        {
            TickResult.Faulted => "faulted",
            TickResult.Finished => "finished",
            TickResult.Continue { Groups.IsEmpty: true } => "nothing",
            _ => "committed",
        }));
        if (took >= _slowTick)
        {
            LogSlowTick("AO-REA-2501", took);
        }
    }

    public void ReactorThrew(long tick, Exception fault)
    {
        _instruments.Ticks.Add(1, _tree, Tag("outcome", "faulted"));
        LogReactorThrew("AO-REA-2502", tick, fault);
    }

    public void EffectThrew(Exception fault) => LogEffectThrew("AO-REA-2502", fault);

    public void TxnAnswered(TxnVerdict verdict, TimeSpan took, TxnRequest request)
    {
        string outcome = Lower(verdict.GetType().Name);
        _instruments.TxnDuration.Record(took.TotalSeconds, _tree, Tag("outcome", outcome));
        if (_instruments.TxnSize.Enabled)
        {
            _instruments.TxnSize.Record(request.CalculateSize(), _tree);
        }

        if (verdict is TxnVerdict.Conflict conflict)
        {
            foreach (SeenKey seen in conflict.Failed)
            {
                _instruments.TxnConflicts.Add(1, _tree, Tag("family", seen.Guard.Template));
            }

            LogConflict(conflict.Failed.Length);
        }

        if (took >= _slow)
        {
            LogSlowTxn("AO-TXN-3002", took, outcome);
        }
    }

    public void TxnFailed(StoreFailure failure, TimeSpan took)
    {
        _instruments.TxnDuration.Record(took.TotalSeconds, _tree, Tag("outcome", Lower(failure.Class)));
        if (failure.Class is ErrorClass.Ambiguous)
        {
            LogAmbiguous("AO-TXN-3001", failure.Code);
        }
        else if (failure.Class is ErrorClass.Transient)
        {
            LogTransient("AO-TXN-3002", failure.Code, failure.Text);
        }
    }

    public void Resolved(TxnVerdict verdict)
    {
        string outcome = verdict is TxnVerdict.NotApplied ? "not_applied" : Lower(verdict.GetType().Name);
        _instruments.TxnResolutions.Add(1, _tree, Tag("outcome", outcome));
        LogResolved(outcome);
    }

    public void Settled(SettledGroup group, int attempts)
    {
        _instruments.Patches.Add(1, _tree, Tag("outcome", Lower(group.Outcome.GetType().Name)));
        if (attempts > 0)
        {
            _instruments.GroupAttempts.Record(attempts, _tree);
        }

        if (group.Outcome is GroupOutcome.Undetermined undetermined)
        {
            LogUndetermined(group.Name, undetermined.Code, undetermined.Reason);
        }
    }

    public void ListRestarted(int times) => LogListRestarted("AO-WAT-2003", times);

    public void AuditDifference(int missed) => LogAuditDifference("AO-WAT-2010", missed);

    public void KeyQuarantined(QuarantinedKey key) =>
        LogKeyQuarantined(key.Key.ToString(), key.Code, key.Reason, key.ModRevision);

    public void ViewBroken(string view, string reason) => LogViewBroken("AO-STA-2403", view, reason);

    public void Hung(string reason) => LogHung("AO-REA-2503", reason);

    public void DisposeThrew(Exception fault) => LogDisposeThrew("AO-REA-2502", fault);

    public void TreeFailed(Exception? cause) => LogTreeFailed("AO-TRE-2702", cause);

    public void ManyConflicts(string group, int conflicts) => LogManyConflicts("AO-TXN-3010", group, conflicts);

    public void StoreFull() => LogStoreFull("AO-TXN-3009");

    /// <summary>The watch has delivered the tree's own last write.</summary>
    public void BarrierPassed(TimeSpan waited) => _instruments.BarrierWait.Record(waited.TotalSeconds, _tree);

    /// <summary>Shows the numbers of a tree, instead of those of its last one.</summary>
    public TreeNumbers Show(Func<long> storeRevision) =>
        _instruments.Trees[_reactor] = new TreeNumbers(storeRevision);

    public void Hide(TreeNumbers numbers) =>
        _instruments.Trees.TryRemove(new KeyValuePair<string, TreeNumbers>(_reactor, numbers));

    /// <param name="actor">Which of the four has failed.</param>
    /// <param name="cause">What it threw; null if it was stopped.</param>
    /// <param name="after">When the tree is built anew.</param>
    public void TreeRestarted(string actor, Exception? cause, TimeSpan after)
    {
        _instruments.Restarts.Add(
            1, _tree, Tag("actor", actor), Tag("cause", cause?.GetType().Name ?? "stopped"));
        LogTreeRestarted("AO-TRE-2701", after, cause);
    }

    public void TreeFinished(FinishReport report)
    {
        if (report.HasLosses)
        {
            LogTreeFinishedWithLosses("AO-TXN-3016", report);
        }
        else
        {
            LogTreeFinished(report);
        }
    }

    private static KeyValuePair<string, object?> Tag(string name, string value) => new(name, value);

    private static string Lower(object value) => value.ToString()!.ToLowerInvariant();
}
