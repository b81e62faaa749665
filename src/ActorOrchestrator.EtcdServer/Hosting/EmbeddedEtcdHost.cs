using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Storage;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Lets a server live as long as its host.</summary>
internal sealed class EmbeddedEtcdHost(
    EtcdServerOptions options, StoreGuard guard, FormerStores formerStores, IHostApplicationLifetime lifetime)
    : IHostedLifecycleService
{
    private readonly StorePlan _plan = guard.Plan;
    private EmbeddedEtcd? _server;

    /// <summary>Its data has the states of entities, and the encrypted passwords of tasks.</summary>
    public EmbeddedSecrets Secrets => new(
    [
        options.Tls?.KeyFile, options.PeerTls?.KeyFile,
        options.DataDir is { } folder ? new DataFolder(folder).Member : null,
    ]);

    public bool RunsServer => _plan.WhyNoServer is null;

    public EmbeddedEtcd? StartedServer => _server;

    /// <summary>The server.</summary>
    /// <exception cref="InvalidOperationException">The host has not started it yet.</exception>
    public EmbeddedEtcd Server => _server ?? throw new InvalidOperationException(_plan.WhyNoServer is { } reason
        ? $"This process runs no embedded etcd: {reason}."
        : "The embedded etcd has not started yet. Call AddEmbeddedEtcd before adding services that need it.");

    /// <exception cref="InvalidOperationException">The host has not started its server yet.</exception>
    public EmbeddedAccess Access
    {
        get
        {
            if (_plan is not { WhyNoServer: null, Members: null })
            {
                return new EmbeddedAccess(_plan.Members);
            }

            // A call inside the process has no certificate to name its user. Other members are reached by the pool.
            var thread = new OwnThreadQueue("etcd keep-alives");
            bool needsNoSocket = Server.IsOnlyMember && options.Tls is not { ClientCertAuth: true };
            return new EmbeddedAccess(Server.Address)
            {
                Open = needsNoSocket
                    ? isForLeases => Server.OpenTransport(isForLeases ? thread : null, leavesCallersThread: true)
                    : null,
            };
        }
    }

    /// <inheritdoc/>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (_plan.WhyNoServer is { } reason)
        {
            ServerLog.NoServer(options.Log, reason);
            return;
        }

        _server = await EmbeddedEtcd.StartAsync(options, cancellationToken).ConfigureAwait(false);
        if (options.IsForOrchestrator && _server.IsOnlyMember)
        {
            ServerLog.Private(options.Log);
        }

        _ = StopHostAfterAsync(_server.Ended);
    }

    // Before any service starts, because an orchestrator with a connection string may have been added first.
    public Task StartingAsync(CancellationToken cancellationToken)
    {
        formerStores.All = guard.Check(cancellationToken);
        return Task.CompletedTask;
    }

    // The orchestrators have compared the keys, which would otherwise stay in memory.
    public Task StartedAsync(CancellationToken cancellationToken)
    {
        formerStores.All = [];
        return Task.CompletedTask;
    }

    public Task StoppingAsync(CancellationToken cancellationToken) =>
        _server?.JointStop.AnnounceAsync() ?? Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    // After all services, also where they stop concurrently: their last writes need the store.
    public async Task StoppedAsync(CancellationToken cancellationToken)
    {
        if (_server is not null)
        {
            await _server.JointStop.WaitForOthersAsync().ConfigureAwait(false);
            await _server.DisposeAsync().ConfigureAwait(false);
        }
    }

    // The server itself has logged why. A program whose store is gone can only be started again.
    private async Task StopHostAfterAsync(Task ended)
    {
        await ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lifetime.StopApplication();
    }
}
