using System.Collections.Concurrent;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.MySqlServer.Tests.Releases;

/// <summary>One server of each release, a MariaDB, and one target for all of them.</summary>
public sealed class ReleaseServers : IAsyncLifetime
{
    private readonly ConcurrentDictionary<string, LocalServer> _servers = new(StringComparer.Ordinal);

    internal static ImmutableArray<string> Names { get; } = ["5.7", "8.0.20", "9"];

    /// <summary>The long test of each release, once it has begun.</summary>
    internal Dictionary<string, Task>? Runs { get; set; }

    internal LocalServer Target => _servers["target"];

    internal LocalServer this[string release] => _servers[release];

    public Task InitializeAsync() => Task.WhenAll(
        Task.Run(async () => _servers["target"] = await TestServers.StartAsync()),
        Task.Run(async () => _servers["MariaDB"] = await TestServers.StartMariaDbAsync()),
        Task.Run(async () => _servers["5.7"] = await TestServers.StartReleaseAsync("5.7")),
        Task.Run(async () => _servers["8.0.20"] = await TestServers.StartReleaseAsync("8.0.20", FeedServer.Full)),
        Task.Run(async () => _servers["9"] = await TestServers.StartReleaseAsync("9", FeedServer.Full)));

    public async Task DisposeAsync()
    {
        foreach (LocalServer server in _servers.Values)
        {
            await server.DisposeAsync();
        }
    }
}
