using ActorOrchestrator.Api.Patches;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Protocols;
using ActorOrchestrator.Running.Tree;
using static ActorOrchestrator.Running.Protocols.TxnProtocol;

namespace ActorOrchestrator.Running.Txn;

/// <summary>Commits the groups of one tree, in their order, each exactly once or not at all.</summary>
/// <remarks>
/// <para>
/// <b>States.</b> Idle; waiting for a base; pausing after conflicts; in flight; resolving a lost answer; closed. One
/// request is under way at most.
/// </para>
/// <para>
/// <b>An attempt</b> evaluates all pending groups on one base, packs what they want into transactions and sends these
/// one after another. A conflict ends it: what is left is evaluated again on a base that has seen the other's change.
/// </para>
/// <para><b>Failure.</b> Each answer of etcd has one class (<see cref="StoreFailures"/>) and one reaction.</para>
/// </remarks>
internal sealed partial class CommitLoop : Loop
{
    private readonly ICarrier _carrier;
    private readonly IPeer _state;
    private readonly TreeSetting _tree;
    private readonly TxnForm _form;
    private readonly TxnClient _client;
    private readonly GroupEvaluator _evaluator;
    private readonly List<PendingGroup> _pending = [];
    private readonly Queue<(PendingGroup Of, Evaluation Evaluation)> _ready = new();
    private readonly List<SettledOf> _settled = [];
    private readonly HashSet<string> _waiting = new(StringComparer.Ordinal);
    private Phase _phase = Phase.Idle;
    private Ledger? _ledger;
    private long _markerRevision;
    private long _barrier;
    private long _txns;

    public CommitLoop(ICarrier carrier, IPeer state, TreeSetting tree)
    {
        _carrier = carrier;
        _state = state;
        _tree = tree;
        _form = new TxnForm(
            tree.Fence, tree.Marker, tree.Lease, tree.Reserved, tree.Options.MaxOps,
            tree.Options.MaxRequestBytes);
        _client = new TxnClient(tree.Etcd, tree.TxnTimeout, carrier.Self);
        _evaluator = new GroupEvaluator(tree.Lease, tree.Options.WriteIdentical);
    }

    private enum Phase
    {
        Idle,
        WaitingForBase,
        Pausing,
        InFlight,
        Resolving,
        Closed,
    }

    private TimeSpan Now => _tree.Now;

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case Commit commit:
                OnCommit(commit);
                return true;
            case Base at:
                OnBase(at);
                return true;
            case Answered answered:
                OnAnswered(answered);
                return true;
            case Woken woken:
                OnWoken(woken);
                return true;
            case Finish:
                _isClosing = true;
                GoOn();
                return true;
            case GiveUp giveUp:
                OnGiveUp(giveUp.Code);
                return true;
            default:
                return false;
        }
    }

    public override void End()
    {
        _span?.Dispose();
        _client.Dispose();
    }

    private void OnCommit(Commit commit)
    {
        foreach (PatchGroup group in commit.Groups)
        {
            _pending.Add(new PendingGroup(
                commit.Origin, group,
                Guarding.Of(group, _tree.Options.Isolation, _tree.Options.AbsenceGuard, _tree.Prefix))
            {
                Trace = commit.Trace,
            });
        }

        if (_phase is Phase.Closed)
        {
            SettleAll("AO-TXN-3007", "the tree may not write any more");
        }
        else if (_phase is Phase.Idle && commit.Base is { } at && at.Snapshot.Revision >= _barrier)
        {
            Attempt(at);
        }
        else
        {
            GoOn();
        }
    }

    private void OnBase(Base at)
    {
        if (_phase is Phase.WaitingForBase)
        {
            OnBaseThatWasAwaited(at);
        }
    }

    /// <summary>Evaluates every pending group once, on one base (L5).</summary>
    private void Attempt(Base at)
    {
        _carrier.Forget(Retry);
        _ready.Clear();
        _isMarkerAllowed = false;
        _ledger = new Ledger(at.Snapshot, _tree.Reserved);
        _markerRevision = at.Snapshot.Reserved.Find(_form.Marker)?.ModRevision ?? 0;
        var overlay = new Overlay(at.Snapshot);
        _waiting.Clear();
        foreach (PendingGroup pending in _pending.ToArray())
        {
            // A group may overtake one that waits, but not one of its own name.
            if (_waiting.Contains(pending.Group.Name))
            {
                continue;
            }

            // Such a group needs a base that nothing of this attempt has made old.
            if (pending.Guarding.Isolation is Isolation.SerializablePrefix && _ready.Count > 0)
            {
                break;
            }

            pending.Attempts++;
            if (Evaluate(overlay, pending) is not { } evaluation)
            {
                _waiting.Add(pending.Group.Name);
                continue;
            }

            _ready.Enqueue((pending, evaluation));
            if (pending.Guarding.Isolation is Isolation.SerializablePrefix)
            {
                break;
            }
        }

        _tree.Telemetry.Evaluated(_pending.Count);
        SendNext();
    }

    /// <returns>Null if the group waits.</returns>
    private Evaluation? Evaluate(Overlay overlay, PendingGroup pending)
    {
        Evaluation evaluation = _evaluator.Evaluate(overlay, pending.Group, pending.Guarding, pending.Attempts);
        switch (evaluation)
        {
            case Evaluation.Later later:
                pending.LaterSince ??= Now;
                pending.LaterReason = later.Reason;
                return Now - pending.LaterSince < _tree.Options.RetryLaterMax
                    ? null
                    : new Evaluation.Over(
                        new GroupOutcome.Abandoned(
                            "AO-TXN-3020", $"it wanted to be tried later for too long: {later.Reason}"),
                        IsFault: false);
            case Evaluation.Ready ready when IsHeldByOthers(ready.Scope, pending):
                return null;
            case Evaluation.Ready ready when MisfitOf(ready.Scope, pending.Guarding) is { } code:
                return new Evaluation.Over(
                    new GroupOutcome.Rejected(code, MisfitReason(ready.Scope)), IsFault: true);
            case Evaluation.Ready ready:
                overlay.Accept(ready.Scope);
                break;
        }

        pending.LaterSince = null;
        return evaluation;
    }

    // What does not fit even alone is found before others have seen its writes. Most groups are far from it.
    private string? MisfitOf(PatchScope scope, Guarding guarding)
    {
        const int OpsOfAKey = 2;
        int ops = (scope.Guarded.Count + scope.Writes.Count + 2) * OpsOfAKey;
        long bytes = ops * 512L;
        foreach (KeyState? written in scope.Writes.Values)
        {
            bytes += written?.Value.Length ?? 0;
        }

        return ops < _form.MaxOps && bytes < _form.MaxBytes
            ? null
            : new TxnDraft(_form, _ledger!, TxnId(_txns + 1), _markerRevision).TryAdd(scope, guarding);
    }

    private string MisfitReason(PatchScope scope) =>
        $"it guards {scope.Guarded.Count} and writes {scope.Writes.Count} keys; a transaction takes {_form.MaxOps} "
        + $"operations and {_form.MaxBytes} bytes. Split the group.";

    private string TxnId(long number) => $"{_tree.Incarnation}.{_tree.Id}.{number}";
}
