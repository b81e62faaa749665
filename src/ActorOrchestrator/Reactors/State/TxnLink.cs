using System.Diagnostics;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Txn.TxnProtocol;

namespace ActorOrchestrator.Reactors.State;

/// <summary>The state's side of the conversation with the commit loop: supplies the snapshots that groups are evaluated
/// on, and keeps the barrier. No wait for a revision is endless (W10).</summary>
internal sealed class TxnLink(ICarrier carrier, TreeContext tree, Feed feed, TroubleList troubles)
{
    private readonly RevisionChase _chase = new();
    private readonly Deadline<ChaseDue> _nextStep = new(carrier);
    private Snapshot? _supplied;
    private TimeSpan? _barrierAt;
    private bool _isClosing;

    public IPeer Txn { get; set; } = null!;

    /// <summary>The tree's own last write. L3: no tick before the watch has delivered it.</summary>
    public long Barrier { get; private set; }

    /// <summary>What the commit loop waits for; null if for nothing.</summary>
    public BaseWanted? Wanted { get; set; }

    public void Commit(long origin, ImmutableArray<PatchGroup> groups, ActivityContext trace)
    {
        Base? at = feed.IsListing ? null : Base.Of(feed.State);
        _supplied = at?.Snapshot ?? _supplied;
        carrier.Send(Txn, new Commit(origin, at, groups) { Trace = trace });
    }

    /// <summary>Has the commit loop close once nothing is pending.</summary>
    public void Finish()
    {
        if (!_isClosing)
        {
            _isClosing = true;
            carrier.Send(Txn, new Finish());
        }
    }

    public void GiveUp(GiveUp giveUp)
    {
        _isClosing = true;
        carrier.Send(Txn, giveUp);
    }

    public void OnTroubled(Trouble what) => troubles.Set(
        TroubleSource.Txn, troubles.StartOf(TroubleSource.Txn) ?? tree.Now, what.Code, what.Reason, what.IsFatal);

    public void OnSettled(long barrier)
    {
        if (barrier > Barrier)
        {
            Barrier = barrier;
            _barrierAt ??= tree.Now;
            troubles.Clear(TroubleSource.Txn);
        }

        if (_supplied is { } used)
        {
            feed.QuarantineMalformed(used);
        }
    }

    /// <summary>Does what the revision of the snapshot allows by now.</summary>
    public void Serve()
    {
        EtcdState state = feed.State;
        if (_barrierAt is { } since && Barrier <= state.Revision)
        {
            tree.Telemetry.BarrierPassed(tree.Now - since);
            _barrierAt = null;
        }

        if (!feed.IsLoaded || feed.IsListing)
        {
            return;
        }

        if (Wanted is { } wanted && wanted.AtLeast <= state.Revision
            && Base.Of(state) is var at && wanted.IsMetBy(at.Snapshot))
        {
            (Wanted, _supplied) = (null, at.Snapshot);
            carrier.Send(Txn, at with { WasTouched = state.WasTouched(wanted.Held, wanted.HeldSince) });
        }

        if (_chase.Note(isMissing: Barrier > state.Revision || Wanted is { IsOwed: true }, tree.Now))
        {
            _nextStep.Set(tree.Now, Limits.ProbeAfter);
        }
    }

    public void Chase()
    {
        if (_nextStep.IsReached(tree.Now) && _chase.Next(tree.Now) is var (step, pause))
        {
            carrier.Send(feed.Watcher, step is ChaseStep.Resync
                ? new WatcherProtocol.Resync(ResyncReason.Silent)
                : new WatcherProtocol.Probe(Reconnect: step is ChaseStep.Reconnect));
            _nextStep.Set(tree.Now, pause);
        }
    }

    public sealed record ChaseDue : IInnerMessage;
}
