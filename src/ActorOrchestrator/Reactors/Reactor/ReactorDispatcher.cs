using Akka.Actor;
using Akka.Configuration;

namespace ActorOrchestrator.Reactors.Reactor;

/// <summary>Gives each reactor a thread of its own: users' code may be slow, and must not hold up what keeps the
/// session alive.</summary>
internal static class ReactorDispatcher
{
    private const string Name = "actororchestrator-reactor-dispatcher";

    /// <summary>What an actor system must know for it.</summary>
    public static Config Config { get; } = ConfigurationFactory.ParseString($"{Name} {{ type = PinnedDispatcher }}");

    /// <summary>An actor system that was made without <see cref="Config"/> runs reactors where all its actors run.
    /// </summary>
    public static Props Choose(Props reactor, ActorSystem system) =>
        system.Dispatchers.HasDispatcher(Name) ? reactor.WithDispatcher(Name) : reactor;
}
