using System.Runtime.InteropServices;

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
    private byte[]? _output;
    private int _unsent;
    private byte _sequence;

    /// <summary>Whether the login has agreed on MariaDB's COM_STMT_BULK_EXECUTE.</summary>
    public bool HasBulk { get; set; }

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
    public ValueTask<byte[]> ReadAsync(int bytesMax, CancellationToken cancellation)
    {
        ReadOnlySpan<byte> unread = _unread.Span;
        if (unread.Length > 4 && LengthOf(unread) is > 0 and var length
            && length <= Math.Min(bytesMax, unread.Length - 4)
            && unread[4] is not 0xff && (unread[3] == _sequence || !ChecksSequence))
        {
            _sequence++;
            _unread = _unread[(4 + length)..];
            return new(unread.Slice(4, length).ToArray());
        }

        return ReceiveAsync(bytesMax, cancellation);
    }

    public Task CommandAsync(byte[] payload, CancellationToken cancellation)
    {
        _sequence = 0;
        return WriteAsync(payload, cancellation);
    }

    public async Task WriteAsync(byte[] payload, CancellationToken cancellation)
    {
        _sequence =
            await EnqueueAsync(new Payload().WriteValue(payload), _sequence, cancellation).ConfigureAwait(false);
        await FlushAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Sends a payload, but its end only with the next ones or with <see cref="FlushAsync"/>. Another thread
    /// may read meanwhile.</summary>
    /// <returns>The sequence number behind its packets.</returns>
    public async ValueTask<byte> EnqueueAsync(Payload payload, byte sequence, CancellationToken cancellation)
    {
        using IEnumerator<ReadOnlyMemory<byte>> pieces = payload.Pieces().GetEnumerator();
        ReadOnlyMemory<byte> piece = default;
        for (long left = payload.Length; left >= 0; left -= FullBytes)
        {
            int length = (int)Math.Min(left, FullBytes);
            byte[] header = [(byte)length, (byte)(length >> 8), (byte)(length >> 16), sequence++];
            await BufferAsync(header, cancellation).ConfigureAwait(false);
            while (length > 0)
            {
                if (piece.IsEmpty)
                {
                    piece =
                        pieces.MoveNext() ? pieces.Current : throw new InvalidOperationException("A value changed.");
                }

                int count = Math.Min(length, piece.Length);
                await BufferAsync(piece[..count], cancellation).ConfigureAwait(false);
                piece = piece[count..];
                length -= count;
            }
        }

        return sequence;
    }

    public async ValueTask FlushAsync(CancellationToken cancellation)
    {
        if (_unsent > 0)
        {
            await TransferAsync(_output.AsMemory(0, _unsent), isWrite: true, cancellation).ConfigureAwait(false);
            _unsent = 0;
        }
    }

    public void Dispose() => _stream.Dispose();

    private static int LengthOf(ReadOnlySpan<byte> header) => header[0] | (header[1] << 8) | (header[2] << 16);

    private async ValueTask BufferAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellation)
    {
        _output ??= new byte[1 << 14];
        if (bytes.Length > _output.Length - _unsent)
        {
            await FlushAsync(cancellation).ConfigureAwait(false);
        }

        if (bytes.Length > _output.Length)
        {
            await TransferAsync(MemoryMarshal.AsMemory(bytes), isWrite: true, cancellation).ConfigureAwait(false);
            return;
        }

        bytes.CopyTo(_output.AsMemory(_unsent));
        _unsent += bytes.Length;
    }

    private async ValueTask<byte[]> ReceiveAsync(int bytesMax, CancellationToken cancellation)
    {
        using var parts = new LongPayload();
        byte[]? part = null;
        for (long total = 0; ;)
        {
            await FillAsync(_header, cancellation).ConfigureAwait(false);
            int length = LengthOf(_header);
            total += length;
            if (total > bytesMax)
            {
                throw BinlogException.TooLarge("A packet", total, bytesMax);
            }

            part ??= GC.AllocateUninitializedArray<byte>(length);
            await FillAsync(part.AsMemory(0, length), cancellation).ConfigureAwait(false);
            if (total == length && part is [0xff, ..])
            {
                throw ServerErrors.Of(part);
            }

            if (total == 0 || (_header[3] != _sequence++ && ChecksSequence))
            {
                throw BinlogException.Corrupt("a packet is empty or out of order");
            }

            if (total < FullBytes)
            {
                return part;
            }

            parts.Add(part, length);
            if (length < FullBytes)
            {
                return parts.Join();
            }
        }
    }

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

    private async ValueTask<int> TransferAsync(Memory<byte> bytes, bool isWrite, CancellationToken cancellation)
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
        catch (OperationCanceledException late) when (!cancellation.IsCancellationRequested)
        {
            throw Lost(FormattableString.Invariant($"The server was silent for {SilenceMax.TotalSeconds} s."), late);
        }
        catch (IOException error)
        {
            throw Lost($"The connection was lost: {error.GetBaseException().Message.TrimEnd('.')}.", error);
        }
    }

    private static BinlogException Lost(string why, Exception? cause = null) =>
        new(BinlogErrorKind.ConnectionLost, why + " Check the server and the network.", cause);
}
