using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Keeps a host away from the process that it shares with the tests: it takes no signals, and is drained
/// before its own services could do that and set the exit code.</summary>
internal sealed class TestLifetime(Func<Task> drain) : IHostLifetime, IHostedLifecycleService
{
    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => drain();

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
