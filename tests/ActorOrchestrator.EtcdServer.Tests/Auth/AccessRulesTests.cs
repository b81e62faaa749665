using ActorOrchestrator.EtcdServer.Auth;
using Google.Protobuf;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;
using static ActorOrchestrator.EtcdServer.Tests.Auth.AuthWorld;
using Type = ActorOrchestrator.Etcd.Protocol.Permission.Types.Type;

namespace ActorOrchestrator.EtcdServer.Tests.Auth;

/// <summary>
/// Goal: what every request needs of its caller (S27; A3 to A6, T6).
/// Method: one table, asked by nobody, by a stranger, by a user and by root. The user may read [r, s) and from x on,
/// write [w, x), and do both in [b, c) and to the key p. Lease 1 has the key b, lease 2 r, lease 3 has z, which he may
/// only read, lease 4 has none.
/// </summary>
public sealed class AccessRulesTests
{
    private readonly AuthWorld _world = Enabled().With(
        "u",
        (Type.Read, "r", "s"),
        (Type.Read, "x", NoEnd),
        (Type.Write, "w", "x"),
        (Type.Readwrite, "b", "c"),
        (Type.Readwrite, "p", ""));

    public AccessRulesTests()
    {
        foreach ((long lease, string key) in new[] { (1L, "b"), (2, "r"), (3, "z"), (4, "") })
        {
            _world.Leases.Grant(new LeaseGrantRequest { ID = lease, TTL = 60 });
            if (key.Length > 0)
            {
                _world.Leases.Attach(lease, Key(key).Memory);
            }
        }
    }

    /// <summary>What the user may.</summary>
    public static TheoryData<IMessage> Allowed =>
    [
        Get("r"), Get("r", "s"), Get("b", "bz"), Get("p"), Get("p", "p\0"), Get("x", NoEnd), Get("zz"),
        Put("b"), Put("w"), Put("p"), Put("b", lease: 1), Put("b", lease: 4), Put("b", lease: 99), Previous(Put("p")),
        Delete("w", "x"), Delete("b"), Previous(Delete("b", "c")),
        If("r"), Then(Get("r"), Put("w"), Delete("b")), Then(Then(Put("b"))),
        Watch("r", "s"), Watch("x", NoEnd), new WatchRequest { CreateRequest = Watch("r") },
        new LeaseGrantRequest { TTL = 5 }, new LeaseTimeToLiveRequest { ID = 9 }, new StatusRequest(),
        new LeaseKeepAliveRequest { ID = 1 }, new LeaseKeepAliveRequest { ID = 4 },
        new LeaseTimeToLiveResponse { Keys = { Key("r") } },
        new LeaseTimeToLiveRequest { ID = 2, Keys = true }, new LeaseTimeToLiveRequest { ID = 3, Keys = true },
        new LeaseRevokeRequest { ID = 1 }, new LeaseRevokeRequest { ID = 4 }, new LeaseRevokeRequest { ID = 99 },
        new LeaseLeasesRequest(), new MemberListRequest(), new AlarmRequest { Action = AlarmAction.Get },
        new AuthUserGetRequest { Name = "u" }, new AuthRoleGetRequest { Role = "u" },
    ];

    /// <summary>What only root may.</summary>
    public static TheoryData<IMessage> Denied =>
    [
        Get("a"), Get("w"), Get("r", "s\0"), Get("r", NoEnd), Get("p", "q"), Get("b", "s"), Get("\0", NoEnd),
        Put("r"), Put("x"), Put("b", lease: 2), Put("b", lease: 3), Previous(Put("w")),
        Delete("r"), Delete("w", "y"), Delete("b", NoEnd), Previous(Delete("w")),
        If("w"), If("r", "t"), Then(Get("a")), Else(Get("a")), Then(Put("r")), Else(Put("r")), Else(Delete("r")),
        Then(Else(Put("r"))), Else(Then(If("a"))), Else(Previous(Put("w"))), Then(Put("b", lease: 3)),
        Watch("r", NoEnd), Watch("", NoEnd), new WatchRequest { CreateRequest = Watch("w") },
        new LeaseRevokeRequest { ID = 2 }, new LeaseRevokeRequest { ID = 3 },
        new LeaseKeepAliveRequest { ID = 3 }, new LeaseTimeToLiveResponse { Keys = { Key("r"), Key("w") } },
        new CompactionRequest(), new MemberAddRequest(), new MemberRemoveRequest(), new MemberUpdateRequest(),
        new MemberPromoteRequest(), new MoveLeaderRequest(), new DowngradeRequest(),
        new AlarmRequest { Action = AlarmAction.Activate }, new AlarmRequest { Action = AlarmAction.Deactivate },
        new AuthEnableRequest(), new AuthDisableRequest(), new AuthUserAddRequest(),
        new AuthUserGetRequest { Name = "root" }, new AuthUserListRequest(), new AuthUserDeleteRequest(),
        new AuthUserChangePasswordRequest(), new AuthUserGrantRoleRequest(), new AuthUserRevokeRoleRequest(),
        new AuthRoleAddRequest(), new AuthRoleGetRequest { Role = "x" }, new AuthRoleListRequest(),
        new AuthRoleDeleteRequest(), new AuthRoleGrantPermissionRequest(), new AuthRoleRevokePermissionRequest(),
        new LeaseCheckpointRequest(), new ClusterMemberAttrSetRequest(),
    ];

    /// <summary>What root may, and others are refused in other words.</summary>
    public static TheoryData<IMessage> DeniedByTheStore =>
        [new DefragmentRequest(), new SnapshotRequest(), new HashRequest(), new HashKVRequest()];

