using System.Buffers.Binary;
using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Serialization;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Cluster.Owning;

/// <summary>Carries an <see cref="OwnerEnvelope"/>: its kind is the manifest; the bytes are its id and its body.
/// </summary>
internal sealed class OwnerSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    public override int Identifier => 0x414f31;

    /// <summary>Encodes here, where a failure can be answered: Akka.Remote would only log it.</summary>
    /// <exception cref="Exception">Whatever the serializer of an input throws, or the message is too large.</exception>
    public static OwnerEnvelope Pack(ExtendedActorSystem system, object message)
    {
        if (message is SendInput input)
        {
            Serializer serializer = system.Serialization.FindSerializerFor(input.Payload);
            message = new PackedInput(
                serializer.Identifier,
                Serialization.ManifestFor(serializer, input.Payload),
                system.Serialization.Serialize(input.Payload),
                input.Reactor,
                input.Trace);
        }

        OwnerEnvelope envelope = OwnerCodec.Encode(message);
        const string Frame = "akka.remote.dot-netty.tcp.maximum-frame-size";
        long most = (system.Settings.Config.GetByteSize(Frame, null) ?? int.MaxValue) - Limits.FrameReserveBytes;
        return envelope.Body.Length <= most
            ? envelope
            : throw new SerializationException($"It needs {envelope.Body.Length} bytes, and {Frame} allows {most}.");
    }

    /// <exception cref="Exception">Whatever the serializer of an input throws, or the message is unknown.</exception>
    public static object Unpack(ActorSystem system, OwnerEnvelope envelope) => OwnerCodec.Decode(envelope) switch
    {
        PackedInput input => new SendInput(
            system.Serialization.Deserialize(input.Bytes, input.Serializer, input.Manifest), input.Reactor)
        {
            Trace = input.Trace,
        },
        var other => other,
    };

    public override string Manifest(object o) => ((OwnerEnvelope)o).Kind;

    public override byte[] ToBinary(object obj)
    {
        var envelope = (OwnerEnvelope)obj;
        byte[] bytes = new byte[sizeof(long) + envelope.Body.Length];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, envelope.Id);
        envelope.Body.CopyTo(bytes, sizeof(long));
        return bytes;
    }

    public override object FromBinary(byte[] bytes, string manifest) => bytes.Length >= sizeof(long)
        ? new OwnerEnvelope(BinaryPrimitives.ReadInt64LittleEndian(bytes), manifest, [.. bytes.AsSpan(sizeof(long))])
        : throw new SerializationException("A message of an owner proxy is too short.");
}
