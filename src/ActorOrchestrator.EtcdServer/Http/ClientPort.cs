using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Accepts the connections of one address, and sends each to where its version of HTTP is spoken.</summary>
/// <param name="listener">Bound.</param>
/// <param name="certificates">For an address with TLS; null for one without.</param>
/// <param name="isForMetrics">Whether it serves only metrics and health.</param>
/// <param name="http1">Where connections go that speak HTTP/1.1.</param>
/// <param name="http2">Where connections go that speak HTTP/2.</param>
/// <param name="places">One for each connection that may be open; more wait to be accepted.</param>
/// <param name="time">For waiting.</param>
/// <param name="refused">Is told who was turned away.</param>
/// <param name="log">Is told when accepting fails.</param>
internal sealed partial class ClientPort(
    IConnectionListener listener,
    IServerCertificates? certificates,
    bool isForMetrics,
    ConnectionQueue http1,
    ConnectionQueue http2,
    SemaphoreSlim places,
    TimeProvider time,
    RefusedClients refused,
    ILogger log) : IAsyncDisposable
{
    // Who opens a connection and says nothing has a place that others want.
    private static readonly TimeSpan Greeting = TimeSpan.FromSeconds(30);

    // Long enough for files to be closed, short enough that nobody notices.
    private static readonly TimeSpan AcceptPause = TimeSpan.FromMilliseconds(100);

    private readonly Entrance _entrance = new(
        IsSecure: certificates is not null, IPAddress.IsLoopback(((IPEndPoint)listener.EndPoint).Address),
        isForMetrics);

    private readonly CancellationTokenSource _stopped = new();
    private Task _accepting = Task.CompletedTask;

    /// <summary>What a client that speaks HTTP/2 at once begins with; no method of HTTP/1.1 does.</summary>
    private static ReadOnlySpan<byte> Preface => "PRI"u8;

    /// <summary>The port that was taken.</summary>
    public int Port => ((IPEndPoint)listener.EndPoint).Port;

    /// <summary>Begins to accept.</summary>
    public void Start() => _accepting = AcceptAsync();

    /// <summary>Accepts no more.</summary>
    public async ValueTask DisposeAsync()
    {
        await listener.UnbindAsync().ConfigureAwait(false);
        await _stopped.CancelAsync().ConfigureAwait(false);
        await _accepting.ConfigureAwait(false);
        await listener.DisposeAsync().ConfigureAwait(false);
        _stopped.Dispose();
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                await places.WaitAsync(_stopped.Token).ConfigureAwait(false);
                if (await AcceptOneAsync().ConfigureAwait(false) is not { } connection)
                {
                    return;
                }

                connection.ConnectionClosed.UnsafeRegister(
                    static places => ((SemaphoreSlim)places!).Release(), places);
                _ = SortAsync(connection);
            }
        }
        catch (OperationCanceledException) when (_stopped.IsCancellationRequested)
        {
            // It had waited for a place, or to try again.
        }
    }

    /// <returns>Null if the listener has stopped.</returns>
    private async Task<ConnectionContext?> AcceptOneAsync()
    {
        while (true)
        {
            try
            {
                return await listener.AcceptAsync().ConfigureAwait(false);
            }
            catch (SocketException e)
            {
                AcceptFailed(log, "AO-SRV-7204", e);
                await Task.Delay(AcceptPause, time, _stopped.Token).ConfigureAwait(false);
            }
        }
    }

    private async Task SortAsync(ConnectionContext connection)
    {
        ConnectionQueue? queue = null;
        using (var patience = new CancellationTokenSource(Greeting, time))
        using (_stopped.Token.UnsafeRegister(static source => ((CancellationTokenSource)source!).Cancel(), patience))
        {
            try
            {
                PipeReader input = connection.Transport.Input;
                bool isTls = await FirstByte.IsTlsAsync(input, patience.Token).ConfigureAwait(false);
                if (isTls != _entrance.IsSecure)
                {
                    refused.Add(connection.RemoteEndPoint as IPEndPoint, isTls
                        ? "it speaks https, but the address is http"
                        : "it speaks http, but the address is https");
                }

                if (certificates is null || isTls)
                {
                    bool isHttp2 = certificates is null
                        ? await IsHttp2Async(input, patience.Token).ConfigureAwait(false)
                        : await TlsPipe.SecureAsync(connection, certificates, refused, patience.Token)
                            .ConfigureAwait(false);
                    connection.Features.Set(_entrance);
                    queue = isHttp2 ? http2 : http1;
                }
            }
            catch (Exception e) when (e is OperationCanceledException or IOException)
            {
                // It said nothing for too long, has gone, or may not come in.
            }
        }

        if (queue?.TryAdd(connection) is not true)
        {
            await connection.DisposeAsync().ConfigureAwait(false);
        }
    }

    private static async Task<bool> IsHttp2Async(PipeReader input, CancellationToken cancelled)
    {
        while (true)
        {
            ReadResult read = await input.ReadAsync(cancelled).ConfigureAwait(false);
            var matched = (int)Math.Min(read.Buffer.Length, Preface.Length);
            bool fits = Fits(read.Buffer.Slice(0, matched));
            bool isDecided = !fits || matched == Preface.Length || read.IsCompleted;

            // What was not looked at is there at once for whoever reads next.
            input.AdvanceTo(read.Buffer.Start, isDecided ? read.Buffer.Start : read.Buffer.End);
            if (isDecided)
            {
                return fits && matched == Preface.Length;
            }
        }
    }

    private static bool Fits(in ReadOnlySequence<byte> beginning)
    {
        Span<byte> bytes = stackalloc byte[Preface.Length];
        beginning.CopyTo(bytes);
        return Preface.StartsWith(bytes[..(int)beginning.Length]);
    }

    [LoggerMessage(7204, LogLevel.Warning, "{Code} Cannot accept connections; retrying.")]
    private static partial void AcceptFailed(ILogger log, string code, Exception failure);
}
