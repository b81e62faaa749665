using ActorOrchestrator.Running.Actors;
using Akka.Actor;

namespace ActorOrchestrator.Running.Watcher;

/// <summary>Streams the keys of a prefix and every change to the state. <see cref="WatchLoop"/> decides.</summary>
internal sealed class WatcherActor(WatcherSpec spec) : LoopActor(spec)
{
    public static Props Props(WatcherSpec spec) => Akka.Actor.Props.Create(() => new WatcherActor(spec));
}
