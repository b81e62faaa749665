using System.IO.Pipelines;
using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Connections;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>The readable side of a connection with TLS. Kestrel gets it in the place of the socket's.</summary>
/// <remarks><para>Kestrel's own TLS needs services that only ASP.NET's hosting has.</para></remarks>
internal sealed class TlsPipe : IDuplexPipe
{
    private readonly SslStream _tls;

    private TlsPipe(SslStream tls)
    {
        _tls = tls;
        Input = PipeReader.Create(tls, new StreamPipeReaderOptions(leaveOpen: true));
        Output = PipeWriter.Create(tls, new StreamPipeWriterOptions(leaveOpen: true));
    }

    /// <inheritdoc/>
    public PipeReader Input { get; }

    /// <inheritdoc/>
    public PipeWriter Output { get; }

    /// <summary>Secures a connection, and notes who the client is if it has a certificate.</summary>
    /// <param name="connection">It has TLS afterwards.</param>
    /// <param name="certificates">The server's.</param>
    /// <param name="refused">Is told of a client that may not come in.</param>
    /// <param name="cancelled">Gives up.</param>
    /// <returns>Whether client and server have agreed on HTTP/2.</returns>
    /// <exception cref="IOException">They agree on nothing, or the client may not come in, or has gone.</exception>
    public static async Task<bool> SecureAsync(
        ConnectionContext connection,
        IServerCertificates certificates,
        RefusedClients refused,
        CancellationToken cancelled)
    {
        IDuplexPipe socket = connection.Transport;
        var tls = new ClientTls(new TwoWayStream(socket.Input.AsStream(), socket.Output.AsStream()));
        try
        {
            await tls.AuthenticateAsServerAsync(certificates.Current(), cancelled).ConfigureAwait(false);
        }
        catch (Exception e)
        {
            await tls.DisposeAsync().ConfigureAwait(false);
            if (e is AuthenticationException)
            {
                refused.Add(
                    connection.RemoteEndPoint as IPEndPoint,
                    tls.Objection ?? $"the TLS handshake failed: {e.GetBaseException().Message.TrimEnd('.')}");

                // Who never has TLS need not know its exceptions, and so not load its libraries.
                throw new IOException(e.Message, e);
            }

            throw;
        }

        if (certificates.CloseWhenRevoked(tls, Abort) is { } watched)
        {
            connection.ConnectionClosed.UnsafeRegister(_ => watched.Dispose(), null);
        }

        connection.Transport = new TlsPipe(tls);
        connection.Features.Set(CertifiedClient.Of(tls.RemoteCertificate as X509Certificate2));
        return tls.NegotiatedApplicationProtocol == SslApplicationProtocol.Http2;

        void Abort() => connection.Abort(new ConnectionAbortedException("Its cluster secret has been removed."));
    }

    /// <summary>Says goodbye, so that the client knows that nothing was cut off.</summary>
    public async Task CloseAsync()
    {
        try
        {
            await _tls.ShutdownAsync().ConfigureAwait(false);
        }
        catch (Exception e) when (e is IOException or InvalidOperationException)
        {
            // It has gone already.
        }

        await _tls.DisposeAsync().ConfigureAwait(false);
    }
}
