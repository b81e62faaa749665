namespace ActorOrchestrator.Cli.Serving;

/// <summary>Flags of etcd for what this server does not have, or does by itself.</summary>
internal static class ForeignFlags
{
    private const string NoDiscovery = "Member discovery is not supported: pass --initial-cluster.";

    private static readonly ImmutableArray<string> Values =
    [
        "backend-batch-interval", "backend-batch-limit", "backend-bbolt-freelist-type",
        "bootstrap-defrag-threshold-megabytes", "client-cert-file", "client-key-file",
        "compaction-batch-limit", "compaction-sleep-interval", "discovery-cacert", "discovery-cert",
        "discovery-dial-timeout", "discovery-fallback", "discovery-keepalive-time", "discovery-keepalive-timeout",
        "discovery-key", "discovery-password", "discovery-proxy", "discovery-request-timeout", "discovery-srv-name",
        "discovery-token", "discovery-user", "distributed-tracing-address", "distributed-tracing-instance-id",
        "distributed-tracing-sampling-rate", "distributed-tracing-service-name", "downgrade-check-time",
        "grpc-keepalive-interval", "grpc-keepalive-min-time", "grpc-keepalive-timeout", "log-package-levels",
        "log-rotation-config-json",
        "max-concurrent-streams", "max-snapshots", "max-wals", "metrics", "proxy-dial-timeout", "proxy-failure-wait",
        "proxy-read-timeout", "proxy-refresh-interval", "proxy-write-timeout", "raft-read-timeout",
        "raft-write-timeout", "self-signed-cert-validity", "snapshot-catchup-entries", "v2-deprecation",
        "wait-cluster-ready-timeout", "wal-dir", "warning-apply-duration",
    ];

    private static readonly ImmutableArray<string> Switches =
    [
        "debug", "disable-log-sampling", "discovery-insecure-skip-tls-verify", "discovery-insecure-transport",
        "enable-distributed-tracing", "enable-grpc-gateway",
        "enable-lease-checkpoint", "enable-lease-checkpoint-persist", "enable-log-rotation", "enable-pprof",
        "initial-election-tick-advance", "memory-mlock", "peer-skip-client-san-verification",
        "pre-vote", "socket-reuse-address", "socket-reuse-port", "stop-grpc-service-on-defrag",
        "txn-mode-write-with-shared-buffer",
    ];

    /// <summary>Whoever says them loses nothing when they are ignored.</summary>
    public static ImmutableArray<EtcdFlag> Harmless { get; } =
    [
        .. Values.Select(name => new EtcdFlag(name, "TEXT", null, null)),
        .. Switches.Select(name => new EtcdFlag(name, null, null, null)),
    ];

    /// <summary>Whoever says them relies on something that is not here.</summary>
    public static ImmutableArray<EtcdFlag> Refused { get; } =
    [
        Only("auth-token", "simple", "Only simple tokens are supported."),
        OnlySwitchedOff("auto-tls", "Certificates are not generated: pass --cert-file and --key-file."),
        Only("client-cert-allowed-hostname", "", "Names in client certificates are not checked."),
        Only("client-crl-file", "", "Certificate revocation lists are not supported."),
        Only("discovery", "", NoDiscovery),
        Only("discovery-endpoints", "", NoDiscovery),
        Only("discovery-srv", "", NoDiscovery),
        OnlySwitchedOff("enable-v2", "The v2 API is not supported."),
        Only("enable-v2v3", "", "The v2 API is not supported."),
        Only("proxy", "off", "Proxy mode is not supported."),
    ];

    /// <summary>A flag that is refused with any value but one.</summary>
    public static EtcdFlag Only(string name, string allowed, string why) => new(name, "TEXT", null, (_, value) =>
    {
        if (!value.Equals(allowed, StringComparison.Ordinal))
        {
            throw new FormatException(why);
        }
    })
    { IsRefused = true };

    /// <summary>A switch that is refused when it is on.</summary>
    public static EtcdFlag OnlySwitchedOff(string name, string why) => new(name, null, null, (_, value) =>
    {
        if (FlagValues.Switch(value))
        {
            throw new FormatException(why);
        }
    })
    { IsRefused = true };
}
