using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Packs the groups of one attempt into as few transactions as the limits allow, and settles them. Pure.
/// </summary>
internal sealed class TxnPacker(TxnChain chain, PendingGroups pending)
{
    private List<EvaluatedGroup> _groups = [];
    private int _settled;
    private int _packed;
    private int _groupsMax = int.MaxValue;

    /// <summary>The groups of the transaction that was packed last.</summary>
    public IEnumerable<EvaluatedGroup> Packed => _groups.Take(_settled.._packed);

    /// <summary>Begins an attempt. What was left of the one before stays pending.</summary>
    public void Begin(List<EvaluatedGroup> groups) => (_groups, _settled, _packed) = (groups, 0, 0);

    /// <summary>Settles groups without writes, once those before them are: they have seen what these wrote.</summary>
    /// <returns>Whether a group with writes is left.</returns>
    public bool MoveToWrites()
    {
        while (_settled < _groups.Count && _groups[_settled].Evaluation is not Evaluation.Ready)
        {
            Settle(_groups[_settled++]);
        }

        _groupsMax = _settled < _groups.Count ? _groupsMax : int.MaxValue;
        return _settled < _groups.Count;
    }

    /// <returns>Null if the next group was rejected. Those behind it have seen its writes: the attempt is over.
    /// </returns>
    public TxnPlan? Pack()
    {
        TxnDraft draft = chain.Next();
        int writers = 0;
        for (_packed = _settled; _packed < _groups.Count; _packed++)
        {
            if (_groups[_packed] is not (var group, Evaluation.Ready ready))
            {
                continue;
            }

            if (writers == _groupsMax)
            {
                break;
            }

            if (draft.TryAdd(ready.Scope, group.Guarding) is { } limit)
            {
                if (writers > 0)
                {
                    break;
                }

                // It fitted a moment ago, with shorter revisions.
                pending.Settle(group, chain.Form.TooLarge(limit, ready.Scope), quarantine: true);
                return null;
            }

            writers++;
        }

        return draft.Build();
    }

    public void OnCommitted()
    {
        while (_settled < _packed)
        {
            Settle(_groups[_settled++]);
        }
    }

    public void OnUndetermined()
    {
        while (_settled < _packed)
        {
            pending.Settle(_groups[_settled++].Of, new GroupOutcome.Undetermined(
                "AO-TXN-3003", "the answer was lost, and the history that shows the outcome is compacted"));
        }
    }

    /// <summary>etcd does not say which group it refuses, so transactions are halved until one stands alone.</summary>
    /// <returns>Whether it was found and rejected. Those behind it have seen its writes: the attempt is over.</returns>
    public bool Blame(StoreFailure why)
    {
        int writers = Packed.Count(group => group.Evaluation is Evaluation.Ready);
        _groupsMax = writers > 1 ? writers / 2 : int.MaxValue;
        if (writers == 1)
        {
            var refused = new GroupOutcome.Rejected("AO-TXN-3006", why.Text)
            {
                IsForbidden = why.Is(EtcdErrorTexts.PermissionDenied),
            };
            pending.Settle(_groups[_settled].Of, refused, quarantine: true);
        }

        return writers == 1;
    }

    private void Settle(EvaluatedGroup group) => pending.Settle(
        group.Of,
        group.Evaluation switch
        {
            Evaluation.Ready { Scope.Writes.Count: 0 } => new GroupOutcome.Unchanged(chain.Barrier),
            Evaluation.Ready => new GroupOutcome.Committed(chain.Barrier, group.Of.Attempts),
            Evaluation.Unchanged => new GroupOutcome.Unchanged(chain.Known),
            Evaluation.Over over => over.Outcome,
            var other => throw new InvalidOperationException($"{other} does not end a group."),
        },
        quarantine: group.Evaluation is Evaluation.Over { IsFault: true });
}
