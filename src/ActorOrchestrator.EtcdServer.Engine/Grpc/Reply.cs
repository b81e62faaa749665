using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>A message that goes to a client: a generated one, or one whose parts are encoded already.</summary>
internal readonly struct Reply
{
    // Small enough to stay in the processor's cache, and for the other streams of a connection not to wait for long.
    private const int PartBytes = 64 << 10;

    private readonly IMessage? _message;
    private readonly IEncodedMessage? _encoded;

    /// <summary>Wraps a generated message. It must not change any more.</summary>
    public Reply(IMessage message) => _message = message;

    /// <summary>Wraps a message that writes itself.</summary>
    public Reply(IEncodedMessage encoded) => _encoded = encoded;

    /// <summary>How many bytes it takes, without the prefix of gRPC.</summary>
    public int CalculateSize() => _encoded?.Size ?? _message!.CalculateSize();

    /// <summary>Writes it as a frame of gRPC.</summary>
    /// <returns>How many bytes that took.</returns>
    public int WriteFrameTo(IBufferWriter<byte> output)
    {
        int size = CalculateSize();
        if (_encoded is null)
        {
            GrpcFrameWriter.Write(output, _message!, size);
        }
        else
        {
            WritePrefix(output, size);
            _encoded.WriteTo(output);
        }

        return GrpcFrameWriter.PrefixBytes + size;
    }

    /// <summary>Writes it as a frame of gRPC. A large one goes in parts, each when the last has been taken: so it is
    /// never in memory as a whole, and the streams of a connection take turns.</summary>
    /// <returns>How many bytes the frame has.</returns>
    /// <exception cref="OperationCanceledException">The client has gone.</exception>
    public ValueTask<int> WriteFrameAsync(PipeWriter output) => _encoded is IPartedMessage { Size: > PartBytes } large
        ? WritePartsAsync(large, output)
        : new(WriteFrameTo(output));

    /// <summary>The generated message.</summary>
    /// <param name="reader">Reads it, if it is encoded already.</param>
    public IMessage ToMessage(MessageParser reader)
    {
        if (_encoded is null)
        {
            return _message!;
        }

        var bytes = new ArrayBufferWriter<byte>(Math.Max(1, _encoded.Size));
        _encoded.WriteTo(bytes);
        return reader.ParseFrom(bytes.WrittenSpan);
    }

    /// <summary>Writes it, without the prefix of gRPC.</summary>
    public void WriteTo(IBufferWriter<byte> output)
    {
        if (_encoded is not null)
        {
            _encoded.WriteTo(output);
        }
        else
        {
            _message!.WriteTo(output);
        }
    }

    private static async ValueTask<int> WritePartsAsync(IPartedMessage message, PipeWriter output)
    {
        WritePrefix(output, message.Size);
        for (int position = 0; (position = message.WritePart(output, position, PartBytes)) != 0;)
        {
            // Not cancelled by a deadline: a status must not follow half a message.
            if ((await output.FlushAsync(CancellationToken.None).ConfigureAwait(false)).IsCompleted)
            {
                throw new OperationCanceledException("The client disconnected.");
            }
        }

        return GrpcFrameWriter.PrefixBytes + message.Size;
    }

    // The first byte says that the payload is not compressed.
    private static void WritePrefix(IBufferWriter<byte> output, int size)
    {
        Span<byte> prefix = output.GetSpan(GrpcFrameWriter.PrefixBytes);
        prefix[0] = 0;
        BinaryPrimitives.WriteInt32BigEndian(prefix[1..], size);
        output.Advance(GrpcFrameWriter.PrefixBytes);
    }
}

/// <summary>A message in the encoding of protobuf that is not a generated class, because it is large or sent often.
/// </summary>
internal interface IEncodedMessage
{
    /// <summary>How many bytes <see cref="WriteTo"/> writes.</summary>
    int Size { get; }

    /// <summary>Writes the message. May be called by any thread, and more than once.</summary>
    void WriteTo(IBufferWriter<byte> output);
}

/// <summary>An encoded message that can be written piece by piece.</summary>
internal interface IPartedMessage : IEncodedMessage
{
    /// <summary>Writes the next part.</summary>
    /// <param name="output">Gets it.</param>
    /// <param name="position">0 for the first part, else what the last call has returned.</param>
    /// <param name="bytes">About how large the part is to be; more than 0.</param>
    /// <returns>The position of the next part; 0 after the last.</returns>
    int WritePart(IBufferWriter<byte> output, int position, int bytes);
}
