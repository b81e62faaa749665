using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Hosting;

/// <summary>Decides whether a store was restored from a data folder, from the keys of one orchestrator. Pure.</summary>
/// <remarks>
/// <para>The names of keys prove nothing: a replica that starts on an empty store writes the same partitions, jobs and
/// checkpoints. But a restore keeps revisions. So a store that continues the folder had exactly the folder's keys at
/// the folder's last revision, whatever has happened since.</para>
/// <para>If that revision is compacted, the current keys that were created up to it remain as evidence. Each must be in
/// the folder with the same create revision, and with the same value unless it was written later.</para>
/// </remarks>
/// <param name="folder">The keys that the folder has below the orchestrator's prefixes.</param>
/// <param name="revision">The folder's last revision.</param>
internal sealed class StoreLineage(IReadOnlyDictionary<ByteString, KeyValue> folder, long revision)
{
    private int _inherited;
    private bool _isContradicted;

    /// <summary>The answer if the keys were read at the folder's last revision.</summary>
    public bool HasAllKeys => !_isContradicted && _inherited == folder.Count;

    /// <summary>The answer if they were read at a later one, when some may have been deleted.</summary>
    public bool HasInheritedKeys => !_isContradicted && _inherited > 0;

    /// <param name="stored">A key of the store; each is added once.</param>
    public void Add(KeyValue stored)
    {
        if (stored.CreateRevision > revision)
        {
            return;
        }

        if (folder.TryGetValue(stored.Key, out KeyValue? former) && Continues(stored, former))
        {
            _inherited++;
        }
        else
        {
            _isContradicted = true;
        }
    }

    private bool Continues(KeyValue stored, KeyValue former)
    {
        bool isUnchanged = stored.ModRevision == former.ModRevision && stored.Value.Equals(former.Value);
        return stored.CreateRevision == former.CreateRevision && (isUnchanged || stored.ModRevision > revision);
    }
}
