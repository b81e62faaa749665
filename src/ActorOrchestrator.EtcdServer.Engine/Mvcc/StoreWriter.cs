using System.Runtime.InteropServices;
using ActorOrchestrator.EtcdServer.Leases;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>The single changes, several of which may share a revision: keys, log and leases move together.</summary>
/// <param name="leases">Told which keys they have.</param>
/// <param name="revision">The current one.</param>
internal sealed class StoreWriter(ILeaseBook leases, long revision)
{
    private readonly List<Record> _changed = [];
    private readonly List<Record> _found = [];
    private long _next = revision + 1;

    /// <summary>The newest record of every key.</summary>
    public KeyTreeWriter Keys { get; } = new();

    /// <summary>All changes since the last compaction.</summary>
    public RevisionLog Log { get; } = new();

    /// <summary>The memory that all records take.</summary>
    public long SizeBytes { get; private set; }

    /// <summary>The part of it that the current values take. No compaction frees that.</summary>
    public long LiveBytes { get; private set; }

    /// <summary>The changes since <see cref="Begin"/>.</summary>
    public ReadOnlySpan<Record> Changed => CollectionsMarshal.AsSpan(_changed);

    /// <summary>The current revision: a new one as soon as something is changed (M3).</summary>
    public long Revision => _changed.Count > 0 ? _next : _next - 1;

    /// <summary>What is changed from now on gets a revision of its own.</summary>
    public void Begin()
    {
        _next = Revision + 1;
        _changed.Clear();
    }

    /// <summary>Stores a pair; the caller has checked that it can be done.</summary>
    public PutResponse Put(PutRequest request)
    {
        Record? newest = Keys.Tree.Find(request.Key.Span);
        Record? old = newest is { IsTombstone: false } ? newest : null;
        long lease = request.IgnoreLease && old is not null ? old.Lease : request.Lease;
        var record = Record.Put(
            request.Key.Span,
            request.IgnoreValue && old is not null ? old.Value.Span : request.Value.Span,
            _next,
            _changed.Count,
            old?.Created ?? _next,
            (old?.Version ?? 0) + 1,
            lease);
        Add(record, newest);
        Move(record, old?.Lease ?? 0, lease);
        return new PutResponse { PrevKv = request.PrevKv ? old?.ToMessage() : null };
    }

    /// <summary>Deletes a range, in the order of keys.</summary>
    public DeleteRangeResponse Delete(DeleteRangeRequest request)
    {
        // First all are found, because the tree changes under them.
        _found.Clear();
        foreach (Record newest in Keys.Tree.In(KeyRange.Of(request.Key, request.RangeEnd)))
        {
            if (!newest.IsTombstone)
            {
                _found.Add(newest);
            }
        }

        var response = new DeleteRangeResponse { Deleted = _found.Count };
        foreach (Record old in _found)
        {
            Delete(old);
            if (request.PrevKv)
            {
                response.PrevKvs.Add(old.ToMessage());
            }
        }

        _found.Clear();
        return response;
    }

    /// <summary>Deletes a key.</summary>
    /// <param name="old">The newest record of it, no deletion.</param>
    public void Delete(Record old)
    {
        Add(Record.Tombstone(old.KeySpan, _next, _changed.Count), old);
        Move(old, old.Lease, 0);
    }

    /// <summary>Takes over a change of another store, with its revision.</summary>
    public void Load(Record record, bool isLogged)
    {
        record.Previous = Keys.Tree.Find(record.KeySpan);
        Keys.Set(record);
        Count(record);
        if (isLogged)
        {
            Log.Append(record);
        }
    }

    /// <summary>A record has gone.</summary>
    public void Free(Record record) => SizeBytes -= record.SizeBytes;

    private void Add(Record record, Record? newest)
    {
        record.Previous = newest;
        Keys.Set(record);
        Log.Append(record);
        Count(record);
        _changed.Add(record);
    }

    private void Count(Record added)
    {
        SizeBytes += added.SizeBytes;
        LiveBytes += added.IsTombstone ? 0 : added.SizeBytes;
        LiveBytes -= added.Previous is { IsTombstone: false } replaced ? replaced.SizeBytes : 0;
    }

    private void Move(Record record, long from, long to)
    {
        if (from == to)
        {
            return;
        }

        if (from != 0)
        {
            leases.Detach(from, record.Key);
        }

        if (to != 0)
        {
            // A copy: the lease keeps it, and must not keep the value too.
            leases.Attach(to, record.Key.ToArray());
        }
    }
}
