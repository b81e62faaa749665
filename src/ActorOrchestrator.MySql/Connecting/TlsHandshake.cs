using System.Net.Security;
using System.Security.Authentication;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>Switches a connection to TLS and verifies the server.</summary>
internal static class TlsHandshake
{
    public static async Task RunAsync(
        PacketChannel channel, string host, BinlogTlsOptions tls, TlsAdvice advice, CancellationToken cancellation)
    {
        var certificates = TlsCertificates.Load(tls);
        string name = string.IsNullOrEmpty(tls.ServerName) ? host : tls.ServerName;
        try
        {
            await channel.Wrap(inner => new SslStream(inner))
                .AuthenticateAsClientAsync(certificates.ClientOptions(name), cancellation).ConfigureAwait(false);
        }
        catch (AuthenticationException error)
        {
            throw certificates.RefusalOf(name, advice, error) ?? new BinlogException(
                BinlogErrorKind.TlsFailed, $"The TLS handshake failed: {error.GetBaseException().Message}", error);
        }
    }
}