    /// <summary>What needs nothing here.</summary>
    public static TheoryData<IMessage> Free =>
    [
        new AuthenticateRequest(), new WatchRequest { CancelRequest = new() }, new HealthCheckRequest(), Then(),
        new CampaignRequest(), new ProclaimRequest(), new LeaderRequest(), new ResignRequest(), new LockRequest(),
        new UnlockRequest(), new AuthStatusRequest(),
    ];

    [Theory]
    [MemberData(nameof(Allowed))]
    public void S27_what_the_user_may(IMessage request) => Check(request, null);

    [Theory]
    [MemberData(nameof(Denied))]
    public void S27_what_only_root_may(IMessage request) => Check(request, EtcdErrorTexts.PermissionDenied);

    [Theory]
    [MemberData(nameof(DeniedByTheStore))]
    public void A4_four_requests_are_refused_in_the_words_of_the_store(IMessage request)
    {
        Assert.Equal((GrpcStatusCode.Unknown, "auth: user name is empty"), Words(_world.Asked(null, request)));
        Assert.Equal((GrpcStatusCode.Unknown, "auth: invalid auth token"), Words(_world.Asked("stranger", request)));
        Assert.Equal(Words(EtcdErrorTexts.PermissionDeniedByStore), Words(_world.Asked("u", request)));
        Assert.Null(_world.Asked("root", request));
    }

    [Theory]
    [MemberData(nameof(Free))]
    public void What_needs_nothing_is_asked_of_nobody(IMessage request) => Assert.Null(_world.Asked(null, request));

    [Theory]
    [InlineData("u")]
    [InlineData("root")]
    public void A5_a_change_since_the_request_came_makes_it_too_old(string user)
    {
        AuthCaller caller = _world.Enter(_world.Login(user), Get("r"));
        _world.Store.Check(caller, Get("r"));

        _world.Do(new AuthRoleAddRequest { Name = "new" });

        Assert.Equal(EtcdErrorTexts.AuthRevisionOld, Refusal(() => _world.Store.Check(caller, Get("r"))));
        Assert.Null(_world.Asked(user, Get("r")));
    }

    [Fact]
    public void A6_who_may_not_read_all_keys_of_all_leases_may_not_list_them()
    {
        _world.Leases.Attach(4, Key("a").Memory);

        Assert.Equal(EtcdErrorTexts.PermissionDenied, _world.Asked("u", new LeaseLeasesRequest()));
    }

    [Fact]
    public void Only_a_lease_with_keys_is_too_old_to_revoke_after_a_change()
    {
        AuthCaller caller = _world.Enter(_world.Login("u"), new LeaseRevokeRequest());

        _world.Do(new AuthRoleAddRequest { Name = "new" });

        Assert.Null(Refusal(() => _world.Store.Check(caller, new LeaseRevokeRequest { ID = 4 })));
        Assert.Equal(
            EtcdErrorTexts.AuthRevisionOld,
            Refusal(() => _world.Store.Check(caller, new LeaseRevokeRequest { ID = 1 })));
    }

    [Fact]
    public void A_rule_that_the_keys_of_a_lease_have_passed_is_asked_only_about_new_ones()
    {
        int asked = 0;
        Predicate<ReadOnlySpan<byte>> rule = key => ++asked > 0 && key[0] is (byte)'b';

        Assert.True(_world.Leases.AllKeysPass(1, rule));
        _world.Leases.Attach(1, Key("b2").Memory);
        Assert.True(_world.Leases.AllKeysPass(1, rule));
        Assert.Equal(2, asked);

        _world.Leases.Attach(1, Key("c").Memory);
        Assert.False(_world.Leases.AllKeysPass(1, rule));
        _world.Leases.Detach(1, Key("c").Memory);
        Assert.True(_world.Leases.AllKeysPass(1, rule));
    }

    private void Check(IMessage request, EtcdError? refusal)
    {
        Assert.Equal(EtcdErrorTexts.UserNameEmpty, _world.Asked(null, request));
        Assert.Equal(EtcdErrorTexts.InvalidAuthToken, _world.Asked("stranger", request));
        Assert.Equal(refusal, _world.Asked("u", request));
        Assert.Null(_world.Asked("root", request));
    }

    private static (GrpcStatusCode, string) Words(EtcdError? error) => (error!.Status, error.Text);

    private static RangeRequest Get(string key, string end = "") => new() { Key = Key(key), RangeEnd = Key(end) };

    private static PutRequest Put(string key, long lease = 0) => new() { Key = Key(key), Lease = lease };

    private static DeleteRangeRequest Delete(string key, string end = "") =>
        new() { Key = Key(key), RangeEnd = Key(end) };

    private static WatchCreateRequest Watch(string key, string end = "") =>
        new() { Key = Key(key), RangeEnd = Key(end) };

    private static PutRequest Previous(PutRequest put) => new(put) { PrevKv = true };

    private static DeleteRangeRequest Previous(DeleteRangeRequest delete) => new(delete) { PrevKv = true };

    private static TxnRequest If(string key, string end = "") =>
        new() { Compare = { new Compare { Key = Key(key), RangeEnd = Key(end) } } };

    private static TxnRequest Then(params IMessage[] operations) =>
        new() { Success = { operations.Select(Operation) } };

    private static TxnRequest Else(params IMessage[] operations) =>
        new() { Failure = { operations.Select(Operation) } };

    private static RequestOp Operation(IMessage request) => request switch
    {
        RangeRequest range => new RequestOp { RequestRange = range },
        PutRequest put => new RequestOp { RequestPut = put },
        DeleteRangeRequest delete => new RequestOp { RequestDeleteRange = delete },
        _ => new RequestOp { RequestTxn = (TxnRequest)request },
    };
}
