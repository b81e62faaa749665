using ActorOrchestrator.Keys.Patches;
using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Reactors.Txn;

namespace ActorOrchestrator.Messaging.Forwarding;

/// <summary>Updates of one key, each computed from the result of the one before, as one write. Pure.</summary>
/// <remarks>A function cannot be sent, so the member computes the value, and the leader writes it if the key is still
/// as it was read. Until then no outcome holds, not even a refusal: it may rest on a value that never comes to be.
/// </remarks>
/// <param name="Commands">The updates.</param>
/// <param name="Outcomes">Of each, should the order be carried out; null for one that writes.</param>
/// <param name="Order">Null if none of them writes.</param>
internal sealed record UpdateChain(Forwarded[] Commands, GroupOutcome?[] Outcomes, KeyOrder? Order)
{
    /// <summary>Runs the application's functions.</summary>
    /// <param name="updates">Of one key.</param>
    /// <param name="stored">The key; null if it is absent.</param>
    /// <param name="revision">At which it was read.</param>
    /// <param name="prefix">Of the reactor.</param>
    public static UpdateChain Of(Forwarded[] updates, KeyState? stored, long revision, KeyPrefix prefix)
    {
        // A hold keeps an absent key occupied: users see it as absent.
        stored = stored is { IsHold: true } ? null : stored;
        var overlay = new Overlay(new Snapshot(
            prefix, revision, stored is null ? KeyMap.Empty : KeyMap.Empty.Set(stored), KeyMap.Empty, ChangeSet.None,
            [], MemberSet.Empty, ImmutableDictionary<EtcdKey, QuarantinedKey>.Empty));
        var evaluator = new GroupEvaluator(KeyOrder.SessionLease, writeIdentical: false);
        var guarding = new Guarding(Isolation.WriteSet, AbsenceGuard.Epoch, prefix);
        var outcomes = new GroupOutcome?[updates.Length];
        foreach ((int i, Forwarded update) in updates.Index())
        {
            switch (evaluator.Evaluate(overlay, update.Update!, guarding, update.Conflicts + 1))
            {
                case Evaluation.Ready ready:
                    overlay.Accept(ready.Scope);
                    break;
                case Evaluation.Over over:
                    outcomes[i] = over.Outcome;
                    break;
                case Evaluation.Later later:
                    outcomes[i] = new GroupOutcome.Abandoned("AO-TXN-3020", later.Reason);
                    break;
                default:
                    outcomes[i] = new GroupOutcome.Unchanged(revision);
                    break;
            }
        }

        if (Array.TrueForAll(outcomes, outcome => outcome is not null))
        {
            return new UpdateChain(updates, outcomes, null);
        }

        PatchStep step = updates[0].Update!.Steps[0];
        KeyState? wanted = overlay.Find(step.Key);
        var order = new KeyOrder(step.Key.Bytes.ToByteArray(), wanted?.Value.ToByteArray() ?? [], step.Template)
        {
            IsDelete = wanted is null,
            Expected = stored?.ModRevision ?? 0,
            Lease = wanted?.LeaseId,
        };
        return new UpdateChain(updates, outcomes, order);
    }

    /// <summary>The key could not be read.</summary>
    public static UpdateChain Refused(Forwarded[] updates, GroupOutcome outcome) =>
        new(updates, [.. updates.Select(_ => outcome)], null);

    /// <summary>The outcome of one update, once the order is carried out.</summary>
    public GroupOutcome OutcomeAt(int index, long revision) => Outcomes[index] switch
    {
        null => new GroupOutcome.Committed(revision, Commands[index].Conflicts + 1),
        GroupOutcome.Unchanged => new GroupOutcome.Unchanged(revision),
        var refused => refused,
    };
}
