using System.Buffers;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>Copies requests of clients in the process, who may change theirs afterwards.</summary>
internal static class InProcessRequest
{
    /// <summary>Makes a copy, as it would come out of a socket.</summary>
    /// <exception cref="GrpcFrameException">It is larger than a server takes.</exception>
    public static IMessage Copy(IMessage message, MessageParser parser, int maxMessageBytes)
    {
        int size = message.CalculateSize();
        if (size > maxMessageBytes)
        {
            throw new GrpcFrameException(
                GrpcStatusCode.ResourceExhausted,
                $"grpc: received message larger than max ({size} vs. {maxMessageBytes})");
        }

        byte[] bytes = ArrayPool<byte>.Shared.Rent(size);
        try
        {
            message.WriteTo(bytes.AsSpan(0, size));
            return parser.ParseFrom(bytes, 0, size);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(bytes);
        }
    }
}
