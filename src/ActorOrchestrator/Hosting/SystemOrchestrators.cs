using System.Collections.Concurrent;
using ActorOrchestrator.Etcd;
using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorOrchestrator.Hosting;

/// <summary>The orchestrators that have started in an actor system.</summary>
internal sealed class SystemOrchestrators : IExtension
{
    private readonly ConcurrentDictionary<string, Orchestrator> _started = new(StringComparer.Ordinal);

    private SystemOrchestrators(ActorSystem system)
    {
        // It has no timer and no wait handle, and so nothing to dispose of.
        var ended = new CancellationTokenSource();
        Ended = ended.Token;
        system.RegisterOnTermination(ended.Cancel);
    }

    /// <summary>Fires when the system has ended, so that no actor answers any more.</summary>
    public CancellationToken Ended { get; }

    public static SystemOrchestrators Of(ActorSystem system) => system.WithExtension<SystemOrchestrators, Provider>();

    public void Add(Orchestrator orchestrator) => _started[orchestrator.Name] = orchestrator;

    public Orchestrator? Find(string name) => _started.GetValueOrDefault(name);

    private sealed class Provider : ExtensionIdProvider<SystemOrchestrators>
    {
        public override SystemOrchestrators CreateExtension(ExtendedActorSystem system) => new(system);
    }
}

/// <summary>The etcd client that all parts of an actor system share.</summary>
internal sealed class SharedEtcd(Func<ActorSystem, IEtcdClient> find) : Setup
{
    public IEtcdClient ClientOf(ActorSystem system) => find(system);
}
