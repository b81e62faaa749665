using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>One small request and its response, on a new HTTP/2 connection (RFC 9113), with blocking reads and writes.
/// </summary>
/// <remarks>Both fit into the initial window and one frame, so there is no flow control. The headers of the response
/// are skipped, so there is no HPACK decoder.</remarks>
internal static class Http2Exchange
{
    private const int FrameHeadBytes = 9;
    private const int MaxFrameBytes = 16 << 10;
    private const int MaxFrames = 64;
    private const int ConnectionId = 0;
    private const int RequestId = 1;
    private const byte EndStream = 0x1;
    private const byte Ack = 0x1;
    private const byte EndHeaders = 0x4;
    private const byte Padded = 0x8;

    /// <param name="stream">Nothing has been sent on it.</param>
    /// <param name="headers">In ASCII, with names in lower case.</param>
    /// <param name="body">Of the request.</param>
    /// <returns>The body of the response.</returns>
    /// <exception cref="IOException">The server has not answered, or not in HTTP/2.</exception>
    public static byte[] Run(Stream stream, IEnumerable<(string Name, string Value)> headers, ReadOnlySpan<byte> body)
    {
        stream.Write(
        [
            .. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8,
            .. Frame(FrameType.Settings, flags: 0, ConnectionId, []),
            .. Frame(FrameType.Headers, EndHeaders, RequestId, Encode(headers)),
            .. Frame(FrameType.Data, EndStream, RequestId, body),
        ]);
        return ReadResponse(stream);
    }

    private static byte[] ReadResponse(Stream stream)
    {
        List<byte> body = [];
        for (int frames = 0; frames < MaxFrames; frames++)
        {
            (FrameType type, byte flags, byte[] payload) = ReadFrame(stream);
            if (type is FrameType.Settings && (flags & Ack) == 0)
            {
                stream.Write(Frame(FrameType.Settings, Ack, ConnectionId, []));
            }
            else if (type is FrameType.Data)
            {
                body.AddRange((flags & Padded) == 0 ? payload : WithoutPadding(payload));
            }

            bool isLast = type is FrameType.Data or FrameType.Headers && (flags & EndStream) != 0;
            if (isLast || type is FrameType.Reset)
            {
                return [.. body];
            }
        }

        throw new IOException("its response does not end");
    }

    private static (FrameType Type, byte Flags, byte[] Payload) ReadFrame(Stream stream)
    {
        Span<byte> head = stackalloc byte[FrameHeadBytes];
        stream.ReadExactly(head);
        uint length = BinaryPrimitives.ReadUInt32BigEndian(head) >> 8;
        byte[] payload = length <= MaxFrameBytes ? new byte[length] : throw NotHttp2();
        stream.ReadExactly(payload);
        return ((FrameType)head[3], head[4], payload);
    }

    private static byte[] WithoutPadding(byte[] payload) =>
        payload is [var padding, ..] && padding < payload.Length ? payload[1..^padding] : throw NotHttp2();

    private static IOException NotHttp2() => new("it does not answer in HTTP/2");

    private static byte[] Frame(FrameType type, byte flags, int streamId, ReadOnlySpan<byte> payload)
    {
        Span<byte> head = stackalloc byte[FrameHeadBytes];
        BinaryPrimitives.WriteInt32BigEndian(head, (payload.Length << 8) | (byte)type);
        head[4] = flags;
        BinaryPrimitives.WriteInt32BigEndian(head[5..], streamId);
        return [.. head, .. payload];
    }

    // Each is a literal without indexing, with a new name and no Huffman code (RFC 7541, section 6.2.2).
    private static ReadOnlySpan<byte> Encode(IEnumerable<(string Name, string Value)> headers)
    {
        var block = new ArrayBufferWriter<byte>();
        foreach ((string name, string value) in headers)
        {
            block.Write([(byte)0]);
            WriteString(block, name);
            WriteString(block, value);
        }

        return block.WrittenSpan;
    }

    // A length from 127 on continues in further bytes, with 7 bits in each (RFC 7541, section 5.1).
    private static void WriteString(ArrayBufferWriter<byte> block, string text)
    {
        const int SevenBits = 0x7F;
        block.Write([(byte)Math.Min(text.Length, SevenBits)]);
        if (text.Length >= SevenBits)
        {
            int rest = text.Length - SevenBits;
            for (; rest > SevenBits; rest >>= 7)
            {
                block.Write([(byte)(0x80 | (rest & SevenBits))]);
            }

            block.Write([(byte)rest]);
        }

        block.Write(Encoding.ASCII.GetBytes(text));
    }

    private enum FrameType
    {
        Data = 0,
        Headers = 1,
        Reset = 3,
        Settings = 4,
    }
}
