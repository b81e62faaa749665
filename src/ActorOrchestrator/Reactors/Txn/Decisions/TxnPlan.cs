using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys.Patches;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>One transaction, and how its answer is to be read.</summary>
/// <param name="Request">What is sent.</param>
/// <param name="TxnId">What the marker becomes: whoever reads it knows that the transaction was applied.</param>
/// <param name="MarkerRevision">The marker's revision before it; 0 if it is absent.</param>
/// <param name="Groups">What it commits.</param>
/// <param name="Guards">What the reads of the failure branch are compared with, in their order, after the fence and the
/// marker.</param>
/// <param name="HasFence">Whether the first read is that of the fence.</param>
internal sealed record TxnPlan(
    TxnRequest Request,
    string TxnId,
    long MarkerRevision,
    ImmutableArray<PatchScope> Groups,
    ImmutableArray<KeyGuard> Guards,
    bool HasFence)
{
    /// <summary>Absent keys that are to be held before it is sent.</summary>
    public ImmutableArray<EtcdKey> Holds { get; init; } = [];
}

/// <summary>A key as a transaction wants it to be.</summary>
/// <param name="Key">The key.</param>
/// <param name="ModRevision">What it must be; 0 for absent. Of a range: what none may be above.</param>
/// <param name="Template">The kind of the key, for metrics.</param>
/// <param name="IsRange">Whether it is a range.</param>
internal readonly record struct KeyGuard(EtcdKey Key, long ModRevision, string Template, bool IsRange = false);
