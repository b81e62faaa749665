using ActorOrchestrator.Running.Loops;

namespace ActorOrchestrator.Api.Options;

/// <summary>An actor of the application that lives below an orchestrator.</summary>
/// <param name="Name">Unique in the orchestrator.</param>
/// <param name="Make">Says what it is made of, from the container if there is one.</param>
internal sealed record ShellRegistration(string Name, Func<IServiceProvider?, LoopSpec> Make);
