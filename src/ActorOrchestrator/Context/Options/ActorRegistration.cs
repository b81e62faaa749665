using Akka.Actor;

namespace ActorOrchestrator.Context.Options;

/// <summary>An actor of the application that lives below an orchestrator.</summary>
/// <param name="Name">Unique in the orchestrator.</param>
/// <param name="Make">Makes its Props, from the container if there is one.</param>
internal sealed record ActorRegistration(string Name, Func<IServiceProvider?, Props> Make);
