using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Entities;

/// <summary>One partition of entities. <see cref="PartitionLoop"/> has the logic.</summary>
/// <remarks>
/// <para><b>Receives.</b> Commands from its watch, direct calls, the results of handlers, and the answers to its
/// commits.</para>
/// <para><b>Sends.</b> Turns to the actors of its entities, and commits to the JobHostActor.</para>
/// <para><b>Failure.</b> The JobHostActor restarts the partition's job.</para>
/// </remarks>
internal sealed class PartitionActor(PartitionSpec spec) : LoopActor(spec)
{
    public static Props Props(PartitionSpec spec) =>
        Akka.Actor.Props.Create(() => new PartitionActor(spec)).WithDeploy(Deploy.Local);
}
