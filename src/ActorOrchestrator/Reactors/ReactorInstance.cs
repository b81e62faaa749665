using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Reactors;

/// <summary>A reactor, and the scope of the container that its services come from.</summary>
internal sealed record ReactorInstance(IReactor Reactor, AsyncServiceScope? Scope = null);
