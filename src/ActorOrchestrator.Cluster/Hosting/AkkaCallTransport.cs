using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.Entities.Calls;
using ActorOrchestrator.Hosting;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Remote;
using Akka.Remote.Transport.DotNetty;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>Carries frames of direct calls over Akka.Remote, in an actor system that has no other actor.</summary>
internal sealed class AkkaCallTransport : ICallTransport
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

    private AkkaCallTransport(ExtendedActorSystem system, Action<byte[]> onFrame)
    {
        _system = system;

        // A later process may get the same port, and must not take the replies that were meant for this one.
        IActorRef receiver =
            system.ActorOf(ReceiverActor.Props(onFrame, OnFailure), RandomNumberGenerator.GetHexString(16));
        system.EventStream.Subscribe(receiver, typeof(AssociationErrorEvent));
        Address = receiver.Path.ToStringWithAddress(system.Provider.DefaultAddress);
    }

    public string Address { get; }

    /// <param name="host">Null for the default.</param>
    /// <exception cref="InvalidOperationException">The port is taken, or the host is beyond loopback and there is no
    /// shared secret.</exception>
    public static AkkaCallTransport Start(IServiceProvider? services, string? host, int port, Action<byte[]> onFrame)
    {
        ClusterSecret secret = HostSecrets.ClusterSecretOf(services);
        host ??= $"{(secret.IsShared ? FindOwnAddress() : IPAddress.Loopback)}";
        IPAddress listen = ListenAddressOf(host);
        if (!IPAddress.IsLoopback(listen) && !secret.IsShared)
        {
            throw new InvalidOperationException(
                $"AO-CFG-0001  Direct calls at {host} need the cluster secret of all machines. "
                    + ClusterSecret.HowToShare);
        }

        Config endpoint = ConfigurationFactory.ParseString(FormattableString.Invariant($$"""
            akka.remote.dot-netty.tcp { hostname = "{{listen}}", public-hostname = "{{host}}", port = {{port}} }
            """));
        var tls = new DotNettySslSetup(
            secret.Read().Members.IssueServer([host]), suppressValidation: false, requireMutualAuthentication: true,
            (certificate, _, _, _, _) => IsMember(secret, certificate));
        ActorSystemSetup setup = BootstrapSetup.Create().WithConfig(endpoint.WithFallback(Defaults)).And(tls);
        try
        {
            return new AkkaCallTransport((ExtendedActorSystem)ActorSystem.Create(SystemName, setup), onFrame);
        }
        catch (Exception failure) when (RootOf(failure) is SocketException cause)
        {
            throw new InvalidOperationException(
                $"AO-CFG-0001  UseDirectCalls cannot listen on port {port} of {listen}: {cause.Message}.", failure);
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

    private static IEnumerable<IPInterfaceProperties> Interfaces() => NetworkInterface.GetAllNetworkInterfaces()
        .Where(one => one.OperationalStatus is not OperationalStatus.Down).Select(one => one.GetIPProperties());

    // An interface with a gateway comes first, because a bridge for containers has none.
    private static IPAddress FindOwnAddress() => Interfaces()
        .OrderBy(one => one.GatewayAddresses.Count == 0)
        .SelectMany(one => one.UnicastAddresses, (_, unicast) => unicast.Address)
        .FirstOrDefault(one => one.AddressFamily is AddressFamily.InterNetwork && !IPAddress.IsLoopback(one))
        ?? IPAddress.Loopback;

    // A name, or an address that leads here through NAT, does not tell the interface.
    private static IPAddress ListenAddressOf(string host)
    {
        if (!IPAddress.TryParse(host, out IPAddress? address))
        {
            return host.Equals("localhost", StringComparison.OrdinalIgnoreCase) ? IPAddress.Loopback : IPAddress.Any;
        }

        bool isOwn = IPAddress.IsLoopback(address)
            || Interfaces().SelectMany(one => one.UnicastAddresses).Any(unicast => unicast.Address.Equals(address));
        return isOwn ? address : IPAddress.Any;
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
