using System.Net;
using System.Net.Sockets;

namespace ActorOrchestrator.Cluster;

/// <summary>Where a process takes direct calls. Pure.</summary>
/// <param name="Host">By which the others reach it.</param>
/// <param name="Listen">The address of its socket.</param>
/// <param name="ResolvesIPv6">Whether the names of the others lead to IPv6 addresses. Akka resolves only one family.
/// </param>
internal sealed record CallAddress(string Host, IPAddress Listen, bool ResolvesIPv6)
{
    /// <param name="host">As the user has given it; null for the default.</param>
    /// <param name="isSecretShared">Whether other machines can call at all.</param>
    /// <param name="own">The addresses of this machine, in the order of its interfaces.</param>
    public static CallAddress Choose(string? host, bool isSecretShared, IReadOnlyList<OwnAddress> own)
    {
        // An interface with a gateway comes first, because a bridge for containers has none.
        IPAddress best = own.Where(one => IsRoutable(one.Address))
            .OrderBy(one => IsIPv6(one.Address)).ThenBy(one => !one.HasGateway)
            .Select(one => one.Address).FirstOrDefault(IPAddress.Loopback);
        host ??= $"{(isSecretShared ? best : IPAddress.Loopback)}";
        if (host.Equals("localhost", StringComparison.OrdinalIgnoreCase))
        {
            return new CallAddress(host, IPAddress.Loopback, ResolvesIPv6: false);
        }

        bool isLiteral = IPAddress.TryParse(host, out IPAddress? literal);
        bool usesIPv6 = IsIPv6(literal ?? best);
        bool isOwn = isLiteral && (IPAddress.IsLoopback(literal!) || own.Any(one => one.Address.Equals(literal)));

        // A name, or an address that leads here through NAT, does not tell the interface.
        IPAddress everywhere = usesIPv6 ? IPAddress.IPv6Any : IPAddress.Any;
        return new CallAddress(host, isOwn ? literal! : everywhere, usesIPv6);
    }

    private static bool IsIPv6(IPAddress address) => address.AddressFamily is AddressFamily.InterNetworkV6;

    // The first interface of a task on AWS Fargate has a gateway, and the same link-local address in every task.
    private static bool IsRoutable(IPAddress address) =>
        !IPAddress.IsLoopback(address) && !address.IsIPv6LinkLocal && address.GetAddressBytes() is not [169, 254, _, _];
}

/// <summary>An address of this machine.</summary>
/// <param name="HasGateway">Whether its interface has a route with a gateway.</param>
internal readonly record struct OwnAddress(IPAddress Address, bool HasGateway);
