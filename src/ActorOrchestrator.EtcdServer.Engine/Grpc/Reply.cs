using System.Buffers;
using System.Buffers.Binary;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>A message that goes to a client: a generated one, or one whose parts are encoded already.</summary>
internal readonly struct Reply
{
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
            // The first byte says that the payload is not compressed.
            Span<byte> prefix = output.GetSpan(GrpcFrameWriter.PrefixBytes);
            prefix[0] = 0;
            BinaryPrimitives.WriteInt32BigEndian(prefix[1..], size);
            output.Advance(GrpcFrameWriter.PrefixBytes);
            _encoded.WriteTo(output);
        }

        return GrpcFrameWriter.PrefixBytes + size;
    }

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
