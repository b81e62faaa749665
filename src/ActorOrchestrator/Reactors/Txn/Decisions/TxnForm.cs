using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Patches;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>What all transactions of a tree have in common.</summary>
/// <param name="Fence">Must still be there; null for a standalone tree.</param>
/// <param name="Marker">The key that each transaction rewrites.</param>
/// <param name="Lease">The marker's.</param>
/// <param name="Reserved">Where the epochs are.</param>
/// <param name="MaxOps">Of each of the three lists; inclusive.</param>
/// <param name="MaxBytes">Of the whole request; inclusive.</param>
internal sealed record TxnForm(
    FenceToken? Fence, EtcdKey Marker, long Lease, ReservedKeys Reserved, int MaxOps, int MaxBytes)
{
    public static TxnForm Of(FenceToken? fence, long lease, TreeKeys keys, ReactorOptions options) =>
        new(fence, keys.Marker, lease, keys.Reserved, options.Advanced.MaxOps, options.Advanced.MaxRequestBytes);

    /// <summary>The outcome of a group that exceeds a limit by itself.</summary>
    public GroupOutcome.Rejected TooLarge(string code, PatchScope group) => new(
        code,
        $"it guards {group.Guarded.Count} and writes {group.Writes.Count} keys; a transaction takes {MaxOps} "
        + $"operations and {MaxBytes} bytes. Split the group.");
}
