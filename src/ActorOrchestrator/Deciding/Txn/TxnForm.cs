using ActorOrchestrator.Api.Keys;

namespace ActorOrchestrator.Deciding.Txn;

/// <summary>What all transactions of a tree have in common.</summary>
/// <param name="Fence">Must still be there; null for a standalone tree.</param>
/// <param name="Marker">The key that each transaction rewrites.</param>
/// <param name="Lease">The marker's.</param>
/// <param name="Reserved">Where the epochs are.</param>
/// <param name="MaxOps">Of each of the three lists; inclusive.</param>
/// <param name="MaxBytes">Of the whole request; inclusive.</param>
internal sealed record TxnForm(
    FenceToken? Fence, EtcdKey Marker, long Lease, ReservedKeys Reserved, int MaxOps, int MaxBytes);
