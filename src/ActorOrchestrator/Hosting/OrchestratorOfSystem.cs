using Akka.Actor;

namespace ActorOrchestrator.Hosting;

/// <summary>Stands for an orchestrator that the actor system starts, so that services can be made before it.</summary>
/// <param name="name">Null for the only one.</param>
/// <param name="directory">Where it is found, once it has started.</param>
internal sealed class OrchestratorOfSystem(string? name, OrchestratorDirectory directory) : IOrchestrator
{
    public string Name => name ?? Started.Name;

    public ILeadership Leadership => Started.Leadership;

    public IActorRef Ref => Started.Ref;

    public Orchestrator Started => directory.Require(name);

    public ValueTask<TReply> AskAsync<TReply>(ICommand<TReply> command, CancellationToken cancel = default)
        where TReply : class => Started.AskAsync(command, cancel);

    public IAsyncEnumerable<OrchestratorEvent> EventsAsync(CancellationToken cancel = default) =>
        Started.EventsAsync(cancel);
}
