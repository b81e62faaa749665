using System.Diagnostics;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Takes one transaction to a verdict: repeats it while it is not applied, and resolves a lost answer.
/// </summary>
/// <remarks>Its methods return null while there is no verdict yet.</remarks>
internal sealed class TxnSender(ICarrier carrier, TxnSpec spec, TxnChain chain, TxnAlarms alarms) : IDisposable
{
    private readonly TreeContext _tree = spec.Tree;
    private readonly TxnClient _client = new(spec.Etcd, spec.Timeout, carrier.Self);
    private readonly RetryBoard.Streak _streak = spec.Tree.Retries.For($"committing the writes of {spec.Tree.Reactor}");
    private IEnumerable<ActivityContext> _traces = [];
    private TxnPlan? _plan;
    private LostTxn? _lost;
    private Activity? _span;
    private TimeSpan _sentAt;
    private long _request;
    private int _failures;

    /// <summary>Whether a transaction is without a verdict.</summary>
    public bool IsBusy => _plan is not null;

    /// <summary>What is sent from now on is for other groups, with these traces.</summary>
    public void Reset(IEnumerable<ActivityContext> traces) => (_traces, _failures) = (traces, 0);

    public TxnVerdict? Send(TxnPlan plan)
    {
        if (!spec.Permit.Gate.IsOpen)
        {
            return Conclude(new TxnVerdict.Fenced(FenceLoss.KeyGone));
        }

        (_plan, _sentAt) = (plan, _tree.Now);
        _span = _tree.Telemetry.IsTraced ? _tree.Telemetry.Begin("txn", [.. _traces.Distinct()]) : null;
        _client.Send(++_request, plan.Request);
        TreeTelemetry.Detach(_span);
        return null;
    }

    /// <summary>Sends a request whose answer does not matter.</summary>
    public void SendAndForget(TxnRequest request)
    {
        if (spec.Permit.Gate.IsOpen)
        {
            _client.Send(0, request);
        }
    }

    public TxnVerdict? OnAnswered(TxnProtocol.Answered answered)
    {
        if (answered.Number != _request || _plan is not { } plan)
        {
            return null;
        }

        _span?.Dispose();
        _span = null;
        if (answered.Answer is not { } answer)
        {
            alarms.OnFailure(answered.Failure!);
            _streak.Fail(answered.Failure!);
            return _lost is null ? OnFailed(plan, answered.Failure!) : OnRivalFailed(answered.Failure!);
        }

        if (_lost is not null)
        {
            return _lost.Read(answer) switch
            {
                null => SendLater(),
                TxnVerdict.NeedsBase open => open,
                var known => Conclude(known),
            };
        }

        var verdict = TxnVerdict.Read(plan, answer, spec.Permit.Incarnation);
        _tree.Telemetry.TxnAnswered(verdict, _tree.Now - _sentAt, plan.Request);
        return Conclude(verdict);
    }

    /// <summary>C7: sends the same request; its marker makes that harmless if the first was applied after all.
    /// </summary>
    /// <param name="isGivenUp">Whether only the fate of a lost answer still matters.</param>
    public TxnVerdict? OnResendDue(bool isGivenUp) =>
        _plan is null ? null
        : _lost is not null ? SendRival(_lost)
        : isGivenUp ? Conclude(new TxnVerdict.Withdrawn())
        : Send(_plan);

    /// <summary>The base has come that <see cref="TxnVerdict.NeedsBase"/> asked for.</summary>
    public TxnVerdict OnBase(MarkerTrace seen) => Conclude(_lost!.Read(seen, chain.Ledger.BaseRevision));

    public void Dispose()
    {
        _span?.Dispose();
        _client.Dispose();
        _streak.End();
    }

    private TxnVerdict? OnFailed(TxnPlan plan, StoreFailure failure)
    {
        _tree.Telemetry.TxnFailed(failure, _tree.Now - _sentAt);
        return failure.Class switch
        {
            _ when failure.Is(EtcdErrorTexts.LeaseNotFound) && !HasForeignLease(plan) =>
                Conclude(new TxnVerdict.Fenced(FenceLoss.LeaseGone)),
            ErrorClass.Transient => SendLater(),
            ErrorClass.Ambiguous => SendRival(_lost = new LostTxn(plan, chain.Form)),
            _ => Conclude(new TxnVerdict.Refused(failure)),
        };
    }

    private TxnVerdict? OnRivalFailed(StoreFailure failure)
    {
        if (failure.IsDenial)
        {
            alarms.OnDenied(failure);
        }

        return SendLater();
    }

    private TxnVerdict? SendRival(LostTxn lost)
    {
        _client.Send(++_request, lost.Rival(mayWrite: spec.Permit.Gate.IsOpen));
        return null;
    }

    private TxnVerdict? SendLater()
    {
        carrier.Remind<ResendDue>(_tree.Pauses.AfterFailures(_failures++));
        return null;
    }

    private TxnVerdict Conclude(TxnVerdict verdict)
    {
        // If every request is lost and only its rival gets through, each attempt has a verdict but nothing is written.
        if (verdict is not TxnVerdict.NotApplied)
        {
            _streak.End();
        }

        if (_lost is not null)
        {
            _tree.Telemetry.Resolved(verdict);
        }

        if (verdict is TxnVerdict.Committed committed)
        {
            chain.OnCommitted(_plan!, committed.Revision);
        }
        else if (verdict is TxnVerdict.NotApplied notApplied)
        {
            chain.OnNotApplied(notApplied.Revision);
        }

        (_plan, _lost) = (null, null);
        return verdict;
    }

    private bool HasForeignLease(TxnPlan plan) =>
        plan.Request.Success.Any(op => op.RequestPut is { Lease: not 0 } put && put.Lease != chain.Form.Lease);

    public sealed record ResendDue : IInnerMessage;
}
