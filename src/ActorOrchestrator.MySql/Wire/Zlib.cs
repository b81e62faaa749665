using System.IO.Compression;

namespace ActorOrchestrator.MySql.Wire;

/// <summary>MariaDB's compressed events and columns: a header byte, the original length, the data.</summary>
internal static class Zlib
{
    /// <summary>Deflate cannot compress more than this.</summary>
    private const long RatioMax = 1032;

    public static byte[] Inflate(ReadOnlyMemory<byte> bytes, int bytesMax)
    {
        var reader = new ByteReader(bytes);
        byte header = reader.Byte();
        long length = reader.Big(header & 7);
        if (header >> 4 != 8 || length > bytes.Length * RatioMax)
        {
            throw BinlogException.Corrupt("compressed data has an invalid header");
        }

        byte[] result = length <= bytesMax
            ? new byte[length]
            : throw BinlogException.TooLarge("Decompressed data", length, bytesMax);
        var compressed = new ReadOnlyMemoryStream(reader.Rest());
        using Stream stream = (header & 8) == 0
            ? new ZLibStream(compressed, CompressionMode.Decompress)
            : new DeflateStream(compressed, CompressionMode.Decompress);
        try
        {
            stream.ReadExactly(result);
            return stream.ReadByte() < 0 ? result : throw BinlogException.Corrupt("compressed data is too long");
        }
        catch (Exception error) when (error is InvalidDataException or IOException)
        {
            throw BinlogException.Corrupt("data cannot be decompressed", error);
        }
    }
}
