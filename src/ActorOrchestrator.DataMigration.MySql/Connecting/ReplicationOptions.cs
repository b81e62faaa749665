using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.MySql.Connecting;

/// <summary>Has the replication client log in as <see cref="Connections"/> does.</summary>
internal static class ReplicationOptions
{
    /// <param name="server">With decrypted secrets.</param>
    /// <param name="serverId">Unique among the server's replicas.</param>
    public static BinlogOptions Of(DatabaseServer server, uint serverId) => new()
    {
        Host = server.Host,
        Port = server.Port,
        User = server.User,
        Password = server.Password?.Reveal() ?? "",
        ServerId = serverId,
        AllowPublicKeyRetrieval = server.Security is null,
        Tls = server.Security is { } tls ? TlsOf(tls) : null,
    };

    public static BinlogTlsOptions TlsOf(TlsSettings tls) => new()
    {
        Verification = tls.VerifyHost ? TlsVerification.Identity : TlsVerification.Authority,
        CaPem = tls.Ca is "" ? null : tls.Ca,
        CertificatePem = tls.Certificate is "" ? null : tls.Certificate,
        KeyPem = tls.Key?.Reveal(),
    };
}
