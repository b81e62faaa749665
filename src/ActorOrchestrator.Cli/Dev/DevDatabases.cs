using ActorOrchestrator.Cli.LocalServers;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>The MariaDB servers of <c>ao dev --databases</c>. Disposing stops them and deletes their data.</summary>
internal sealed class DevDatabases : IAsyncDisposable
{
    private readonly List<LocalServer> _servers = [];

    private DevDatabases()
    {
    }

    public ImmutableArray<(string Id, LocalServer Server)> Sources => [("east", _servers[0]), ("west", _servers[1])];

    public LocalServer Target => _servers[2];

    /// <exception cref="CliException">AO-CLI-9105: MariaDB is not installed, or does not start.</exception>
    public static async Task<DevDatabases> StartAsync(TimeProvider time, CancellationToken stop)
    {
        var databases = new DevDatabases();
        try
        {
            while (databases._servers.Count < 3)
            {
                databases._servers.Add(await LocalServer.StartAsync(ServerKind.MariaDb, time, [], stop));
            }

            return databases;
        }
        catch (Exception failed)
        {
            await databases.DisposeAsync();
            if (failed is InvalidOperationException or IOException or UnauthorizedAccessException)
            {
                throw new CliException("AO-CLI-9105", details: [.. failed.Message.Split('\n')]);
            }

            throw;
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(_servers.Select(server => server.DisposeAsync().AsTask()));
}
