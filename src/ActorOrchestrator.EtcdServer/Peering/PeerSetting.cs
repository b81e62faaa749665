using ActorOrchestrator.EtcdServer.Metrics;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Peering;

/// <summary>What all connections of a member with the others share.</summary>
internal sealed record PeerSetting
{
    /// <summary>Makes them.</summary>
    public required PeerSockets Sockets { get; init; }

    /// <summary>Where this member listens.</summary>
    public required ImmutableArray<EtcdEndpoint> Addresses { get; init; }

    /// <summary>How often a member that cannot be reached is called again.</summary>
    public required TimeSpan HeartbeatInterval { get; init; }

    /// <summary>How often a connection is asked for a sign of life.</summary>
    public required TimeSpan ElectionTimeout { get; init; }

    /// <summary>The largest request of this member's clients, in bytes.</summary>
    public required int MaxRequestBytes { get; init; }

    /// <summary>The clock and the timers.</summary>
    public required TimeProvider Time { get; init; }

    /// <summary>Where figures go.</summary>
    public required ServerMetrics Metrics { get; init; }

    /// <summary>Is told of members that cannot be reached.</summary>
    public required ILogger Log { get; init; }

    /// <summary>Whether it can be called only with TLS.</summary>
    public bool ListensOnlyWithTls => !Addresses.IsEmpty && Addresses.All(address => address.Tls);

    /// <summary>How long a connection may take to open, or be silent: TCP alone would wait for minutes.</summary>
    public TimeSpan Patience => TimeSpan.FromSeconds(2) + (3 * ElectionTimeout);

    /// <summary>What may wait for one member, and the largest frame: Raft's window, and one request more.</summary>
    public int BytesMax => (80 << 20) + MaxRequestBytes;
}
