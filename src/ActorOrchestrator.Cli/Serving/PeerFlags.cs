using static ActorOrchestrator.Cli.Serving.FlagValues;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>The flags of etcd that count only among several members: what is wrong with them is one of the
/// <see cref="ClusterSetting.Obstacles"/>.</summary>
internal static class PeerFlags
{
    private const string OneCertificate = "--peer-cert-file is used in both directions.";

    /// <summary>All of them. Help shows them in this order.</summary>
    public static ImmutableArray<EtcdFlag> All { get; } =
    [
        .. ((EtcdFlag[])
        [
            new(
                "peer-cert-file", "FILE", "PEM file with the certificate for other members, for https.",
                (s, v) => s.Cluster.CertFile = FileOf(v)),
            new("peer-key-file", "FILE", "PEM file with its key.", (s, v) => s.Cluster.KeyFile = FileOf(v)),
            new(
                "peer-trusted-ca-file", "FILE", "PEM file with the members' CAs; members then need a certificate.",
                (s, v) => s.Cluster.TrustedCaFile = FileOf(v)),
            new(
                "peer-client-cert-auth", null, "Requires connecting members to present a certificate from those CAs.",
                (s, v) => s.Cluster.ClientCertAuth = Switch(v)),
            new(
                "peer-cert-allowed-cn", "NAME,…", "Common names allowed in peer certificates; all by default.",
                (s, v) => s.Cluster.AllowedNames = [.. s.Cluster.AllowedNames, .. Names(v)]),
            new(
                "strict-reconfig-check", null, "Refuses member changes that would lose the majority; on by default.",
                (s, v) => s.Options.StrictReconfigCheck = Switch(v)),
            new(
                "max-learners", "N", "Maximum learners at a time; 1 by default.",
                (s, v) => s.Options.MaxLearners = (int)Number(v, 0, 16)),
            ForeignFlags.OnlySwitchedOff(
                "peer-auto-tls", "Certificates are not generated: pass --peer-cert-file and --peer-key-file."),
            ForeignFlags.Only(
                "peer-cert-allowed-hostname", "", "Callers' host names are not checked: use --peer-cert-allowed-cn."),
            ForeignFlags.Only("peer-client-cert-file", "", OneCertificate),
            ForeignFlags.Only("peer-client-key-file", "", OneCertificate),
            ForeignFlags.Only("peer-crl-file", "", "Certificate revocation lists are not supported."),
        ]).Select(flag => flag with { IsForPeers = true }),
    ];

    // As etcd: an empty name is no file.
    private static string? FileOf(string value) => value is "" ? null : value;
}
