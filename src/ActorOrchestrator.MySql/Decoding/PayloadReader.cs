using ActorOrchestrator.MySql.Wire;
using ZstdSharp;

namespace ActorOrchestrator.MySql.Decoding;

/// <summary>Decompresses a transaction of MySQL one event at a time, so that it is never whole in memory.</summary>
internal sealed class PayloadReader : IDisposable
{
    private const int CompressionField = 2;

    private readonly byte[] _header = new byte[EventHeader.SizeBytes];
    private readonly Stream _stream;
    private readonly int _bytesMax;

    public PayloadReader(ByteReader body, int bytesMax)
    {
        _bytesMax = bytesMax;
        _stream = Field(ref body, CompressionField) switch
        {
            0 => new DecompressionStream(Zlib.StreamOf(body.Rest())),
            255 => Zlib.StreamOf(body.Rest()),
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
                return null;
            }

            var header = EventHeader.Read(new(_header.AsMemory(0, read)));
            byte[] body = header.Size > _bytesMax ? throw BinlogException.TooLarge("An event", header.Size, _bytesMax)
                : header.Size < read ? throw BinlogException.Corrupt("a compressed event has a wrong length")
                : GC.AllocateUninitializedArray<byte>((int)header.Size - read);
            _stream.ReadExactly(body);
            return (header, body);
        }
        catch (Exception error) when (error is ZstdException or EndOfStreamException)
        {
            throw BinlogException.Corrupt("a transaction cannot be decompressed", error);
        }
    }

    public void Dispose() => _stream.Dispose();
}
