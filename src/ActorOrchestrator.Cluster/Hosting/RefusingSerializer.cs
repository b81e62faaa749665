using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Configuration;
using Akka.Serialization;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>Takes the place of Akka's JSON serializer on the port for direct calls, whose frames are byte arrays.
/// </summary>
/// <remarks>That serializer creates whatever type a message names, before Akka's untrusted mode drops the message.
/// </remarks>
internal sealed class RefusingSerializer(ExtendedActorSystem system) : Serializer(system)
{
    /// <summary>Akka calls this one for a serializer that has settings.</summary>
    public RefusingSerializer(ExtendedActorSystem system, Config _)
        : this(system)
    {
    }

    /// <summary>That of the JSON serializer.</summary>
    public override int Identifier => 1;

    public override bool IncludeManifest => false;

    public override byte[] ToBinary(object obj) => throw Refusal();

    public override object FromBinary(byte[] bytes, Type type) => throw Refusal();

    private static SerializationException Refusal() => new("The port for direct calls carries only byte arrays.");
}
