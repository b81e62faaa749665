using System.Globalization;
using System.Text.Json.Serialization;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.DataMigration;

/// <summary>A server that speaks the MySQL protocol, and how to log in.</summary>
/// <param name="Host">One host name or IP address.</param>
/// <param name="Port">1 to 65,535.</param>
/// <param name="User">The account's name.</param>
public sealed record DatabaseServer(string Host, int Port = 3306, string User = "") : Stored
{
    /// <summary>The account's password.</summary>
    /// <value>The default is null: no password.</value>
    public Secret? Password { get; init; }

    /// <summary>How connections are protected: <c>verify</c>, <c>verify-ca</c>, <c>required</c> (which does not verify
    /// the server), <c>off</c>, or the fingerprints of the accepted certificates, such as <c>sha256:9f86…</c>.
    /// </summary>
    /// <value>The default is null: <see cref="Security"/> decides. Without that, connections to loopback are not
    /// encrypted, and other servers are verified by the system's CAs.</value>
    public string? Tls { get; init; }

    /// <summary>The CA and the client's certificate. Requires TLS.</summary>
    /// <value>The default is null: none.</value>
    public TlsSettings? Security { get; init; }

    /// <summary>System variables that are set in each SQL session, such as <c>sql_mode</c>.</summary>
    /// <value>The default is none. Names consist of ASCII letters, digits and <c>_</c>.</value>
    public ImmutableSortedDictionary<string, string> Session
    {
        get => field ?? ImmutableSortedDictionary<string, string>.Empty;
        init;
    }

    /// <summary>The size of the largest statement that is sent to a target, in bytes.</summary>
    /// <value>The default is 0: the server's own limit. Otherwise 1,024 to 1 GiB.</value>
    public long MaxAllowedPacket { get; init; }

    /// <summary>Host and port, for messages: <c>db1:3306</c> or <c>[::1]:3306</c>.</summary>
    [JsonIgnore]
    public string Address => string.Create(
        CultureInfo.InvariantCulture, $"{(Host.Contains(':', StringComparison.Ordinal) ? $"[{Host}]" : Host)}:{Port}");

    /// <summary><see cref="Tls"/>, or what DM's fields say in its place; empty if nothing is written.</summary>
    internal string TlsMode => Security switch
    {
        _ when !string.IsNullOrWhiteSpace(Tls) => Tls,
        null => "",
        { VerifyHost: true } => TlsPolicy.Verify,
        _ => TlsPolicy.VerifyCa,
    };

    /// <summary>The settings without the client's key, which may still be encrypted.</summary>
    /// <exception cref="BinlogException">They are invalid.</exception>
    internal BinlogTlsOptions? ReadTls() =>
        TlsPolicy.Read(TlsMode, new BinlogTlsOptions { CaPem = Security?.Ca, CertificatePem = Security?.Certificate });
}

/// <summary>Certificates for TLS. They are stored with the configuration, so workers need no files.</summary>
/// <param name="Ca">The authorities that the server's certificate must come from, as PEM text; empty for those of the
/// operating system.</param>
/// <param name="Certificate">The client's certificate as PEM text; empty for none.</param>
/// <param name="Key">The private key of <paramref name="Certificate"/> as PEM text.</param>
/// <param name="VerifyHost">Whether the server's certificate must name the host, unless
/// <see cref="DatabaseServer.Tls"/> is set.</param>
public sealed record TlsSettings(
    string Ca = "", string Certificate = "", Secret? Key = null, bool VerifyHost = true) : Stored;
