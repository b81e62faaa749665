using System.Buffers;
using Google.Protobuf;

namespace ActorOrchestrator.Keys;

/// <summary>Values as etcd takes them.</summary>
internal static class Encoded
{
    public static ByteString Encode<T>(this ICodec<T> codec, T value)
    {
        var buffer = new ArrayBufferWriter<byte>();
        codec.Write(value, buffer);
        return ByteString.CopyFrom(buffer.WrittenSpan);
    }
}
