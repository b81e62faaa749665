using System.Threading;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Etcd;

/// <summary>The options of an etcd client.</summary>
/// <remarks>Validated when the client is created: all errors are reported at once.</remarks>
public sealed class EtcdClientOptions
{
    /// <summary>The etcd endpoints. 1 to 64 endpoints; one is enough, the others are for failover.</summary>
    public IList<EtcdEndpoint> Endpoints { get; } = [];

    /// <summary>The time limit for a call, including all retries, unless the call overrides it.</summary>
    /// <value>The default is 5 seconds; 1 millisecond to 1 day, or <see cref="Timeout.InfiniteTimeSpan"/>.</value>
    public TimeSpan CallDeadline { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>The time limit for connecting, including the TLS and HTTP/2 handshakes.</summary>
    /// <value>The default is 2 seconds; 10 milliseconds to 5 minutes.</value>
    public TimeSpan ConnectTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>The interval between keep-alive pings on a connection with calls in progress.</summary>
    /// <value>The default is 10 seconds; 1 second to 1 day. etcd closes a connection that is pinged more often than
    /// its <c>--grpc-keepalive-min-time</c>, which is 5 seconds by default.</value>
    public TimeSpan KeepAliveInterval { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>How long to wait for a response after a ping before closing the connection.</summary>
    /// <value>The default is 5 seconds; 100 milliseconds to 1 hour. Less than 1 second counts as 1 second.</value>
    public TimeSpan KeepAliveTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>Whether idle connections are pinged too.</summary>
    /// <value>The default is false: servers may treat such pings as abuse.</value>
    public bool KeepAliveWithoutCalls { get; set; }

    /// <summary>The largest message that is sent.</summary>
    /// <value>Bytes. The default is 2 MiB; 1 KiB to 2 GiB − 1. etcd itself refuses more than 1.5 MiB.</value>
    public int MaxSendBytes { get; set; } = 2 * 1024 * 1024;

    /// <summary>The largest message that is received.</summary>
    /// <value>Bytes. The default is 2 GiB − 1, because a range without a limit may be large; 64 KiB at least.</value>
    public int MaxReceiveBytes { get; set; } = int.MaxValue;

    /// <summary>How often the list of endpoints is refreshed from the cluster's members.</summary>
    /// <value>The default is null: never. 1 second to 1 day.</value>
    public TimeSpan? RefreshInterval { get; set; }

    /// <summary>
    /// The user to authenticate as; null sends no token. With a client certificate and no password, no token is sent
    /// either: the server uses the certificate's common name as the user.
    /// </summary>
    public string? User { get; set; }

    /// <summary>The user's password; never logged.</summary>
    public string? Password { get; set; }

    /// <summary>Allows sending <see cref="Password"/> to an <c>http</c> endpoint beyond loopback.</summary>
    /// <value>The default is false: such options are invalid.</value>
    public bool Insecure { get; set; }

    /// <summary>Certificates, for endpoints with <c>https</c>. An embedded etcd that is protected by the cluster secret
    /// needs none: the client uses the file that <c>AO_SECRET_KEY_FILE</c> names, or else the user's own.</summary>
    public EtcdTlsOptions Tls { get; set; } = new();

    /// <summary>The clock and the timers.</summary>
    /// <value>The default is the system clock; tests can pass a virtual one.</value>
    public TimeProvider Time { get; set; } = EtcdDefaults.Clock;

    /// <summary>Seeds the order of endpoints and the backoff jitter.</summary>
    /// <value>The default is null: a different seed in each process.</value>
    public int? Seed { get; set; }

    /// <summary>False for a test that expects each call, so that the client adds none of its own.</summary>
    internal bool DetectsElections { get; init; } = true;

    /// <summary>Receives the client's warnings.</summary>
    public ILogger Log { get; set; } = NullLogger.Instance;

    internal ClusterSecret Secret { get => field ??= ClusterSecret.Find(log: Log); set; }

    /// <summary>Whether a login at this endpoint would disclose the password to the network.</summary>
    internal bool WouldDisclosePassword(EtcdEndpoint endpoint) =>
        Password is not null && !Insecure && !endpoint.Tls && !LoopbackHosts.Contains(endpoint.Host);
}

/// <summary>Certificates for endpoints with <c>https</c>. Files are read again when they change.</summary>
public sealed class EtcdTlsOptions
{
    /// <summary>PEM file with the trusted CA certificates; null uses the system's trust store.</summary>
    public string? CaFile { get; set; }

    /// <summary>PEM file with the client's certificate; needs <see cref="KeyFile"/>.</summary>
    public string? CertificateFile { get; set; }

    /// <summary>PEM file with the client's private key, unencrypted.</summary>
    public string? KeyFile { get; set; }

    /// <summary>The name that the server's certificate must have; null is the endpoint's host.</summary>
    public string? ServerName { get; set; }
}
