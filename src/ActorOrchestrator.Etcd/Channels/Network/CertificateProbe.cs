using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>Finds out which certificates a new connection would use. An open connection keeps those that it began
/// with, so it shows neither a renewal nor an expiry.</summary>
internal sealed class CertificateProbe(NetworkOptions options)
{
    /// <returns>Null if no connection can be made. The calls of the client report why.</returns>
    public async Task<ImmutableArray<CertificateValidity>?> ReadAsync(EtcdEndpoint endpoint, CancellationToken stop)
    {
        try
        {
            using var timeout = new CancellationTokenSource(options.ConnectTimeout, options.Time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stop);
            using var tls = (SslStream)await new Connector(endpoint, options)
                .ConnectAsync(new DnsEndPoint(endpoint.Host, endpoint.Port), secures: true, either.Token)
                .ConfigureAwait(false);
            return Describe(tls.RemoteCertificate, isClient: false)
                .AddRange(Describe(tls.LocalCertificate, isClient: true));
        }
        catch (Exception failure) when (!stop.IsCancellationRequested
            && failure is IOException or SocketException or AuthenticationException or OperationCanceledException)
        {
            return null;
        }
    }

    private static ImmutableArray<CertificateValidity> Describe(X509Certificate? certificate, bool isClient) =>
        certificate is X509Certificate2 known
            ? [new CertificateValidity(known.Subject, new DateTimeOffset(known.NotAfter.ToUniversalTime()), isClient)]
            : [];
}

/// <summary>Until when a certificate is valid.</summary>
internal sealed record CertificateValidity(string Subject, DateTimeOffset NotAfter, bool IsClient);
