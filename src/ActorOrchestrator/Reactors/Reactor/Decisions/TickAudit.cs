using System.Text;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Patches;
using ActorOrchestrator.Reactors.Commands;

namespace ActorOrchestrator.Reactors.Reactor;

/// <summary>Looks at the groups of a tick or of a submission before they are promised anything. Pure.</summary>
internal sealed class TickAudit(TreeKeys keys)
{
    /// <summary>There are more groups than a tick may have.</summary>
    public const string TooMany = "AO-REA-2504";

    /// <summary>Finds what is wrong with each group by itself: a bad one delays no other.</summary>
    /// <returns>The groups that are taken, and the outcomes of the others.</returns>
    public (ImmutableArray<PatchGroup> Taken, ImmutableArray<SettledGroup> Rejected) Check(
        ImmutableArray<PatchGroup> groups)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        int first = Math.Min(groups.Length, Limits.GroupsPerTick);
        var taken = ImmutableArray.CreateBuilder<PatchGroup>(first);
        var rejected = ImmutableArray.CreateBuilder<SettledGroup>();
        foreach (PatchGroup group in groups.AsSpan()[..first])
        {
            if (FaultOf(group, names) is var (code, reason))
            {
                rejected.Add(Rejected(group, code, reason));
            }
            else
            {
                taken.Add(group);
            }
        }

        string surplus = first == groups.Length ? "" : $"{groups.Length} groups at once; the first {first} are taken.";
        foreach (PatchGroup group in groups.AsSpan()[first..])
        {
            rejected.Add(Rejected(group, TooMany, surplus));
        }

        return (taken.DrainToImmutable(), rejected.DrainToImmutable());
    }

    private (string Code, string Reason)? FaultOf(PatchGroup? group, HashSet<string> names)
    {
        if (group is null)
        {
            return ("AO-REA-2505", "it is null.");
        }

        if (group.Name.Length is 0 or > Limits.GroupNameBytes
            || Encoding.UTF8.GetByteCount(group.Name) > Limits.GroupNameBytes)
        {
            return ("AO-REA-2505", $"its name must have 1 to {Limits.GroupNameBytes} bytes.");
        }

        if (!names.Add(group.Name))
        {
            return ("AO-REA-2505", "another group of this tick has the same name.");
        }

        if (group.Steps.Length is 0 or > Limits.PatchesPerGroup)
        {
            return ("AO-TXN-3004", $"it has {group.Steps.Length} patches; 1 to {Limits.PatchesPerGroup} are allowed.");
        }

        foreach (PatchStep step in group.Steps)
        {
            if (step is OrderSteps.AnswerStep)
            {
                continue;
            }

            if (!keys.MayWrite(step.Key))
            {
                return (
                    "AO-TXN-3014",
                    $"the key {step.Key} is not below {keys.Prefix}, is the orchestrator's own, or is too long.");
            }
        }

        return null;
    }

    private static SettledGroup Rejected(PatchGroup? group, string code, string reason) =>
        new(group?.Name ?? "", new GroupOutcome.Rejected(code, reason));
}
