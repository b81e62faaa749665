using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>Makes the connections to one endpoint: name, socket and TLS. Thread-safe.</summary>
internal sealed class Connector(EtcdEndpoint endpoint, NetworkOptions options)
{
    private readonly SecretWatch _watch = new(options.Secret, ring => ring.Clients, options.Time);
    private uint _failures;

    public EtcdEndpoint Endpoint => endpoint;

    /// <summary>Gets the cause of each connection that could not be made.</summary>
    public Action<Exception>? OnFailure { get; init; }

    /// <param name="remote">The endpoint, or a proxy before it.</param>
    /// <param name="secures">Whether to return an <see cref="SslStream"/>. A handler that gets one does not add TLS of
    /// its own, whose options could not follow the certificate files.</param>
    /// <param name="timeout">Fires after the connect timeout.</param>
    public async ValueTask<Stream> ConnectAsync(DnsEndPoint remote, bool secures, CancellationToken timeout)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        string step = "connecting";
        try
        {
            IPAddress[] addresses = await Dns.GetHostAddressesAsync(remote.Host, timeout).ConfigureAwait(false);

            // An address that stays silent uses up the whole timeout, so each failure puts another one first.
            int first = (int)(Volatile.Read(ref _failures) % Math.Max(addresses.Length, 1));
            await socket.ConnectAsync([.. addresses[first..], .. addresses[..first]], remote.Port, timeout)
                .ConfigureAwait(false);
            var plain = new SocketStream(socket);
            step = "TLS";
            return secures ? await SecureAsync(plain, timeout).ConfigureAwait(false) : plain;
        }
        catch (Exception failure)
        {
            socket.Dispose();
            Failed(step, failure);
            throw;
        }
    }

    public void Failed(string step, Exception failure)
    {
        Interlocked.Increment(ref _failures);
        OnFailure?.Invoke(failure is OperationCanceledException
            ? new TimeoutException($"{step} took longer than {options.ConnectTimeout}")
            : failure);
    }

    private async Task<SslStream> SecureAsync(SocketStream plain, CancellationToken timeout)
    {
        // Read for each connection, so that replacing the files needs no restart.
        var files = TlsFiles.Read(options.Tls);
        plain.Certificate = files.Certificate;
        var secure = new SslStream(plain, leaveInnerStreamOpen: false);
        try
        {
            SslClientAuthenticationOptions tls =
                files.ToOptions(options.Tls.ServerName ?? endpoint.Host, options.Secret);
            await secure.AuthenticateAsClientAsync(tls, timeout).ConfigureAwait(false);

            // With certificate files, the client may not have the secret of a server that claims one.
            if (files is { Authorities: null, Certificate: null } && secure.RemoteCertificate is { } server
                && DerivedAuthority.IsClaimedBy(server))
            {
                plain.Watch = _watch.Add(server, plain.Dispose);
            }

            return secure.NegotiatedApplicationProtocol == SslApplicationProtocol.Http2
                ? secure
                : throw new AuthenticationException("the peer did not agree to HTTP/2 (ALPN h2)");
        }
        catch (Exception failure)
        {
            await secure.DisposeAsync().ConfigureAwait(false);
            if (plain.IsTls is false || (plain.IsTls is null && failure is IOException))
            {
                throw ConnectFailure.OtherScheme(endpoint, hasAnswered: plain.IsTls is false);
            }

            throw;
        }
    }
}
