using System.Buffers;
using ActorOrchestrator.Keys.Patches;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Runs the patches of groups. Each runs exactly once for each attempt and base, and its result is what is
/// sent (L5). Pure.</summary>
/// <param name="lease">The lease that keys of the session get.</param>
/// <param name="writeIdentical">Sends values also when they are already there.</param>
/// <param name="confirms">Whether a caller's write that changes nothing still needs a transaction.</param>
internal sealed class GroupEvaluator(long lease, bool writeIdentical, bool confirms = false)
{
    private readonly ArrayBufferWriter<byte> _buffer = new();

    /// <param name="overlay">What the groups before it have left; it is not changed.</param>
    /// <param name="group">The group.</param>
    /// <param name="guarding">As the group or the reactor says.</param>
    /// <param name="attempt">1 for the first time.</param>
    public Evaluation Evaluate(Overlay overlay, PatchGroup group, Guarding guarding, int attempt)
    {
        var scope = new PatchScope(overlay, group, guarding.Isolation, attempt, lease, _buffer);
        try
        {
            foreach (PatchStep step in group.Steps)
            {
                if (Apply(step, scope) is { } end)
                {
                    return end;
                }
            }
        }
        catch (Exception fault)
        {
            (string code, string reason) = fault switch
            {
                MalformedKeyException => ("AO-TXN-3019", fault.Message),
                UnguardedReadException => ("AO-TXN-3012", fault.Message),
                _ => ("AO-TXN-3021", $"{fault.GetType().Name}: {fault.Message}"),
            };
            return new Evaluation.Over(new GroupOutcome.Aborted(code, reason), IsFault: true);
        }

        LeaveOutWhatIsThere(overlay, scope);
        if (scope.Writes.Count == 0)
        {
            return confirms && group.IsAsked ? Confirm(group, scope) : new Evaluation.Unchanged();
        }

        return guarding.Absence is AbsenceGuard.Epoch && scope.AbsentOfLeases is { } key
            ? Rejected(
                "AO-TXN-3011",
                $"{key} is absent, and leases delete such keys. Call group.With(isolation, AbsenceGuard.Hold).")
            : new Evaluation.Ready(scope);
    }

    // The snapshot may be out of date. A reactor would see the change and decide again; a caller is told once that the
    // store has what it asked for, so etcd has to say that.
    private static Evaluation.Ready Confirm(PatchGroup group, PatchScope scope)
    {
        foreach (PatchStep step in group.Steps)
        {
            scope.Guard(step.Key, step.Template, step.Scope);
        }

        return new Evaluation.Ready(scope);
    }

    private static Evaluation? Apply(PatchStep step, PatchScope scope)
    {
        switch (step.Run(scope.Find(step.Key), scope))
        {
            case StepResult.Write { State: var state }:
                if (state.IsHold)
                {
                    return Rejected("AO-TXN-3013", $"The value for {step.Key} begins with the bytes that mark a hold.");
                }

                scope.Writes[step.Key] = state;
                scope.Guard(step.Key, step.Template, step.Scope);
                return null;
            case StepResult.Delete:
                scope.Writes[step.Key] = null;
                scope.Guard(step.Key, step.Template, step.Scope);
                return null;
            case StepResult.Read read:
                if (read.Guarded || scope.Isolation is not Isolation.WriteSet)
                {
                    scope.Guard(step.Key, step.Template, step.Scope);
                }

                return null;
            case StepResult.Ignore:
                return null;
            case StepResult.RetryLater later:
                return new Evaluation.Later(later.Reason);
            case StepResult.Abort abort:
                return new Evaluation.Over(new GroupOutcome.Aborted(abort.Code, abort.Reason), IsFault: false);
            case var other:
                throw new InvalidOperationException($"{other} is not a result of a step.");
        }
    }

    private static Evaluation.Over Rejected(string code, string reason) =>
        new(new GroupOutcome.Rejected(code, reason), IsFault: false);

    // P2: the keys stay guarded, since the group was decided on how they are.
    private void LeaveOutWhatIsThere(Overlay overlay, PatchScope scope)
    {
        // A dictionary may lose entries while it is walked through.
        foreach ((EtcdKey key, KeyState? written) in scope.Writes)
        {
            if (IsThere(overlay.Find(key), written))
            {
                scope.Writes.Remove(key);
            }
        }
    }

    private bool IsThere(KeyState? before, KeyState? wanted) => wanted is null
        ? before is null
        : !writeIdentical && before is not null && before.LeaseId == wanted.LeaseId
            && before.Value.Equals(wanted.Value);
}

/// <summary>How a group is guarded.</summary>
/// <param name="Isolation">Against whose changes.</param>
/// <param name="Absence">How absence is proved.</param>
/// <param name="Prefix">Below what nothing may change, for <see cref="Isolation.SerializablePrefix"/>.</param>
internal readonly record struct Guarding(Isolation Isolation, AbsenceGuard Absence, KeyPrefix Prefix)
{
    /// <summary>What the group says, else what the reactor says, else the level's own way.</summary>
    public static Guarding Of(PatchGroup group, Isolation isolation, AbsenceGuard? absence, KeyPrefix prefix)
    {
        Isolation level = group.Isolation ?? isolation;
        AbsenceGuard own = level is Isolation.WriteSet ? AbsenceGuard.Epoch : AbsenceGuard.Hold;
        return new Guarding(level, group.Absence ?? absence ?? own, group.GuardPrefix ?? prefix);
    }
}
