using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Patches;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>The store as this tree knows it: a snapshot, and what it has committed since.</summary>
/// <remarks>So a second transaction of an attempt need not wait for the watch to deliver the first.</remarks>
internal sealed class Ledger(Snapshot at, ReservedKeys reserved)
{
    private readonly Dictionary<EtcdKey, KeyState?> _written = [];
    private readonly Dictionary<EtcdKey, long> _epochs = [];

    public long BaseRevision => at.Revision;

    public KeyState? Find(EtcdKey key) =>
        _written.TryGetValue(key, out KeyState? written) ? written : at.Keys.Find(key) ?? at.Orders.Find(key);

    /// <summary>The revision of somebody's hold on an absent key; 0 if nobody holds it.</summary>
    public long HoldOf(EtcdKey key) => _written.ContainsKey(key) ? 0 : at.Reserved.Find(key)?.ModRevision ?? 0;

    /// <summary>The revision of a shard's epoch; 0 if nothing was ever deleted in it.</summary>
    public long Epoch(EtcdKey epoch) =>
        _epochs.TryGetValue(epoch, out long revision) ? revision : at.Reserved.Find(epoch)?.ModRevision ?? 0;

    /// <summary>A transaction was applied.</summary>
    public void Apply(TxnPlan plan, long revision)
    {
        foreach (PatchScope group in plan.Groups)
        {
            foreach ((EtcdKey key, KeyState? wanted) in group.Writes)
            {
                KeyState? before = Find(key);
                if (wanted is null)
                {
                    _epochs[reserved.Epoch(key)] = revision;
                    _written[key] = null;
                }
                else
                {
                    _written[key] = new KeyState(
                        key, wanted.Value, before?.CreateRevision ?? revision, revision, (before?.Version ?? 0) + 1,
                        wanted.LeaseId);
                }
            }
        }
    }
}
