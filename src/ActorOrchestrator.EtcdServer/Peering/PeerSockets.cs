using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.EtcdServer.Http;

namespace ActorOrchestrator.EtcdServer.Peering;

/// <summary>Makes the connections between members, with TLS where their addresses say https.</summary>
/// <param name="certificates">Shown to callers and to those who are called; null without TLS.</param>
/// <param name="allowedNames">The common names that callers may have; none allows all.</param>
internal sealed class PeerSockets(IServerCertificates? certificates, ImmutableArray<string> allowedNames)
{
    /// <summary>Whether an <c>http</c> URL of another member is called with TLS too.</summary>
    public bool CallsOnlyWithTls { get; init; }

    /// <summary>Whether an exception only says that a connection has failed, or must not be used.</summary>
    public static bool IsOfConnection(Exception failure) => failure is IOException or SocketException
        or InvalidDataException or OperationCanceledException or ObjectDisposedException;

    /// <summary>Begins to listen.</summary>
    /// <exception cref="ServerException">The address cannot be used.</exception>
    public Socket Listen(EtcdEndpoint address)
    {
        if (address.Tls && certificates is null)
        {
            throw new ServerException("AO-SRV-7210", $"{address} needs a peer certificate, but none is configured.");
        }

        Socket? socket = null;
        try
        {
            IPAddress ip = address.Host is "localhost" ? IPAddress.Loopback : IPAddress.Parse(address.Host);
            socket = new Socket(ip.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(ip, address.Port));
            socket.Listen();
            return socket;
        }
        catch (Exception e) when (e is FormatException or SocketException)
        {
            socket?.Dispose();
            throw new ServerException("AO-SRV-7210", $"{address}: {e.Message.TrimEnd('.')}.", e);
        }
    }

    /// <summary>Secures a connection that was accepted. The socket belongs to the stream, also if this fails.</summary>
    public Task<Stream> AcceptAsync(Socket socket, bool isTls, CancellationToken cancelled)
    {
        socket.NoDelay = true;
        var plain = new PeerStream(socket);
        return isTls ? SecureAsServerAsync(plain, cancelled) : Task.FromResult<Stream>(plain);
    }

    /// <summary>Calls a member.</summary>
    public async Task<Stream> ConnectAsync(string url, CancellationToken cancelled)
    {
        Uri address = Uri.TryCreate(url, UriKind.Absolute, out Uri? parsed) && parsed.Port > 0
            ? parsed
            : throw new InvalidDataException("that is not a URL with a host and a port");
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address.IdnHost, address.Port, cancelled).ConfigureAwait(false);
            var plain = new PeerStream(socket);
            return address.Scheme is "https" || CallsOnlyWithTls
                ? await SecureAsClientAsync(plain, address.IdnHost, cancelled).ConfigureAwait(false)
                : plain;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private async Task<Stream> SecureAsServerAsync(PeerStream plain, CancellationToken cancelled)
    {
        var tls = new ClientTls(plain);
        try
        {
            await tls.AuthenticateAsServerAsync(certificates!.Current(), cancelled).ConfigureAwait(false);
            plain.Watch = certificates.CloseWhenRevoked(tls, plain.Dispose);
            string name = CertifiedClient.Of(tls.RemoteCertificate as X509Certificate2)?.CommonName ?? "";
            return allowedNames.IsEmpty || allowedNames.Contains(name, StringComparer.Ordinal)
                ? tls
                : throw new InvalidDataException($"the common name '{name}' of its certificate is not allowed");
        }
        catch (Exception failure)
        {
            await tls.DisposeAsync().ConfigureAwait(false);
            if (failure is AuthenticationException)
            {
                throw new InvalidDataException(tls.Objection ?? WhyNoHandshake(failure), failure);
            }

            throw;
        }
    }

    private async Task<Stream> SecureAsClientAsync(PeerStream plain, string host, CancellationToken cancelled)
    {
        SslServerAuthenticationOptions own = certificates?.Current()
            ?? throw new InvalidDataException(
                "its address is https, but this member has no secret or peer certificate");
        var tls = new SslStream(plain);
        try
        {
            var options = new SslClientAuthenticationOptions
            {
                TargetHost = host,
                ClientCertificateContext = own.ServerCertificateContext,
                CertificateChainPolicy = own.CertificateChainPolicy?.Clone(),
                EnabledSslProtocols = own.EnabledSslProtocols,
                CipherSuitesPolicy = own.CipherSuitesPolicy,
            };
            if (certificates is SecretCertificates derived)
            {
                options.RemoteCertificateValidationCallback = (_, called, _, _) =>
                    derived.Authority.RequireServer(called);
            }

            await tls.AuthenticateAsClientAsync(options, cancelled).ConfigureAwait(false);
            plain.Watch = certificates.CloseWhenRevoked(tls, plain.Dispose);
            return tls;
        }
        catch (AuthenticationException failure)
        {
            await tls.DisposeAsync().ConfigureAwait(false);
            throw new InvalidDataException(WhyNoHandshake(failure), failure);
        }
    }

    private static string WhyNoHandshake(Exception failure) =>
        $"the TLS handshake failed: {failure.GetBaseException().Message.TrimEnd('.')}";
}
