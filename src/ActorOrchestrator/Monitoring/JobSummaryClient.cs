using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Monitoring;

/// <summary>The key of the <see cref="StoredSummary"/>. Calls do not overlap.</summary>
/// <remarks>The key has no lease: for a put under the session's lease, etcd checks the login's permission for every
/// claim. The value names its leadership term instead.</remarks>
internal sealed class JobSummaryClient(IEtcdClient etcd, EtcdKey key)
{
    private static readonly CallOptions Call =
        new() { Deadline = TimeSpan.FromSeconds(5), Repeat = RepeatRule.Idempotent };

    private KeyState? _stored;
    private StoredSummary? _decoded;
    private long _revision;

    /// <summary>Leaves out a summary whose leadership term has ended.</summary>
    public async Task<StoredSummary> ReadAsync(long revision, CancellationToken stop)
    {
        await RefreshAsync(revision, stop).ConfigureAwait(false);
        _decoded ??= _stored is null ? StoredSummary.None : StoredSummary.Decode(_stored.Value);
        if (_decoded.Term is not { } term)
        {
            return _decoded;
        }

        var check = new TxnRequest { Compare = { Leads(EtcdKey.Of(term.LeaderKey), term.CreateRevision) } };
        TxnResponse answer = await etcd.Kv.TxnAsync(check, Call, stop).ConfigureAwait(false);
        return answer.Succeeded ? _decoded : _decoded with { Term = null };
    }

    /// <summary>Writes the value, or deletes the key for null. It compares with what is stored, not with the last
    /// write: the key may be the last leader's, or restored.</summary>
    public async Task UpdateAsync(ByteString? value, FenceToken term, long revision, CancellationToken stop)
    {
        await RefreshAsync(revision, stop).ConfigureAwait(false);
        if (value == _stored?.Value)
        {
            return;
        }

        var write = new TxnRequest
        {
            Compare = { Leads(term.Key, term.CreateRevision) },
            Success = { value is null ? TxnParts.Delete(key) : TxnParts.Put(key, value, lease: 0) },
        };
        await etcd.Kv.TxnAsync(write, Call, stop).ConfigureAwait(false);
    }

    private static Compare Leads(EtcdKey leader, long createRevision) =>
        Guard.CreateRevision(KeyRange.Single(leader.Bytes)).EqualTo(createRevision);

    // etcd sends the value only if it has changed.
    private async Task RefreshAsync(long revision, CancellationToken stop)
    {
        if (revision == _revision)
        {
            return;
        }

        var read = new TxnRequest
        {
            Compare = { TxnParts.IsAt(key, _stored?.ModRevision ?? 0) },
            Failure = { TxnParts.Read(key, withValue: true) },
        };
        TxnResponse answer = await etcd.Kv.TxnAsync(read, Call, stop).ConfigureAwait(false);
        if (!answer.Succeeded)
        {
            _stored = TxnParts.StateOf(answer.Responses[0]);
            _decoded = null;
        }

        _revision = revision;
    }
}
