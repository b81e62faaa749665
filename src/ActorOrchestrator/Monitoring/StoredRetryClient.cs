using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Monitoring;

/// <summary>A member without an HTTP API cannot be asked for its status. So while it has a trouble on the
/// <see cref="RetryBoard"/>, it keeps the reason in a key, where <c>ao</c> and the dashboard find it.</summary>
internal sealed class StoredRetryClient(OrchestratorSetting setting)
{
    private static readonly CallOptions Call = new() { Deadline = TimeSpan.FromSeconds(2) };

    private readonly ByteString _key =
        ByteString.CopyFromUtf8(setting.Reserved.Retrying + IdText.Escape(setting.MemberId));

    private bool _mayBeStored;

    /// <exception cref="EtcdException">The key could not be changed.</exception>
    public async Task UpdateAsync(CancellationToken stop)
    {
        if (setting.Retries.Troubles.FirstOrDefault() is { } trouble)
        {
            await StoreAsync(trouble.Reason, stop).ConfigureAwait(false);
        }
        else if (_mayBeStored)
        {
            await setting.Etcd.Kv.DeleteRangeAsync(new() { Key = _key }, Call, stop).ConfigureAwait(false);
            _mayBeStored = false;
        }
    }

    private async Task StoreAsync(string reason, CancellationToken stop)
    {
        var memberKey = new RangeRequest { Key = setting.MemberKey.Bytes };
        RangeResponse read = await setting.Etcd.Kv.RangeAsync(memberKey, Call, stop).ConfigureAwait(false);
        if (read.Kvs is [var member])
        {
            _mayBeStored = true;
            var put = new PutRequest { Key = _key, Value = ByteString.CopyFromUtf8(reason), Lease = member.Lease };
            await setting.Etcd.Kv.PutAsync(put, Call, stop).ConfigureAwait(false);
        }
    }
}
