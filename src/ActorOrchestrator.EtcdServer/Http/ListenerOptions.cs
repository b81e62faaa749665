using System.Net.Security;
using System.Security.Authentication;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Where clients are served, and how.</summary>
internal sealed record ListenerOptions
{
    /// <summary>The host is an IP address, or <c>localhost</c>; port 0 takes a free one.</summary>
    public required ImmutableArray<EtcdEndpoint> Addresses { get; init; }

    /// <summary>Further ones, which serve only metrics and health.</summary>
    public ImmutableArray<EtcdEndpoint> MetricsAddresses { get; init; } = [];

    /// <summary>Calls that take longer are logged.</summary>
    public TimeSpan SlowCall { get; init; } = Grpc.CallLedger.DefaultSlowCall;

    /// <summary>For each address with port 0 the port that it had last, which clients may remember; 0 for none. None at
    /// all if there was no last time.</summary>
    public ImmutableArray<int> LastPorts { get; init; } = [];

    /// <summary>The clock and the timers.</summary>
    public required TimeProvider Time { get; init; }

    /// <summary>Certificates, for addresses with <c>https</c>.</summary>
    public ServerTlsFiles? Tls { get; init; }

    /// <summary>Takes the place of <see cref="Tls"/> if that is null.</summary>
    public SecretCertificates? Derived { get; init; }

    /// <summary>The largest request of the application, in bytes. gRPC lets 512 KiB more through (G3).</summary>
    public int MaxRequestBytes { get; init; } = 1_572_864;

    /// <summary>How many connections are served at a time. More wait to be accepted.</summary>
    public int MaxConnections { get; init; } = 10_000;

    /// <summary>The version that <c>/version</c> and clients are told.</summary>
    public string Version { get; init; } = EtcdVersion.Current;

    /// <summary>Whose pages may call the gateway from a browser: origins, or <c>*</c>. None by default.</summary>
    public ImmutableArray<string> CorsOrigins { get; init; } = [];

    /// <summary>Names by which clients may call the server, or <c>*</c>; see <see cref="HostNames"/>.</summary>
    public ImmutableArray<string> HostWhitelist { get; init; } = [];

    /// <summary>What clients are told to connect to. Its names are allowed, too.</summary>
    public ImmutableArray<string> AdvertisedUrls { get; init; } = [];
}

/// <summary>PEM files of a server, which are read again when they change, and how it secures connections with
/// them.</summary>
/// <param name="CertificateFile">The certificate, and those between it and its authority.</param>
/// <param name="KeyFile">Its private key, unencrypted.</param>
/// <param name="ClientCaFile">The authorities of clients: with it, only clients with a certificate are served.</param>
internal sealed record ServerTlsFiles(string CertificateFile, string KeyFile, string? ClientCaFile = null)
{
    /// <summary>The versions that clients may speak.</summary>
    public SslProtocols Versions { get; init; } = TlsRules.All;

    /// <summary>The ciphers that may be used; none for .NET's own.</summary>
    public IReadOnlyList<TlsCipherSuite> CipherSuites { get; init; } = [];
}
