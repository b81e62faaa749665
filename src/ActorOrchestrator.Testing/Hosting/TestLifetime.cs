using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Keeps a host from taking the signals of the process that it shares with the tests.</summary>
internal sealed class TestLifetime : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
