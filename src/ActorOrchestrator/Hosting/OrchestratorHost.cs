using ActorOrchestrator.Configuration;
using Akka.Actor;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Hosting;

/// <summary>Starts the orchestrators of a host, and drains them before the actor system stops: all at once, since the
/// time of a host that stops is short.</summary>
internal sealed class OrchestratorHost(IServiceProvider services, OrchestratorDirectory directory)
    : IHostedLifecycleService
{
    private ImmutableArray<Orchestrator> _started = [];
    private ActorSystem? _system;
    private CoordinatedShutdown? _shutdown;

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        directory.RequireOneSystem();
        _system = services.GetRequiredService<ActorSystem>();
        _shutdown = CoordinatedShutdown.Get(_system);
        UnknownSections.ThrowIfAny(
            services.GetService<IConfiguration>(), [.. directory.Names, .. AkkaOrchestratorNames.Of(_system)]);

        // All are checked first, so that a host which is refused has written nothing.
        Orchestrator[] all =
            [.. directory.Names.Select(name => (Orchestrator)services.GetRequiredKeyedService<IOrchestrator>(name))];
        foreach (Orchestrator orchestrator in all)
        {
            await orchestrator.CheckStoreAsync(cancellationToken).ConfigureAwait(false);
            await orchestrator.CheckKindsAsync(_system).ConfigureAwait(false);
        }

        foreach (Orchestrator orchestrator in all)
        {
            orchestrator.Start(_system);
            _started = _started.Add(orchestrator);
        }
    }

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        foreach (Orchestrator orchestrator in _started)
        {
            orchestrator.MakeReactors();
        }

        return Task.CompletedTask;
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    // The token is the host's ShutdownTimeout, which other services may have used up: the drain has its own limit. A
    // host that could not start stops as well.
    public Task StopAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(_started.Select(orchestrator => orchestrator.DrainAsync()));

    // A system that the application has made has no service that waits for it. If the signal has started its shutdown,
    // the process must not exit before the node has left its cluster.
    public Task StoppedAsync(CancellationToken cancellationToken) =>
        _shutdown?.ShutdownReason is { } reason && !_system!.WhenTerminated.IsCompleted
            ? Task.WhenAny(_shutdown.Run(reason), _system.WhenTerminated)
            : Task.CompletedTask;
}
