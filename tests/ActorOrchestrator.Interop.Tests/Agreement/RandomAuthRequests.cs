using Google.Protobuf;
using Type = ActorOrchestrator.Etcd.Protocol.Permission.Types.Type;

namespace ActorOrchestrator.Interop.Tests.Agreement;

/// <summary>Changes of users and roles, and requests that need permissions.</summary>
/// <remarks>It leaves out what etcd 3.4 answers differently from later versions: empty permissions, the role root's
/// own, calls about leases, nested transactions, and leases and previous values of puts in transactions.</remarks>
internal sealed class RandomAuthRequests(Random random)
{
    private const string Letters = "abcde";

    private static readonly string[] Users = ["root", "u", "v"];
    private static readonly string[] Roles = ["root", "r", "s"];

    public IMessage Change()
    {
        string user = Any(Users);
        string role = Any(Roles);
        return random.Next(16) switch
        {
            0 or 1 => new AuthEnableRequest(),
            2 when random.Next(8) == 0 => new AuthDisableRequest(),
            3 => new AuthUserAddRequest { Name = user, Password = user },
            4 when random.Next(4) == 0 => new AuthUserDeleteRequest { Name = user },
            5 => new AuthUserChangePasswordRequest { Name = user, Password = Any(Users) },
            6 or 7 => new AuthUserGrantRoleRequest { User = user, Role = role },
            8 when random.Next(2) == 0 => new AuthUserRevokeRoleRequest { Name = user, Role = role },
            9 => new AuthRoleAddRequest { Name = role },
            10 when random.Next(4) == 0 => new AuthRoleDeleteRequest { Role = role },
            11 => new AuthRoleRevokePermissionRequest { Role = role, Key = AnyKey(), RangeEnd = AnyEnd() },
            12 or 13 => new AuthenticateRequest { Name = user, Password = user },
            _ => new AuthRoleGrantPermissionRequest
            {
                Name = role,
                Perm = AnyPermission(),
            },
        };
    }

    public IMessage Question() => random.Next(12) switch
    {
        0 => new AuthUserGetRequest { Name = Any(Users) },
        1 => new AuthUserListRequest(),
        2 => new AuthRoleGetRequest { Role = Any(Roles[1..]) },
        3 => new AuthRoleListRequest(),
        < 7 => Txn(),
        _ => (IMessage?)Operation().RequestRange ?? Put(),
    };

    private TxnRequest Txn() => new()
    {
        Compare = { new Compare { Key = AnyKey(), RangeEnd = AnyEnd() } },
        Success = { Operation() },
        Failure = { Operation() },
    };

    private RequestOp Operation() => random.Next(4) switch
    {
        0 or 1 => new() { RequestRange = new() { Key = AnyKey(), RangeEnd = AnyEnd() } },
        2 => new() { RequestPut = new() { Key = AnyKey() } },
        _ => new()
        {
            RequestDeleteRange = new()
            {
                Key = AnyKey(),
                RangeEnd = AnyEnd(),
                PrevKv = random.Next(3) == 0,
            },
        },
    };

    private PutRequest Put() =>
        new() { Key = AnyKey(), PrevKv = random.Next(3) == 0, Lease = random.Next(5) };

    // One end for each key: etcd's order of permissions with the same key is unspecified.
    private Permission AnyPermission()
    {
        ByteString key = AnyKey();
        ByteString end = key[0] switch
        {
            (byte)'a' => ByteString.CopyFromUtf8("c"),
            (byte)'b' => ByteString.CopyFromUtf8("d"),
            (byte)'d' => ByteString.CopyFrom(0),
            _ => ByteString.Empty,
        };
        return new Permission { PermType = (Type)random.Next(3), Key = key, RangeEnd = end };
    }

    private string Any(string[] names) => names[random.Next(names.Length)];

    private ByteString AnyKey() => ByteString.CopyFrom((byte)Letters[random.Next(Letters.Length)]);

    private ByteString AnyEnd() => random.Next(4) switch
    {
        0 => ByteString.CopyFrom(0),
        1 => AnyKey(),
        _ => ByteString.Empty,
    };
}
