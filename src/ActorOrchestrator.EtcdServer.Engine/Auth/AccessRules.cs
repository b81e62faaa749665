using ActorOrchestrator.EtcdServer.Leases;
using Google.Protobuf;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;
using Type = ActorOrchestrator.Etcd.Protocol.Permission.Types.Type;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>What each request needs of its caller while auth is on (A3, A4, A5, A6, T6).</summary>
/// <param name="view">Users and roles now.</param>
/// <param name="leases">The keys of leases.</param>
/// <param name="caller">Who asks.</param>
internal readonly struct AccessRules(AuthView view, LeaseTable leases, AuthCaller caller)
{
    private static ReadOnlySpan<byte> FirstKey => [0];

    /// <summary>A4: four requests are refused in the words of etcd's store, which have no status.</summary>
    public static EtcdError InWordsFor(IMessage request, EtcdError error) =>
        request is DefragmentRequest or SnapshotRequest or HashRequest or HashKVRequest
            ? error with
            {
                Status = GrpcStatusCode.Unknown,
                Text = $"auth: {error.Text[(error.Text.IndexOf(' ', StringComparison.Ordinal) + 1)..]}",
            }
            : error;

    /// <summary>Checks a request of any service. What is not named here needs root.</summary>
    /// <exception cref="RefusedException">The caller may not.</exception>
    public void Check(IMessage request)
    {
        switch (request)
        {
            case RangeRequest or PutRequest or DeleteRangeRequest or TxnRequest:
                CheckData(request);
                break;
            case WatchRequest watch:
                CheckWatch(watch.CreateRequest);
                break;
            case WatchCreateRequest watch:
                CheckWatch(watch);
                break;
            case LeaseGrantRequest or LeaseKeepAliveRequest or LeaseRevokeRequest or LeaseTimeToLiveRequest
                or LeaseTimeToLiveResponse or LeaseLeasesRequest or MemberListRequest or StatusRequest
                or AlarmRequest { Action: AlarmAction.Get }:
                NeedUser();
                CheckLeases(request);
                break;
            case AuthUserGetRequest get when string.Equals(get.Name, caller.Name, StringComparison.Ordinal):
            case AuthRoleGetRequest role when view.HasRole(caller.Name, role.Role):
            case AuthenticateRequest or InternalAuthenticateRequest or AuthStatusRequest or HealthCheckRequest:
            // They do what they do by requests that are checked themselves.
            case CampaignRequest or ProclaimRequest or LeaderRequest or ResignRequest or LockRequest or UnlockRequest:
                break;
            default:
                NeedRoot(request);
                break;
        }
    }

    private void CheckData(IMessage request)
    {
        switch (request)
        {
            case RangeRequest range:
                Need(Type.Read, range.Key, range.RangeEnd);
                break;
            case PutRequest put:
                Need(Type.Write, put.Key, ByteString.Empty);
                // Who may not delete all keys of a lease must not put more keys into its fate.
                NeedLease(put.Lease);
                NeedPrevious(put.PrevKv, put.Key, ByteString.Empty);
                break;
            case DeleteRangeRequest delete:
                Need(Type.Write, delete.Key, delete.RangeEnd);
                NeedPrevious(delete.PrevKv, delete.Key, delete.RangeEnd);
                break;
            case TxnRequest txn:
                CheckTxn(txn);
                break;
        }
    }

    // T6: both branches, whichever will be taken.
    private void CheckTxn(TxnRequest txn)
    {
        foreach (Compare compare in txn.Compare)
        {
            Need(Type.Read, compare.Key, compare.RangeEnd);
        }

        foreach (RequestOp operation in txn.Success)
        {
            CheckOperation(operation);
        }

        foreach (RequestOp operation in txn.Failure)
        {
            CheckOperation(operation);
        }
    }

    private void CheckOperation(RequestOp operation)
    {
        IMessage? request = operation.RequestCase switch
        {
            RequestOp.RequestOneofCase.RequestRange => operation.RequestRange,
            RequestOp.RequestOneofCase.RequestPut => operation.RequestPut,
            RequestOp.RequestOneofCase.RequestDeleteRange => operation.RequestDeleteRange,
            RequestOp.RequestOneofCase.RequestTxn => operation.RequestTxn,
            _ => null,
        };
        if (request is not null)
        {
            CheckData(request);
        }
    }

    private void CheckWatch(WatchCreateRequest? watch)
    {
        if (watch is not null)
        {
            Need(Type.Read, watch.Key.IsEmpty ? FirstKey : watch.Key.Span, watch.RangeEnd.Span);
        }
    }

    // A6
    private void CheckLeases(IMessage request)
    {
        switch (request)
        {
            case LeaseRevokeRequest revoke:
                NeedLease(revoke.ID);
                break;
            case LeaseKeepAliveRequest keepAlive:
                NeedLease(keepAlive.ID);
                break;
            case LeaseTimeToLiveRequest { Keys: true } timeToLive:
                Need(Type.Read, leases.KeysOf(timeToLive.ID));
                break;
            case LeaseTimeToLiveResponse answer:
                foreach (ByteString key in answer.Keys)
                {
                    Need(Type.Read, key, ByteString.Empty);
                }

                break;
            case LeaseLeasesRequest:
                Need(Type.Read, leases.AllKeys());
                break;
        }
    }

    // Writing all keys of a lease. Entries are applied by this rule, so all versions must refuse the same: a lease
    // without keys needs nothing, not even that users and roles are as they were.
    private void NeedLease(long id)
    {
        if (id == 0)
        {
            return;
        }

        if (caller.Revision < view.Revision)
        {
            Refusal.If(!leases.AllKeysPass(id, static _ => false), EtcdErrorTexts.AuthRevisionOld);
        }
        else
        {
            Refusal.If(
                !leases.AllKeysPass(id, view.PermissionsOf(caller.Name).MayWrite), EtcdErrorTexts.PermissionDenied);
        }
    }

    private void NeedPrevious(bool isAsked, ByteString key, ByteString end)
    {
        if (isAsked)
        {
            Need(Type.Read, key, end);
        }
    }

    private void Need(Type type, byte[][] keys)
    {
        foreach (byte[] key in keys)
        {
            Need(type, key, []);
        }
    }

    private void Need(Type type, ByteString key, ByteString end) => Need(type, key.Span, end.Span);

    private void Need(Type type, ReadOnlySpan<byte> key, ReadOnlySpan<byte> end)
    {
        NeedUser();
        Refusal.If(caller.Revision < view.Revision, EtcdErrorTexts.AuthRevisionOld);
        Refusal.If(!view.PermissionsOf(caller.Name).Permit(type, key, end), EtcdErrorTexts.PermissionDenied);
    }

    private void NeedUser() => Refusal.If(caller.Name.Length == 0, EtcdErrorTexts.UserNameEmpty);

    private void NeedRoot(IMessage request)
    {
        Refusal.If(caller.Name.Length == 0, InWordsFor(request, EtcdErrorTexts.UserNameEmpty));
        Refusal.If(
            !view.HasRole(caller.Name, AuthView.Root), InWordsFor(request, EtcdErrorTexts.PermissionDenied));
    }
}
