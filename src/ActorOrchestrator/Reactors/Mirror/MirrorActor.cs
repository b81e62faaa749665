using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Reactors.Mirror;

/// <summary>Follows the keys of a prefix for an application's watch, or for a member's jobs. <see cref="MirrorLoop"/>
/// has the logic, <see cref="MirrorProtocol"/> the messages.</summary>
/// <remarks>
/// <para><b>Receives.</b> Pages and changes from its WatcherActor.</para>
/// <para><b>Sends.</b> Receipts to the WatcherActor. Its reader is a function.</para>
/// <para><b>Failure.</b> A WatcherActor that throws is replaced, and lists all keys again.</para>
/// </remarks>
internal sealed class MirrorActor(MirrorSpec spec) : LoopActor(spec)
{
    public static Props Props(MirrorSpec spec) =>
        Akka.Actor.Props.Create(() => new MirrorActor(spec)).WithDeploy(Deploy.Local);
}
