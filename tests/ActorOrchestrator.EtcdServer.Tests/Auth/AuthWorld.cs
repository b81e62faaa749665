using System.Text;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.Testing.Virtual;
using Google.Protobuf;
using Type = ActorOrchestrator.Etcd.Protocol.Permission.Types.Type;

namespace ActorOrchestrator.EtcdServer.Tests.Auth;

/// <summary>Users and roles in the fewest words. A user's password is its name, and so is its role.</summary>
internal sealed class AuthWorld
{
    /// <summary>As a range end: no end.</summary>
    public const string NoEnd = "\0";

    private readonly Dictionary<string, string> _tokens = new(StringComparer.Ordinal);
    private long _index;

    /// <param name="clientCertAuth">Whether certificates name users.</param>
    public AuthWorld(bool clientCertAuth = false)
    {
        Leases = new LeaseTable(new LeaseOptions(), Time, new Random(1));
        Options = new AuthOptions
        {
            Secrets = new Random(1).NextBytes,
            PasswordRounds = 1,
            BcryptCost = 4,
            ClientCertAuth = clientCertAuth,
        };
        Store = new AuthStore(Options, Leases, Time);
        Proposals = new AuthProposals(Options, () => Store);
    }

    public VirtualTime Time { get; } = new();

    public LeaseTable Leases { get; }

    public AuthOptions Options { get; }

    public AuthStore Store { get; }

    public AuthProposals Proposals { get; }

    /// <summary>A world with the user root, auth on, and root's token.</summary>
    public static AuthWorld Enabled(bool clientCertAuth = false)
    {
        var world = new AuthWorld(clientCertAuth);
        world.AddUser("root");
        world.Do(new AuthUserGrantRoleRequest { User = "root", Role = "root" });
        world.Do(new AuthEnableRequest());
        world.Login("root");
        return world;
    }

    /// <summary>Texts are bytes by Latin-1, so that every byte can be written.</summary>
    public static ByteString Key(string text) => ByteString.CopyFrom(text, Encoding.Latin1);

    public static string Text(ByteString key) => key.ToString(Encoding.Latin1);

    /// <summary>Adds a user with a role of its own name, and logs it in if auth is on.</summary>
    public AuthWorld With(string user, params (Type Type, string Key, string End)[] permissions)
    {
        AddUser(user);
        Do(new AuthRoleAddRequest { Name = user });
        Do(new AuthUserGrantRoleRequest { User = user, Role = user });
        foreach ((Type type, string key, string end) in permissions)
        {
            Grant(user, type, key, end);
        }

        if (Store.View.IsEnabled)
        {
            Login(user);
        }

        return this;
    }

    public void AddUser(string user) => Do(new AuthUserAddRequest { Name = user, Password = user });

    public void Grant(string role, Type type, string key, string end = "") => Do(new AuthRoleGrantPermissionRequest
    {
        Name = role,
        Perm = new Permission { PermType = type, Key = Key(key), RangeEnd = Key(end) },
    });

    public string Login(string user, string? password = null)
    {
        var request = new AuthenticateRequest { Name = user, Password = password ?? user };
        return _tokens[user] = ((AuthenticateResponse)Do(request)).Token;
    }

    /// <summary>Proposes and applies a change, as root or as the server itself.</summary>
    public IMessage Do(IMessage change) => Apply(Propose(change), AuthCaller.Server);

    /// <summary>What would stand in the log.</summary>
    public InternalRaftRequest Propose(IMessage change) =>
        Time.Run(async () => await Proposals.MakeAsync(change.Clone(), CancellationToken.None));

    public IMessage Apply(InternalRaftRequest entry, AuthCaller caller)
    {
        entry.Header = new RequestHeader();
        caller.WriteTo(entry.Header);
        return Store.Apply(InternalRaftRequest.Parser.ParseFrom(entry.ToByteArray()), ++_index);
    }

    /// <summary>Answers a question about users and roles.</summary>
    public T Ask<T>(IMessage request) => (T)Store.Answer(request);

    /// <summary>Who calls with a token.</summary>
    public AuthCaller Enter(string? token, IMessage request) =>
        Store.CallerOf(new ServerCall { Token = token }, request);

    /// <summary>Why a request is refused to a user that has logged in, or to the token given; null if it is not.
    /// </summary>
    public EtcdError? Asked(string? user, IMessage request)
    {
        string? token = user is null ? null : _tokens.GetValueOrDefault(user, user);
        return Refusal(() => Store.Check(Enter(token, request), request));
    }

    /// <summary>Why something is refused; null if it is not.</summary>
    public static EtcdError? Refusal(Action action) => Xunit.Record.Exception(action) is { } refusal
        ? Assert.IsType<RefusedException>(refusal).Error
        : null;

    public EtcdError? Refusal(IMessage change) => Refusal(() => Do(change));
}

/// <summary>Copies of messages whose type is not known.</summary>
internal static class Messages
{
    public static IMessage Clone(this IMessage message) => message.Descriptor.Parser.ParseFrom(message.ToByteArray());
}
