using System.IO.Hashing;
using System.Text;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using Google.Protobuf;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Reads and writes the status of a feed while its epoch is this processor's. One call at a time.</summary>
internal sealed class StatusStore(CaptureScope scope, FeedOrder order)
{
    private readonly string _key = $"{scope.Keys.Statuses.At(order.Name).Key}";
    private readonly string _assignment = $"{scope.Keys.Assignments.At(order.Name).Key}";
    private KeyValue? _stored;

    /// <summary>The same on every capture, so that the database cuts off a former one; different for each store and
    /// feed. Its highest bit keeps it away from the ids that people choose.</summary>
    public uint ServerId { get; private set; }

    /// <summary>Whether the feed has gone to another capture, or was removed.</summary>
    public bool IsFenced { get; private set; }

    /// <returns>Null if there is none.</returns>
    public async Task<Stored<StatusRecord>?> ReadAsync(CancellationToken stop)
    {
        RangeResponse found =
            await scope.Etcd.Kv.GetAsync(KeyRange.Single(_key), cancellationToken: stop).ConfigureAwait(false);
        _stored = found.Kvs.FirstOrDefault();
        ServerId = 0x8000_0000 | XxHash32.HashToUInt32(
            Encoding.UTF8.GetBytes(string.Join('\0', found.Header.ClusterId, _key, order.Feed.Value?.Id)));
        return _stored is null ? null : StoredJson.Read<StatusRecord>(_stored.Value.Span);
    }

    /// <summary>Writes it unless it is there already. Each write replaces only the one before it, so one that was
    /// delayed cannot undo a later one.</summary>
    public async Task WriteAsync(StatusRecord status, CancellationToken stop)
    {
        ByteString value = StoredJson.Write(status);
        while (!IsFenced && !value.Equals(_stored?.Value))
        {
            TxnResponse answer = await Txn.When(
                    Guard.ModRevision(_assignment).EqualTo(order.Epoch),
                    Guard.ModRevision(_key).EqualTo(_stored?.ModRevision ?? 0))
                .Then(Op.Put(ByteString.CopyFromUtf8(_key), value))
                .Else(Op.Get(_assignment), Op.Get(_key))
                .CommitAsync(scope.Etcd.Kv, new CallOptions { Repeat = RepeatRule.Idempotent }, stop)
                .ConfigureAwait(false);
            IsFenced = !answer.Succeeded
                && answer.Responses[0].ResponseRange.Kvs.FirstOrDefault()?.ModRevision != order.Epoch;
            _stored = answer.Succeeded
                ? new KeyValue { Value = value, ModRevision = answer.Header.Revision }
                : answer.Responses[1].ResponseRange.Kvs.FirstOrDefault();
        }
    }
}
