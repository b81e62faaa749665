using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>A server's certificate that is derived from the cluster secret. A changed secret applies from the next
/// connection on, and a removed one ends its connections. Thread-safe.</summary>
/// <param name="secret">It has been read before, so it always has a value.</param>
/// <param name="authorityOf">Chooses the CA.</param>
/// <param name="hosts">The names and addresses of the server.</param>
/// <param name="time">For watching the secret.</param>
internal sealed class SecretCertificates(
    ClusterSecret secret, Func<SecretRing, DerivedAuthority> authorityOf, IEnumerable<string> hosts, TimeProvider time)
    : IServerCertificates
{
    private readonly Lock _gate = new();
    private readonly ImmutableArray<string> _hosts = [.. hosts, Environment.MachineName];
    private readonly SecretWatch _watch = new(secret, authorityOf, time);
    private (DerivedAuthority Authority, SslServerAuthenticationOptions Options)? _last;

    /// <summary>False for a server that has another way to know its callers.</summary>
    public bool RequiresClientCertificate { get; init; } = true;

    public DerivedAuthority Authority => authorityOf(secret.Read());

    /// <inheritdoc/>
    public SslServerAuthenticationOptions Current()
    {
        DerivedAuthority authority = Authority;
        lock (_gate)
        {
            if (_last?.Authority != authority)
            {
                _last = (authority, Create(authority));
            }

            return _last!.Value.Options;
        }
    }

    /// <inheritdoc/>
    public IDisposable? CloseWhenRevoked(SslStream connection, Action close) =>
        connection.RemoteCertificate is { } verified ? _watch.Add(verified, close) : null;

    private SslServerAuthenticationOptions Create(DerivedAuthority authority)
    {
        var options = new SslServerAuthenticationOptions
        {
            ServerCertificateContext = SslStreamCertificateContext.Create(
                authority.IssueServer(_hosts), additionalCertificates: null, offline: true),
            ApplicationProtocols = [SslApplicationProtocol.Http2, SslApplicationProtocol.Http11],
            EnabledSslProtocols = TlsRules.All,
            CertificateRevocationCheckMode = X509RevocationMode.NoCheck,
        };
        if (RequiresClientCertificate)
        {
            options.ClientCertificateRequired = true;
            options.RemoteCertificateValidationCallback = ClientTls.Accepts;
            options.CertificateChainPolicy = authority.CreatePolicy();
        }

        return options;
    }
}
