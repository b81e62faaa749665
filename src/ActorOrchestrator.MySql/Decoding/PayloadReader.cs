using System.IO.Compression;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Decoding;

/// <summary>Decompresses a transaction of MySQL one event at a time, so that it is never whole in memory.</summary>
internal sealed class PayloadReader : IDisposable
{
    private const int CompressionField = 2;

    private readonly byte[] _header = new byte[EventHeader.SizeBytes];
    private readonly ReadOnlyMemoryStream _payload;
    private readonly Stream _stream;
    private readonly int _bytesMax;

    public PayloadReader(ByteReader body, int bytesMax)
    {
        _bytesMax = bytesMax;
        long? compression = Field(ref body, CompressionField);
        _payload = new ReadOnlyMemoryStream(body.Rest());
        _stream = compression switch
        {
            // The decoder accepts windows of up to 128 MiB, which is what MySQL's highest level, 22, uses.
            0 => new ZstandardStream(_payload, CompressionMode.Decompress),
            255 => _payload,
            _ => throw new BinlogException(
                BinlogErrorKind.Unsupported,
                "A transaction has an unknown compression. Run SET GLOBAL binlog_transaction_compression = OFF."),
        };
    }

    /// <summary>Reads a list of (id, length, value) up to the id 0, and returns the number of one id.</summary>
    public static long? Field(ref ByteReader body, int wanted)
    {
        long? found = null;
        while (!body.IsEmpty && body.Packed() is not 0 and long id)
        {
            var value = new ByteReader(body.PackedBytes());
            found = id == wanted ? value.Packed() : found;
        }

        return found;
    }

    public (EventHeader Header, byte[] Body)? Next()
    {
        try
        {
            int read = _stream.ReadAtLeast(_header, _header.Length, throwOnEndOfStream: false);
            if (read == 0)
            {
                // ZstandardStream ends without an error at bytes that do not start a frame, and leaves them unread.
                // They may be a damaged frame, whose events would be lost.
                return _payload.Position == _payload.Length
                    ? null
                    : throw BinlogException.Corrupt("a transaction cannot be decompressed");
            }

            var header = EventHeader.Read(new(_header.AsMemory(0, read)));
            byte[] body = header.Size > _bytesMax ? throw BinlogException.TooLarge("An event", header.Size, _bytesMax)
                : header.Size < read ? throw BinlogException.Corrupt("a compressed event has a wrong length")
                : GC.AllocateUninitializedArray<byte>((int)header.Size - read);
            _stream.ReadExactly(body);
            return (header, body);
        }
        catch (Exception error) when (error is InvalidDataException or IOException)
        {
            throw BinlogException.Corrupt("a transaction cannot be decompressed", error);
        }
    }

    public void Dispose() => _stream.Dispose();
}
