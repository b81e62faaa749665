using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;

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
        Tls = TlsOf(server),
        TlsAdvice = TlsAdvice.ServerFile,

        // The key is needed only without TLS, which means loopback or tls: off.
        AllowPublicKeyRetrieval = true,
    };

    /// <summary>What is written about TLS; null for nothing.</summary>
    public static BinlogTlsOptions? TlsOf(DatabaseServer server) =>
        server.ReadTls() is { } tls ? tls with { KeyPem = server.Security?.Key?.Reveal() } : null;
}
