using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Tests.Grpc;
using ActorOrchestrator.Testing.Model;
using Google.Protobuf;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.EtcdServer.Tests.Auth;

/// <summary>
/// Goal: no method serves a stranger, or a user without rights, unless this table says so.
/// Method: every method at the services of a follower. Root has a key and leads an election, both on lease 7.
/// </summary>
public sealed class EveryMethodTests
{
    private const string Served = "served", NoName = "user name is empty", Denied = "permission denied";

    private static readonly ByteString Key = ByteString.CopyFromUtf8("/a");
    private static readonly RangeRequest Read = new() { Key = Key };
    private static readonly LeaderKey Leader = new() { Name = Key, Key = ByteString.CopyFromUtf8("/a/7"), Lease = 7 };

    private readonly ModelEtcd _etcd = new(new ModelEtcdOptions { Members = 3 });

    private enum Needs
    {
        Nothing,
        Login,
        Rights,
    }

    [Fact]
    public void Every_method_refuses_who_has_no_token_or_no_rights()
    {
        Ask(EtcdMethods.LeaseGrant, new LeaseGrantRequest { ID = 7, TTL = 600 });
        Ask(EtcdMethods.Put, new PutRequest { Key = Key, Lease = 7 });
        Ask(EtcdMethods.Campaign, new CampaignRequest { Name = Key, Lease = 7 });
        Ask(EtcdMethods.UserAdd, new AuthUserAddRequest { Name = "root", Password = "r" });
        Ask(EtcdMethods.UserGrantRole, new AuthUserGrantRoleRequest { User = "root", Role = "root" });
        Ask(EtcdMethods.UserAdd, new AuthUserAddRequest { Name = "ann", Password = "a" });
        Ask(EtcdMethods.AuthEnable, new AuthEnableRequest());
        var login = new AuthenticateRequest { Name = "ann", Password = "a" };
        string ann = ((AuthenticateResponse)Ask(EtcdMethods.Authenticate, login).Received[0]).Token;

        Assert.All(EtcdMethods.All, method =>
        {
            (Needs needs, IMessage? request) =
                method.Service is "grpc.health.v1.Health" ? (Needs.Nothing, null) : RuleOf(method.Name, login);
            request ??= method.RequestReader.ParseFrom(ByteString.Empty);

            Assert.Equal(
                (method.Path, needs is Needs.Nothing ? Served : NoName, needs is Needs.Rights ? Denied : Served),
                (method.Path, Outcome(Ask(method, request)), Outcome(Ask(method, request, ann))));
        });
    }

    private static (Needs Needs, IMessage? Request) RuleOf(string method, AuthenticateRequest login) => method switch
    {
        "Authenticate" => (Needs.Nothing, login),
        "AuthStatus" => (Needs.Nothing, null),
        "Status" or "MemberList" or "LeaseGrant" => (Needs.Login, null),
        "Range" or "RangeStream" => (Needs.Rights, Read),
        "Put" => (Needs.Rights, new PutRequest { Key = Key }),
        "DeleteRange" => (Needs.Rights, new DeleteRangeRequest { Key = Key }),
        "Txn" => (Needs.Rights, new TxnRequest { Failure = { Op.Get(Read) } }),
        "Watch" => (Needs.Rights, new WatchRequest { CreateRequest = new() { Key = Key } }),
        "LeaseRevoke" => (Needs.Rights, new LeaseRevokeRequest { ID = 7 }),
        "LeaseKeepAlive" => (Needs.Rights, new LeaseKeepAliveRequest { ID = 7 }),
        "LeaseTimeToLive" => (Needs.Rights, new LeaseTimeToLiveRequest { ID = 7, Keys = true }),
        "Alarm" => (Needs.Rights, new AlarmRequest { Action = AlarmAction.Deactivate }),
        "UserGet" => (Needs.Rights, new AuthUserGetRequest { Name = "root" }),
        "Campaign" => (Needs.Rights, new CampaignRequest { Name = Key, Lease = 7 }),
        "Proclaim" => (Needs.Rights, new ProclaimRequest { Leader = Leader }),
        "Resign" => (Needs.Rights, new ResignRequest { Leader = Leader }),
        "Leader" or "Observe" => (Needs.Rights, new LeaderRequest { Name = Key }),
        "Lock" => (Needs.Rights, new LockRequest { Name = Key, Lease = 7 }),
        "Unlock" => (Needs.Rights, new UnlockRequest { Key = Leader.Key }),
        "Compact" or "LeaseLeases" or "MemberAdd" or "MemberRemove" or "MemberUpdate" or "MemberPromote"
            or "Defragment" or "Hash" or "HashKV" or "Snapshot" or "MoveLeader" or "Downgrade" or "AuthEnable"
            or "AuthDisable" or "UserAdd" or "UserList" or "UserDelete" or "UserChangePassword"
            or "UserGrantRole" or "UserRevokeRole" or "RoleAdd" or "RoleGet" or "RoleList" or "RoleDelete"
            or "RoleGrantPermission" or "RoleRevokePermission" => (Needs.Rights, null),
        _ => throw new InvalidOperationException($"Say here who may call {method}."),
    };

    private static string Outcome(RawCall call) => call.Received switch
    {
        [WatchResponse { Canceled: true } watch, ..] => watch.CancelReason.Split(": ")[^1],
        [_, ..] => Served,
        _ => call.Ended.IsCompleted ? call.Ended.GetAwaiter().GetResult().Text.Split(": ")[^1] : "no answer",
    };

    private RawCall Ask(EtcdMethod method, IMessage request, string? token = null)
    {
        var call = new RawCall(_etcd, _etcd.Endpoints[1], method, request, token);
        _etcd.Time.Advance(TimeSpan.FromMilliseconds(100));
        return call;
    }
}
