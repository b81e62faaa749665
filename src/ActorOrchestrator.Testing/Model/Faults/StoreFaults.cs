using ActorOrchestrator.Testing.Model.Members;
using ActorOrchestrator.Testing.Model.Serving;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Model.Faults;

/// <summary>What other clients and operators do to the store.</summary>
internal sealed class StoreFaults(ModelKernel kernel)
{
    private const string Another = "another client";

    public void Compact(long revision) => kernel.Outside.Write(
        () =>
        {
            long wanted = revision > 0 ? revision : kernel.Store.Revision;
            return wanted > kernel.Store.CompactRevision && wanted <= kernel.Store.Revision
                ? new CompactionRequest { Revision = wanted }
                : null;
        },
        Another);

    /// <summary>A reader that goes on at this revision finds it compacted.</summary>
    public void CompactBehind(long revision)
    {
        if (kernel.Store.Revision <= revision)
        {
            Write(new ForeignWrites(new ForeignWrite("model-etcd/compaction", "")));
        }

        Compact(0);
    }

    public void EndLease(long id, string who) =>
        kernel.Outside.Write(() => kernel.Store.HasLease(id) ? new LeaseRevokeRequest { ID = id } : null, who);

    public void EndLeases(string? keyPrefix, string who)
    {
        foreach (long id in kernel.Store.Leases)
        {
            if (keyPrefix is null || kernel.Store.KeysOf(id).Any(key => RequestKeys.StartsWith(key, keyPrefix)))
            {
                EndLease(id, who);
            }
        }
    }

    public void Write(ForeignWrites writes)
    {
        RequestOp[] operations = [.. writes.Select(Operation)];
        IMessage request = operations switch
        {
            [{ RequestPut: { } put }] => put,
            [{ RequestDeleteRange: { } delete }] => delete,
            _ => new TxnRequest { Success = { operations } },
        };
        kernel.Write(request, Another);
    }

    public void RaiseAlarm(Face face, AlarmType type) => kernel.Write(
        new AlarmRequest { Action = AlarmRequest.Types.AlarmAction.Activate, MemberID = face.Id, Alarm = type },
        "an alarm");

    private static RequestOp Operation(ForeignWrite write)
    {
        var key = ByteString.CopyFromUtf8(write.Key);
        return write.Value is { } value
            ? new RequestOp { RequestPut = new PutRequest { Key = key, Value = ByteString.CopyFromUtf8(value) } }
            : new RequestOp { RequestDeleteRange = new DeleteRangeRequest { Key = key } };
    }
}
