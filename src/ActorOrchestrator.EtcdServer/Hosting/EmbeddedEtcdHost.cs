using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Lets a server live as long as its host.</summary>
internal sealed class EmbeddedEtcdHost(EtcdServerOptions options, IHostApplicationLifetime lifetime)
    : IHostedLifecycleService
{
    private EmbeddedEtcd? _server;

    /// <summary>The server.</summary>
    /// <exception cref="InvalidOperationException">The host has not started it yet.</exception>
    public EmbeddedEtcd Server => _server ?? throw new InvalidOperationException(
        "The embedded etcd has not started yet. Call AddEmbeddedEtcd before adding services that need it.");

    /// <inheritdoc/>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        _server = await EmbeddedEtcd.StartAsync(options, cancellationToken).ConfigureAwait(false);
        _ = StopHostAfterAsync(_server.Ended);
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    // After all services, also where they stop concurrently: their last writes need the store.
    public Task StoppedAsync(CancellationToken cancellationToken) => _server?.DisposeAsync().AsTask()
        ?? Task.CompletedTask;

    // The server itself has logged why. A program whose store is gone can only be started again.
    private async Task StopHostAfterAsync(Task ended)
    {
        await ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lifetime.StopApplication();
    }
}
