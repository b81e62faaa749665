using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;

namespace ActorOrchestrator.Etcd.Channels.H2;

/// <summary>Makes connections: name, socket, TLS, and the greeting of HTTP/2.</summary>
internal static class H2Connector
{
    /// <summary>Connects, and waits until the peer has shown that it speaks HTTP/2.</summary>
    /// <param name="endpoint">Where to.</param>
    /// <param name="options">Of the transport.</param>
    /// <param name="blocks">Whether to do without the thread pool: each step then blocks a thread of its own, and so do
    /// the reads of the link.</param>
    /// <param name="closing">Gives up.</param>
    /// <returns>A link whose unread bytes begin with the peer's SETTINGS.</returns>
    /// <exception cref="TimeoutException">It took longer than <see cref="H2TransportOptions.ConnectTimeout"/>.
    /// </exception>
    public static async Task<H2Link> ConnectAsync(
        EtcdEndpoint endpoint, H2TransportOptions options, bool blocks, CancellationToken closing)
    {
        TimeProvider time = blocks ? ThreadTimers.For(options.Time) : options.Time;
        using var timeout = new CancellationTokenSource(options.ConnectTimeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, closing);
        var progress = new Progress();
        try
        {
            IPAddress[] addresses = IPAddress.TryParse(endpoint.Host, out IPAddress? address)
                ? [address]
                : await ResolveAsync(endpoint.Host, options, blocks, either.Token).ConfigureAwait(false);
            return await AddressRace.RunAsync(
                addresses,
                (one, stop) => blocks ? OwnThread.RunAsync(() => TryAsync(one, stop)).Unwrap() : TryAsync(one, stop),
                time,
                either.Token).ConfigureAwait(false);
        }
        catch (Exception e) when (timeout.IsCancellationRequested && !closing.IsCancellationRequested)
        {
            throw new TimeoutException($"{progress.Waiting} took longer than {options.ConnectTimeout}", e);
        }

        Task<H2Link> TryAsync(IPAddress address, CancellationToken stop) =>
            ConnectAsync(address, endpoint, options.Tls, blocks, progress, stop);
    }

    private static Task<IPAddress[]> ResolveAsync(
        string host, H2TransportOptions options, bool blocks, CancellationToken cancellationToken)
    {
        if (options.Resolve is { } resolve)
        {
            return resolve(host, cancellationToken);
        }

        return blocks
            ? OwnThread.RunAsync(() => Dns.GetHostAddresses(host)).WaitAsync(cancellationToken)
            : Dns.GetHostAddressesAsync(host, cancellationToken);
    }

    private static async Task<H2Link> ConnectAsync(
        IPAddress address, EtcdEndpoint endpoint, EtcdTlsOptions tls, bool blocks, Progress progress,
        CancellationToken cancellationToken)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        H2Link? link = null;
        try
        {
            socket.NoDelay = true;
            var remote = new IPEndPoint(address, endpoint.Port);
            using CancellationTokenRegistration unblock = blocks ? cancellationToken.Register(socket.Dispose) : default;
            if (blocks)
            {
#pragma warning disable CA1849 // ConnectAsync would complete on the thread pool.
                socket.Connect(remote);
#pragma warning restore CA1849
            }
            else
            {
                await socket.ConnectAsync(remote, cancellationToken).ConfigureAwait(false);
            }

            var plain = new SocketStream(socket, blocks);
            if (endpoint.Tls)
            {
                progress.Waiting = "TLS";
                link = await SecureAsync(endpoint, tls, plain, cancellationToken).ConfigureAwait(false);
            }
            else
            {
                link = new H2Link(socket, plain, certificate: null);
            }

            progress.Waiting = "the peer's HTTP/2 preface";
            await GreetAsync(endpoint, link, cancellationToken).ConfigureAwait(false);
            return link;
        }
        catch
        {
            link?.Dispose();
            socket.Dispose();
            throw;
        }
    }

    private static async Task<H2Link> SecureAsync(
        EtcdEndpoint endpoint, EtcdTlsOptions tls, SocketStream plain, CancellationToken cancellationToken)
    {
        // Read for each connection: who replaces the files does not restart the client.
        var files = TlsFiles.Read(tls);
        var secure = new SslStream(plain, leaveInnerStreamOpen: false);
        try
        {
            SslClientAuthenticationOptions options = files.ToOptions(tls.ServerName ?? endpoint.Host);
            await secure.AuthenticateAsClientAsync(options, cancellationToken).ConfigureAwait(false);
            return secure.NegotiatedApplicationProtocol == SslApplicationProtocol.Http2
                ? new H2Link(plain.Socket, secure, files.Certificate)
                : throw new AuthenticationException("the peer did not agree to HTTP/2 (ALPN h2)");
        }
        catch (Exception e)
        {
            await secure.DisposeAsync().ConfigureAwait(false);
            files.Certificate?.Dispose();
            if (plain.IsTls is false || (plain.IsTls is null && e is IOException))
            {
                throw ConnectFailure.OtherScheme(endpoint, hasAnswered: plain.IsTls is false);
            }

            throw;
        }
    }

    private static async Task GreetAsync(EtcdEndpoint endpoint, H2Link link, CancellationToken cancellationToken)
    {
        var greeting = new PooledBuffer();
        try
        {
            FrameWriter.WriteGreeting(greeting);
            await link.Stream.WriteAsync(greeting.Memory, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            greeting.Release();
        }

        while (!PeerGreeting.Check(link.Unread.Span))
        {
            if (!await TryFillAsync(link, cancellationToken).ConfigureAwait(false))
            {
                throw endpoint.Tls || !link.Unread.IsEmpty
                    ? new H2Exception(
                        H2ErrorCode.ConnectError, "the peer closed the connection before the HTTP/2 preface")
                    : ConnectFailure.OtherScheme(endpoint, hasAnswered: false);
            }
        }
    }

    // Who closes the connection before reading all of our greeting resets it, which means the same.
    private static async Task<bool> TryFillAsync(H2Link link, CancellationToken cancellationToken)
    {
        try
        {
            return await link.FillAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (IOException e)
            when (e.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionReset })
        {
            return false;
        }
    }

    private sealed class Progress
    {
        public string Waiting { get; set; } = "connecting";
    }
}
