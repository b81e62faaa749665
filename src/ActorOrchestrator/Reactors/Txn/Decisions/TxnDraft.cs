using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Patches;
using Google.Protobuf;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Packs groups into one transaction, and knows at each moment how large the real request is. Pure.
/// </summary>
internal sealed class TxnDraft
{
    private readonly TxnForm _form;
    private readonly Ledger _ledger;
    private readonly string _txnId;
    private readonly long _markerRevision;
    private readonly List<PatchScope> _groups = [];
    private readonly List<Compare> _compares = [];
    private readonly List<RequestOp> _reads = [];
    private readonly List<KeyGuard> _guards = [];
    private readonly HashSet<EtcdKey> _guarded = [];
    private readonly Dictionary<EtcdKey, RequestOp?> _writes = [];
    private readonly HashSet<EtcdKey> _holds = [];
    private readonly Part _part = new();
    private long _bytes;
    private int _writeCount;

    public TxnDraft(TxnForm form, Ledger ledger, string txnId, long markerRevision, bool isMarkerLeased = false)
    {
        _form = form;
        _ledger = ledger;
        _txnId = txnId;
        _markerRevision = markerRevision;
        if (form.Fence is { } fence)
        {
            _compares.Add(new FencingToken(fence.Key.Bytes, fence.CreateRevision, fence.LeaseId).Guard());
            _reads.Add(TxnParts.Read(fence.Key));
        }

        _compares.Add(TxnParts.IsAt(form.Marker, markerRevision));
        _reads.Add(TxnParts.Read(form.Marker, withValue: true));
        _writes[form.Marker] = TxnParts.Put(form.Marker, ByteString.CopyFromUtf8(txnId), form.Lease, isMarkerLeased);
        _writeCount = 1;
        _bytes = _compares.Sum(TxnParts.SizeOf) + _reads.Sum(TxnParts.SizeOf) + TxnParts.SizeOf(_writes[form.Marker]!);
    }

    /// <summary>Takes a whole group in (L7), if the transaction then still is within the limits.</summary>
    /// <returns>Null if it was taken; else the code of the limit, and nothing has changed.</returns>
    public string? TryAdd(PatchScope group, Guarding guarding)
    {
        Part more = _part.Cleared();
        AddGuards(group, guarding, more);
        AddWrites(group, more);

        long bytes = _bytes + more.Compares.Sum(TxnParts.SizeOf) + more.Reads.Sum(TxnParts.SizeOf);
        int writes = _writeCount;
        foreach ((EtcdKey key, RequestOp? write) in more.Writes)
        {
            RequestOp? before = _writes.GetValueOrDefault(key);
            bytes += (write is null ? 0 : TxnParts.SizeOf(write)) - (before is null ? 0 : TxnParts.SizeOf(before));
            writes += (write is null ? 0 : 1) - (before is null ? 0 : 1);
        }

        if (Math.Max(writes, Math.Max(_compares.Count + more.Compares.Count, _reads.Count + more.Reads.Count))
            > _form.MaxOps)
        {
            return "AO-TXN-3004";
        }

        if (bytes > _form.MaxBytes)
        {
            return "AO-TXN-3005";
        }

        Take(group, more, bytes, writes);
        return null;
    }

    public TxnPlan Build()
    {
        var request = new TxnRequest();
        request.Compare.AddRange(_compares);
        request.Success.AddRange(_writes.Values.OfType<RequestOp>());
        request.Failure.AddRange(_reads);
        return new TxnPlan(request, _txnId, _markerRevision, [.. _groups], [.. _guards], _form.Fence is not null)
        {
            Holds = [.. _holds],
        };
    }

    private void Take(PatchScope group, Part more, long bytes, int writes)
    {
        _compares.AddRange(more.Compares);
        _reads.AddRange(more.Reads);
        _guards.AddRange(more.Guards);
        foreach (KeyGuard guard in more.Guards)
        {
            _guarded.Add(guard.Key);
        }

        foreach ((EtcdKey key, RequestOp? write) in more.Writes)
        {
            _writes[key] = write;
        }

        _holds.UnionWith(more.Holds);
        _groups.Add(group);
        _bytes = bytes;
        _writeCount = writes;
    }

    private void AddGuards(PatchScope group, Guarding guarding, Part more)
    {
        foreach ((EtcdKey key, string template) in group.Guarded)
        {
            KeyState? before = _ledger.Find(key);
            more.Guard(_guarded, new KeyGuard(key, before?.ModRevision ?? _ledger.HoldOf(key), template));
            if (before is null && guarding.Absence is AbsenceGuard.Hold)
            {
                more.Holds.Add(key);
            }
            else if (before is null)
            {
                // An absent key looks the same after somebody has created and deleted it; its epoch does not.
                EtcdKey epoch = _form.Reserved.Epoch(key);
                more.Guard(_guarded, new KeyGuard(epoch, _ledger.Epoch(epoch), template));
            }
        }

        if (group.Isolation is Isolation.SerializablePrefix)
        {
            foreach (KeyRange range in TxnParts.Around(guarding.Prefix, _form.Reserved))
            {
                more.GuardRange(range, _ledger.BaseRevision);
            }
        }
    }

    private void AddWrites(PatchScope group, Part more)
    {
        foreach ((EtcdKey key, KeyState? wanted) in group.Writes)
        {
            if (wanted is not null)
            {
                bool hasLease = wanted.LeaseId == _form.Lease && _ledger.Find(key)?.LeaseId == wanted.LeaseId
                    && group.Guarded.ContainsKey(key);
                more.Writes[key] = TxnParts.Put(key, wanted.Value, wanted.LeaseId, hasLease);
                continue;
            }

            // The net effect; what an earlier group of this transaction creates is never written.
            more.Writes[key] = _ledger.Find(key) is null ? null : TxnParts.Delete(key);
            EtcdKey epoch = _form.Reserved.Epoch(key);
            more.Writes[epoch] = TxnParts.Put(epoch, ByteString.CopyFromUtf8(_txnId), lease: 0);
        }

        // What was held and is not written becomes absent again.
        foreach (EtcdKey key in more.Holds.Where(key => more.Writes.GetValueOrDefault(key) is null))
        {
            more.Writes[key] = TxnParts.Delete(key);
        }
    }

    /// <summary>What one group adds.</summary>
    private sealed class Part
    {
        public List<Compare> Compares { get; } = [];

        public List<RequestOp> Reads { get; } = [];

        public List<KeyGuard> Guards { get; } = [];

        public Dictionary<EtcdKey, RequestOp?> Writes { get; } = [];

        public HashSet<EtcdKey> Holds { get; } = [];

        public Part Cleared()
        {
            Compares.Clear();
            Reads.Clear();
            Guards.Clear();
            Writes.Clear();
            Holds.Clear();
            return this;
        }

        public void Guard(HashSet<EtcdKey> known, KeyGuard guard)
        {
            if (!known.Contains(guard.Key) && !Guards.Exists(other => other.Key == guard.Key))
            {
                Add(TxnParts.IsAt(guard.Key, guard.ModRevision), TxnParts.Read(guard.Key), guard);
            }
        }

        public void GuardRange(KeyRange range, long revision) => Add(
            Etcd.Guard.ModRevision(range).LessThan(revision + 1), TxnParts.Newest(range),
            new KeyGuard(new EtcdKey(range.Key), revision, "(range)", IsRange: true));

        private void Add(Compare compare, RequestOp read, KeyGuard guard)
        {
            Compares.Add(compare);
            Reads.Add(read);
            Guards.Add(guard);
        }
    }
}
