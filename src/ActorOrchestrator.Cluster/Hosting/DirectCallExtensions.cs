using System.Net;
using ActorOrchestrator.Cluster.Hosting;

namespace ActorOrchestrator.Cluster;

/// <summary>Lets calls to entities go straight from one process to another.</summary>
public static class DirectCallExtensions
{
    /// <summary>Sends calls to the process that runs their entity, instead of storing them in etcd first. Add it to
    /// the callers and to the hosts. If an owner cannot be reached, its calls are stored as before.</summary>
    /// <remarks>It opens a port for Akka.Remote, with mutual TLS from the cluster secret. The port has an actor system
    /// of its own, so the application's Akka.Remote and Akka.Cluster keep their settings.</remarks>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="host">The name or address by which the other processes reach this one. The default is this
    /// machine's address if <c>AO_SECRET_KEY_FILE</c> is set, and otherwise loopback. IPv4 is preferred, and link-local
    /// addresses are skipped.</param>
    /// <param name="port">The default is 0, for a free one.</param>
    /// <exception cref="ArgumentException">The host or the port is invalid.</exception>
    public static OrchestratorOptions UseDirectCalls(
        this OrchestratorOptions options, string? host = null, int port = 0)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentOutOfRangeException.ThrowIfNegative(port);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(port, IPEndPoint.MaxPort);
        bool isWildcard = IPAddress.TryParse(host, out IPAddress? address)
            && (address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any));
        if (host is not null && (isWildcard || Uri.CheckHostName(host) is UriHostNameType.Unknown))
        {
            throw new ArgumentException(
                $"\"{host}\" is no name or address by which other processes can reach this one.", nameof(host));
        }

        options.CallTransport = (setting, onFrame) =>
            AkkaCallTransport.Start(setting.Services, setting.Time, host, port, onFrame);
        return options;
    }
}
