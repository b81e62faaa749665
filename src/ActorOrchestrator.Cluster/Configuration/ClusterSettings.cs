namespace ActorOrchestrator.Cluster.Configuration;

/// <summary>All settings, checked. <c>hocon/cluster.conf</c> explains each.</summary>
internal sealed record ClusterSettings(
    ClientSettings Client,
    LeaseRules Lease,
    ArbiterSettings Arbiter,
    FormationSettings Formation,
    OwnerSettings Owner,
    DiscoverySettings Discovery);

/// <summary>Not a record: its text must not show the password.</summary>
internal sealed class ClientSettings
{
    public required EtcdAddress? Address { get; init; }

    public required string? User { get; init; }

    public required string? Password { get; init; }

    public required bool Insecure { get; init; }

    public required EtcdTlsOptions Tls { get; init; }
}

internal sealed record LeaseRules(string Prefix, TimeSpan Ttl, TimeSpan OperationTimeout, TimeSpan Patience);

internal sealed record ArbiterSettings(string Prefix, TimeSpan Patience);

internal sealed record FormationSettings(
    string Name, string Prefix, bool MayFound, TimeSpan? MemberTtl, TimeSpan JoinTimeout);

internal sealed record OwnerSettings(int BufferSize, TimeSpan Timeout);

internal sealed record DiscoverySettings(
    string Prefix, string ServiceName, string Host, int Port, string PortName, TimeSpan Ttl);
