using System.Net;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>Tells whether a connection stays on this machine. No name is resolved, because its answer can change.
/// </summary>
internal static class LoopbackHosts
{
    /// <param name="host">A name or an IP address.</param>
    public static bool Contains(string host) => IPAddress.TryParse(host, out IPAddress? address)
        ? IPAddress.IsLoopback(address)
        : host.Equals("localhost", StringComparison.OrdinalIgnoreCase);
}
