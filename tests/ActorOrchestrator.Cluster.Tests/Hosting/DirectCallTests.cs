using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Threading.Channels;
using ActorOrchestrator.Cluster.Hosting;
using ActorOrchestrator.Entities.Calls;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Remote.Hosting;
using Akka.Remote.Transport.DotNetty;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Cluster.Tests.Hosting;

/// <summary>
/// Goal: calls go straight between processes that have the cluster secret, and nobody else gets a frame in.
/// Method: hosts on an embedded etcd, and bare transports, on loopback.
/// </summary>
public sealed class DirectCallTests : Scene, IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-calls-");
    private readonly Channel<byte[]> _frames = Channel.CreateUnbounded<byte[]>();

    [Fact]
    public async Task A_call_from_a_member_of_an_Akka_cluster_takes_no_key()
    {
        await StartMemberAsync(o => o.AddEntities<Counter, int>("counters"));
        Node caller = await StartMemberAsync(o => o.AddEntityClient<int>("counters"));
        IEntities<int> counters = caller.Get<IEntities<int>>();
        int calls = 0;

        // The first calls are stored, until the owner is known and has answered.
        await RealTime.UntilAsync(async () =>
        {
            Assert.Equal(++calls, await counters.CallAsync<int>("a", new Count(), id: $"{calls}"));
            return await KeysAsync($"/app/__ao__/jobs/seen/counters/%*/a/{calls}") is [];
        });

        Assert.Equal(calls, await counters.CallAsync<int>("a", new Count(), id: $"{calls}"));
        await RealTime.UntilAsync(() => caller.Up == 2);
    }

    [Fact]
    public async Task The_largest_frame_arrives()
    {
        await using AkkaCallTransport owner = Start("ours");
        await using AkkaCallTransport caller = Start("ours");

        caller.Send(owner.Address, new byte[2 * CallFrame.FullBytes]);

        Assert.Equal(2 * CallFrame.FullBytes, (await NextFrameAsync()).Length);
    }

    [Fact]
    public async Task A_process_with_another_secret_is_refused_and_learns_why()
    {
        await using AkkaCallTransport owner = Start("ours");
        await using AkkaCallTransport stranger = Start("theirs");

        await RealTime.UntilAsync(() =>
        {
            stranger.Send(owner.Address, [1]);
            return stranger.FailureOf(owner.Address) is not null;
        });

        Assert.False(_frames.Reader.TryRead(out _));

        // By default, Akka ends an actor system whose handshake with a server has failed.
        await using AkkaCallTransport friend = Start("theirs");
        stranger.Send(friend.Address, [2]);
        Assert.Equal([2], await NextFrameAsync());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("theirs")]
    public async Task The_port_closes_a_connection_without_a_certificate_of_the_secret(string? secret)
    {
        await using AkkaCallTransport owner = Start("ours");
        using X509Certificate2? certificate = secret is null ? null : SecretOf(secret).Read().Members.IssueServer([]);
        using var socket = new TcpClient();
        await socket.ConnectAsync("127.0.0.1", new Uri(owner.Address).Port);
        await using var tls = new SslStream(socket.GetStream());
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = "localhost",
            CertificateChainPolicy = SecretOf("ours").Read().Members.CreatePolicy(),
            LocalCertificateSelectionCallback = (_, _, _, _, _) => certificate!,
        };

        // An accepted connection would stay open for Akka's own handshake, for 15 seconds.
        Exception? end = await Record.ExceptionAsync(async () =>
        {
            await tls.AuthenticateAsClientAsync(options);
            await tls.ReadExactlyAsync(new byte[1]).AsTask().WaitAsync(TimeSpan.FromSeconds(12), RealTime.Clock);
        });

        Assert.True(end is IOException or AuthenticationException, $"{end}");
    }

    [Fact]
    public async Task A_port_is_refused_while_another_process_has_it_and_is_free_at_once_afterwards()
    {
        await using AkkaCallTransport caller = Start("ours");
        int port;
        await using (AkkaCallTransport first = Start("ours"))
        {
            port = new Uri(first.Address).Port;
            caller.Send(first.Address, [1]);
            await NextFrameAsync();

            InvalidOperationException refusal = Assert.Throws<InvalidOperationException>(() => Start("ours", port));
            Assert.Contains($"cannot listen on port {port}", refusal.Message, StringComparison.Ordinal);
        }

        await using AkkaCallTransport next = Start("ours", port);
        Assert.Equal(port, new Uri(next.Address).Port);
    }

    [Fact]
    public async Task A_removed_secret_ends_its_connections_and_the_others_continue_at_the_same_address()
    {
        using SecretFile ofOwner = new("12"), leaked = new("12"), replaced = new("2");
        await using AkkaCallTransport owner = Start(ClusterSecret.Find(ofOwner.Path));
        await using AkkaCallTransport old = Start(ClusterSecret.Find(leaked.Path));
        await using AkkaCallTransport current = Start(ClusterSecret.Find(replaced.Path));
        old.Send(owner.Address, [1]);
        Assert.Equal([1], await NextFrameAsync());

        ofOwner.Write("2");

        // This caller trusts only the new secret, so the owner must have a new certificate.
        await RealTime.UntilAsync(() =>
        {
            current.Send(owner.Address, [2]);
            return _frames.Reader.TryRead(out _);
        });
        await RealTime.UntilAsync(() =>
        {
            old.Send(owner.Address, [1]);
            return old.FailureOf(owner.Address) is not null;
        });
        current.Send(owner.Address, [3]);
        for (byte[] frame = []; frame is not [3];)
        {
            frame = await NextFrameAsync();
            Assert.NotEqual([1], frame);
        }
    }

    [Fact]
    public async Task The_port_creates_no_object_of_a_type_that_a_message_names()
    {
        await using AkkaCallTransport owner = Start("ours");
        using X509Certificate2 certificate = SecretOf("ours").Read().Members.IssueServer([]);
        using var sender = (ExtendedActorSystem)ActorSystem.Create("plain", BootstrapSetup.Create()
            .WithConfig("""
                akka { loglevel = off, stdout-loglevel = off, actor.provider = remote }
                akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0, enable-ssl = on }
                """)
            .And(new DotNettySslSetup(certificate, suppressValidation: true, requireMutualAuthentication: true)));
        var message = new Traced { Path = Path.Combine(_folder.FullName, "trace") };
        File.Delete(message.Path);

        IActorRef port = sender.Provider.ResolveActorRef(owner.Address);
        port.Tell(message, ActorRefs.NoSender);
        port.Tell(new byte[] { 1 }, ActorRefs.NoSender);

        Assert.Equal([1], await NextFrameAsync());
        Assert.False(File.Exists(message.Path));
    }

    [Fact]
    public void An_address_beyond_loopback_needs_a_shared_secret()
    {
        using ServiceProvider services = new ServiceCollection()
            .AddSingleton(new ClusterSecret(Path.Combine(_folder.FullName, "own"), isShared: false, log: null))
            .BuildServiceProvider();

        InvalidOperationException refusal = Assert.Throws<InvalidOperationException>(
            () => AkkaCallTransport.Start(services, RealTime.Clock, "shop.invalid", port: 0, _ => { }));

        Assert.Contains("ao secret create", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0.0.0.0")]
    [InlineData("")]
    [InlineData("a\" }")]
    public void A_host_that_nobody_can_reach_is_refused(string host) =>
        Assert.Throws<ArgumentException>(() => new OrchestratorOptions().UseDirectCalls(host));

    public void Dispose() => _folder.Delete(recursive: true);

    // The usual clock of these tests jumps by hours, which would let the replies expire.
    private Task<Node> StartMemberAsync(Action<OrchestratorOptions> add) => StartAsync(
        akka => akka.WithRemoting("127.0.0.1", 0).WithClustering().WithEtcdFormation()
            .WithOrchestrator("app", o => add(o.UseDirectCalls())),
        RealTime.Clock);

    private Task<byte[]> NextFrameAsync() =>
        _frames.Reader.ReadAsync().AsTask().WaitAsync(RealTime.Patience, RealTime.Clock);

    private ClusterSecret SecretOf(string name)
    {
        string path = Path.Combine(_folder.FullName, name);
        if (!File.Exists(path))
        {
            ClusterSecret.WritePrivate(path, SecretRing.NewText(), overwrite: false);
        }

        return ClusterSecret.Find(path);
    }

    private AkkaCallTransport Start(string secret, int port = 0) => Start(SecretOf(secret), port);

    private AkkaCallTransport Start(ClusterSecret secret, int port = 0)
    {
        using ServiceProvider services = new ServiceCollection().AddSingleton(secret).BuildServiceProvider();
        return AkkaCallTransport.Start(
            services, RealTime.Clock, "127.0.0.1", port, frame => _frames.Writer.TryWrite(frame));
    }

    /// <summary>Leaves a file behind when a deserializer sets its property.</summary>
    private sealed class Traced
    {
        public string? Path { get; set => File.WriteAllText(field = value!, ""); }
    }

    private sealed record Count;

    private sealed class Counter : EntityActor<int>
    {
        public Counter()
            : base(0) => Command<Count, int>(_ => ++State);
    }
}
