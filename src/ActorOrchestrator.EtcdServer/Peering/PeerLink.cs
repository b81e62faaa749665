using System.Buffers;
using System.Buffers.Binary;
using System.Threading.Channels;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.EtcdServer.Peers;

namespace ActorOrchestrator.EtcdServer.Peering;

/// <summary>Sends frames to one member, over a connection that it opens again when it breaks. Thread-safe.</summary>
/// <remarks><para>A frame is written once or not at all. On an idle connection it is written by the thread that sends
/// it. Only echoes come back; the other member has a link of its own.</para></remarks>
internal sealed class PeerLink : IAsyncDisposable
{
    /// <summary>Bytes of a request for an echo behind its length: the kind 0 and a timestamp.</summary>
    public const int PingBytes = 1 + sizeof(long);

    // Worth a system call, and below the size of a large object.
    private const int BatchBytes = 64 << 10;

    // A buffer that one large request has grown is not kept.
    private const int BufferBytesKept = 4 << 20;

    // Null asks for an echo.
    private readonly Channel<PeerFrame?> _frames = Channel.CreateUnbounded<PeerFrame?>(
        new UnboundedChannelOptions { SingleReader = true, AllowSynchronousContinuations = true });

    private readonly CancellationTokenSource _stopped = new();
    private readonly ulong _member;
    private readonly PeerNetwork _network;
    private readonly PeerSetting _setting;
    private readonly PeerFigures.Peer _figures;
    private readonly Task _running;
    private long _bytes;
    private long _used;

    /// <summary>Begins to connect.</summary>
    public PeerLink(ulong member, PeerNetwork network, PeerSetting setting)
    {
        (_member, _network, _setting) = (member, network, setting);
        _figures = setting.Metrics.Peers.Of(member);
        _used = setting.Time.GetTimestamp();
        _running = Task.Run(RunAsync);
    }

    /// <summary>For how long it was given no frame.</summary>
    public TimeSpan Idle => _setting.Time.GetElapsedTime(Volatile.Read(ref _used));

    /// <summary>Sends a frame, unless too much waits.</summary>
    public void Send(PeerFrame frame)
    {
        Volatile.Write(ref _used, _setting.Time.GetTimestamp());
        if (Volatile.Read(ref _bytes) < _setting.BytesMax)
        {
            Interlocked.Add(ref _bytes, PeerCodec.WeightOf(frame));
            _frames.Writer.TryWrite(frame);
        }
        else
        {
            _figures.SendFailures.Increment();
        }
    }

    /// <summary>Asks for a sign of life, without which the connection is given up.</summary>
    public void Ping() => _frames.Writer.TryWrite(null);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stopped.CancelAsync().ConfigureAwait(false);
        await _running.ConfigureAwait(false);
        _stopped.Dispose();
    }

    private async Task RunAsync()
    {
        // Each failure is told once, until there was a connection again.
        HashSet<string> told = new(StringComparer.Ordinal);
        for (int attempt = 0; !_stopped.IsCancellationRequested; attempt++)
        {
            ImmutableArray<string> urls = _network.AddressesOf(_member);
            string url = urls.IsEmpty ? "" : urls[attempt % urls.Length];
            using var silence = new CancellationTokenSource(_setting.Patience, _setting.Time);
            using var over = CancellationTokenSource.CreateLinkedTokenSource(silence.Token, _stopped.Token);
            try
            {
                using Stream stream = await OpenAsync(url, over.Token).ConfigureAwait(false);
                if (told.Count > 0)
                {
                    told.Clear();
                    PeerLog.Connected(_setting.Log, _member, url);
                }

                await ServeAsync(stream, silence, over).ConfigureAwait(false);
            }
            catch (Exception failure) when (PeerSockets.IsOfConnection(failure))
            {
                _figures.SendFailures.Add(_stopped.IsCancellationRequested ? 0 : 1);
                string why = silence.IsCancellationRequested ? "it does not answer"
                    : failure is EndOfStreamException ? "it has closed the connection"
                    : failure.Message.TrimEnd('.');
                if (!_stopped.IsCancellationRequested && _network.IsMember(_member) && told.Add(why))
                {
                    PeerLog.Unreachable(_setting.Log, "AO-SRV-7211", _member, url, why);
                }
            }

            DropAll();
            await Task.Delay(_setting.HeartbeatInterval, _setting.Time, _stopped.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<Stream> OpenAsync(string url, CancellationToken over)
    {
        Stream stream = await _setting.Sockets.ConnectAsync(url, over).ConfigureAwait(false);
        try
        {
            await stream.WriteAsync(_network.GreetingAsCaller().ToBytes(), over).ConfigureAwait(false);
            (await Greeting.ReadAsync(stream, over).ConfigureAwait(false)).Demand(_network.Identity, _member);
            return stream;
        }
        catch
        {
            await stream.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    private async Task ServeAsync(Stream stream, CancellationTokenSource silence, CancellationTokenSource over)
    {
        // Closing ends whatever waits, so no read or write needs a token.
        using CancellationTokenRegistration closing = over.Token.UnsafeRegister(_ => stream.Dispose(), null);
        Task hearing = HearAsync(stream, silence), writing = WriteAsync(stream, over.Token);
        Task first = await Task.WhenAny(hearing, writing).ConfigureAwait(false);
        await over.CancelAsync().ConfigureAwait(false);
        Ping();
        await Task.WhenAll(hearing, writing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first.ConfigureAwait(false);
    }

    private async Task HearAsync(Stream stream, CancellationTokenSource silence)
    {
        byte[] echo = new byte[sizeof(long)];
        while (true)
        {
            silence.CancelAfter(_setting.Patience);
            await stream.ReadExactlyAsync(echo, CancellationToken.None).ConfigureAwait(false);
            if (BinaryPrimitives.ReadInt64LittleEndian(echo) is not 0 and var sent)
            {
                _figures.RoundTrip.Add(_setting.Time.GetElapsedTime(sent));
            }
        }
    }

    private async Task WriteAsync(Stream stream, CancellationToken over)
    {
        var output = new ArrayBufferWriter<byte>();
        while (await _frames.Reader.WaitToReadAsync(CancellationToken.None).ConfigureAwait(false))
        {
            over.ThrowIfCancellationRequested();
            while (output.WrittenCount < BatchBytes && _frames.Reader.TryRead(out PeerFrame? frame))
            {
                Write(frame, output);
            }

            _figures.Sent.Add(output.WrittenCount);
            await stream.WriteAsync(output.WrittenMemory, CancellationToken.None).ConfigureAwait(false);
            output.ResetWrittenCount();
            output = output.Capacity > BufferBytesKept ? new() : output;
        }
    }

    private void Write(PeerFrame? frame, ArrayBufferWriter<byte> output)
    {
        if (frame is not null)
        {
            Interlocked.Add(ref _bytes, -PeerCodec.WeightOf(frame));
            PeerCodec.Write(frame, output);
            return;
        }

        var ping = new Storage.ByteWriter(output.GetSpan(PeerCodec.PrefixBytes + PingBytes));
        ping.Int32(PingBytes);
        ping.Byte(0);
        ping.Int64(_setting.Time.GetTimestamp());
        output.Advance(PeerCodec.PrefixBytes + PingBytes);
    }

    private void DropAll()
    {
        while (_frames.Reader.TryRead(out PeerFrame? frame))
        {
            Interlocked.Add(ref _bytes, frame is null ? 0 : -PeerCodec.WeightOf(frame));
        }

        _network.OnLost(_member);
    }
}
