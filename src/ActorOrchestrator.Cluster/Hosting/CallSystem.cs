using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.Entities.Calls;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Remote;
using Akka.Remote.Transport.DotNetty;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>An actor system with the port for direct calls, and one actor that receives them.</summary>
internal sealed class CallSystem : IAsyncDisposable
{
    private const string SystemName = "ao-calls";

    // A caller reports an owner that does not answer, with the cause. Akka would log each attempt to connect.
    private static readonly Config Defaults = ConfigurationFactory.ParseString($$"""
        akka {
          loglevel = off
          stdout-loglevel = off
          log-dead-letters = off
          actor.provider = remote
          actor.serialization-settings.allow-unregistered-types = false
          actor.serializers.json = "{{typeof(RefusingSerializer).AssemblyQualifiedName}}"
          coordinated-shutdown {
            run-by-clr-shutdown-hook = off
            run-by-actor-system-terminate = off
            # Otherwise one failed TLS handshake with an owner would end all direct calls of this process.
            terminate-actor-system = off
          }
          remote {
            untrusted-mode = on
            retry-gate-closed-for = 1s
            flush-wait-on-shutdown = 100ms
            dot-netty.tcp {
              enable-ssl = on
              # On Linux, this would let a second process share the port.
              tcp-reuse-addr = off
              batching.enabled = off
              maximum-frame-size = {{(2 * CallFrame.FullBytes) + 4_096}}b
            }
          }
        }
        """);

    private readonly ExtendedActorSystem _system;
    private volatile AssociationErrorEvent? _lastFailure;

    private CallSystem(ExtendedActorSystem system, SecretRing ring, string receiverName, Action<byte[]> onFrame)
    {
        _system = system;
        Ring = ring;
        IActorRef receiver = system.ActorOf(ReceiverActor.Props(onFrame, OnFailure), receiverName);
        system.EventStream.Subscribe(receiver, typeof(AssociationErrorEvent));
        Address = receiver.Path.ToStringWithAddress(system.Provider.DefaultAddress);
    }

    public string Address { get; }

    public int Port => _system.Provider.DefaultAddress.Port!.Value;

    /// <summary>The secrets of its start, the first of which has signed its certificate.</summary>
    public SecretRing Ring { get; }

    /// <exception cref="InvalidOperationException">The port is taken.</exception>
    public static CallSystem Start(
        CallAddress address, int port, ClusterSecret secret, string receiverName, Action<byte[]> onFrame)
    {
        Config endpoint = ConfigurationFactory.ParseString(FormattableString.Invariant($$"""
            akka.remote.dot-netty.tcp {
              hostname = "{{address.Listen}}"
              public-hostname = "{{address.Host}}"
              port = {{port}}
              dns-use-ipv6 = {{(address.ResolvesIPv6 ? "on" : "off")}}
            }
            """));
        SecretRing ring = secret.Read();
        var tls = new DotNettySslSetup(
            ring.Members.IssueServer([address.Host]), suppressValidation: false, requireMutualAuthentication: true,
            (certificate, _, _, _, _) => IsMember(secret, certificate));
        ActorSystemSetup setup = BootstrapSetup.Create().WithConfig(endpoint.WithFallback(Defaults)).And(tls);
        try
        {
            return new CallSystem(
                (ExtendedActorSystem)ActorSystem.Create(SystemName, setup), ring, receiverName, onFrame);
        }
        catch (Exception failure) when (RootOf(failure) is SocketException cause)
        {
            throw new InvalidOperationException(
                $"AO-CFG-0001  UseDirectCalls cannot listen on port {port} of {address.Listen}: {cause.Message}.",
                failure);
        }
    }

    public void Send(string address, byte[] frame) =>
        _system.Provider.ResolveActorRef(address).Tell(frame, ActorRefs.NoSender);

    public string? FailureOf(string address) =>
        _lastFailure is { } failure && address.StartsWith($"{failure.RemoteAddress}/", StringComparison.Ordinal)
            ? RootOf(failure.Cause).Message
            : null;

    public async ValueTask DisposeAsync() => await _system.Terminate().ConfigureAwait(false);

    private static Exception RootOf(Exception failure) => failure.InnerException is { } inner ? RootOf(inner) : failure;

    private static bool IsMember(ClusterSecret secret, X509Certificate2? certificate)
    {
        try
        {
            return secret.Read().Members.RequireServer(certificate);
        }
        catch (AuthenticationException)
        {
            return false; // The handshake then fails, which the caller reports.
        }
    }

    private void OnFailure(AssociationErrorEvent failure) => _lastFailure = failure;

    private sealed class ReceiverActor : ReceiveActor
    {
        public ReceiverActor(Action<byte[]> onFrame, Action<AssociationErrorEvent> onFailure)
        {
            Receive(onFrame);
            Receive(onFailure);
        }

        public static Props Props(Action<byte[]> onFrame, Action<AssociationErrorEvent> onFailure) =>
            Akka.Actor.Props.Create(() => new ReceiverActor(onFrame, onFailure));
    }
}
