namespace ActorOrchestrator.MySql.Wire;

/// <summary>The protocol's packets on a stream: three bytes of length, a sequence number, the payload.</summary>
internal sealed class PacketChannel(Stream stream, TimeProvider clock) : IDisposable
{
    /// <summary>A payload of this length continues in the next packet.</summary>
    private const int FullBytes = 0xffffff;

    private readonly byte[] _buffer = new byte[1 << 16];
    private readonly byte[] _header = new byte[4];
    private Stream _stream = stream;
    private Memory<byte> _unread;
    private byte _sequence;

    /// <summary>How long to wait for more bytes. The time between two reads of the caller does not count.</summary>
    public TimeSpan SilenceMax { get; set; } = Timeout.InfiniteTimeSpan;

    /// <summary>Semi-synchronous servers restart their sequence numbers at times that differ by version.</summary>
    public bool ChecksSequence { get; set; } = true;

    /// <summary>Continues inside another stream. Bytes that came before TLS must not pass as protected.</summary>
    public T Wrap<T>(Func<Stream, T> wrap)
        where T : Stream
    {
        T outer = _unread.IsEmpty ? wrap(_stream) : throw BinlogException.Corrupt("data came before the TLS handshake");
        _stream = outer;
        return outer;
    }

    /// <summary>Reads a payload that is not empty; an error packet is thrown.</summary>
    public async ValueTask<byte[]> ReadAsync(int bytesMax, CancellationToken cancellation)
    {
        List<byte[]>? parts = null;
        for (long total = 0; ;)
        {
            await FillAsync(_header, cancellation).ConfigureAwait(false);
            int length = _header[0] | (_header[1] << 8) | (_header[2] << 16);
            total += length;
            byte[] part = total <= bytesMax
                ? GC.AllocateUninitializedArray<byte>(length)
                : throw BinlogException.TooLarge("A packet", total, bytesMax);
            await FillAsync(part, cancellation).ConfigureAwait(false);
            if (parts is null && part is [0xff, ..])
            {
                throw ServerErrors.Of(part);
            }

            if (total == 0 || (_header[3] != _sequence++ && ChecksSequence))
            {
                throw BinlogException.Corrupt("a packet is empty or out of order");
            }

            if (length < FullBytes)
            {
                return parts is null ? part : Join([.. parts, part], (int)total);
            }

            (parts ??= []).Add(part);
        }
    }

    public Task CommandAsync(byte[] payload, CancellationToken cancellation)
    {
        _sequence = 0;
        return WriteAsync(payload, cancellation);
    }

    public async Task WriteAsync(byte[] payload, CancellationToken cancellation)
    {
        for (int at = 0; at <= payload.Length; at += FullBytes)
        {
            int length = Math.Min(FullBytes, payload.Length - at);
            byte[] packet = [.. Little.Bytes((ulong)length, 3), _sequence++, .. payload.AsSpan(at, length)];
            await TransferAsync(packet, isWrite: true, cancellation).ConfigureAwait(false);
        }
    }

    public void Dispose() => _stream.Dispose();

    private async ValueTask FillAsync(Memory<byte> target, CancellationToken cancellation)
    {
        while (!target.IsEmpty)
        {
            if (_unread.IsEmpty)
            {
                int read = await TransferAsync(_buffer, isWrite: false, cancellation).ConfigureAwait(false);
                _unread = read > 0 ? _buffer.AsMemory(0, read) : throw Lost("The server closed the connection.");
            }

            int count = Math.Min(target.Length, _unread.Length);
            _unread[..count].CopyTo(target);
            _unread = _unread[count..];
            target = target[count..];
        }
    }

    private async ValueTask<int> TransferAsync(byte[] bytes, bool isWrite, CancellationToken cancellation)
    {
        using var silence = new CancellationTokenSource(SilenceMax, clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(silence.Token, cancellation);
        try
        {
            if (!isWrite)
            {
                return await _stream.ReadAsync(bytes, either.Token).ConfigureAwait(false);
            }

            await _stream.WriteAsync(bytes, either.Token).ConfigureAwait(false);
            return bytes.Length;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw Lost(FormattableString.Invariant($"The server was silent for {SilenceMax.TotalSeconds} s."));
        }
        catch (IOException error)
        {
            throw Lost($"The connection was lost: {error.GetBaseException().Message.TrimEnd('.')}.", error);
        }
    }

    private static BinlogException Lost(string why, Exception? cause = null) =>
        new(BinlogErrorKind.ConnectionLost, why + " Check the server and the network.", cause);

    private static byte[] Join(byte[][] parts, int total)
    {
        byte[] whole = GC.AllocateUninitializedArray<byte>(total);
        foreach ((int index, byte[] part) in parts.Index())
        {
            part.CopyTo(whole, index * FullBytes);
        }

        return whole;
    }
}
