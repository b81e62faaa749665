using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.ChangeCapture.Tests.Support;

/// <summary>A host with an etcd and a capture, which has the sink <c>memory</c>. Its feed is called <c>shop</c>.
/// </summary>
internal sealed class Rig : IAsyncDisposable
{
    public const string Feed = "shop";

    /// <summary>For tests of something else, whose statements move rows on the way.</summary>
    public const string AcceptMovedRows = "accept: { '*.*': [truncates, unlogged-changes] }";

    private readonly IHost _host;
    private EtcdClient? _etcd;

    private Rig(Action<ChangeCaptureOptions>? configure)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddInMemoryEtcd();
        builder.Services.AddChangeCapture("default", capture =>
        {
            capture.UseEmbeddedEtcd().AddSink("memory", (_, _) => Consumer);
            configure?.Invoke(capture);
        });
        _host = builder.Build();
    }

    public Consumer Consumer { get; } = new();

    public IServiceProvider Services => _host.Services;

    public IEtcdClient Etcd => _etcd ??= TestClient.Connect($"{Services.GetRequiredService<EtcdAddress>()}");

    public FeedClient Feeds => new(Etcd);

    public static async Task<Rig> StartAsync(string? feed, Action<ChangeCaptureOptions>? configure = null)
    {
        var rig = new Rig(configure);
        await rig._host.StartAsync();
        await (feed is null ? Task.CompletedTask : rig.ApplyAsync(feed));
        return rig;
    }

    /// <summary>A reference to a variable of this process that has this value.</summary>
    public static string Secret(string value)
    {
        string name = $"AO_TEST_{(uint)StringComparer.Ordinal.GetHashCode(value)}";
        Environment.SetEnvironmentVariable(name, value);
        return $"'${{env:{name}}}'";
    }

    public static string Source(params LocalServer[] hosts) =>
        $"source: {{ type: mysql, hosts: '{string.Join(',', hosts.Select(one => $"{one.Host}:{one.Port}"))}', "
        + $"user: {hosts[0].User}, password: {Secret(hosts[0].Password)} }}\n";

    /// <summary>The file and the offset at which the log ends.</summary>
    public static async Task<string> PositionAsync(LocalServer server) =>
        string.Join(':', (await server.QueryAsync("SHOW BINARY LOGS"))[^1].Take(2));

    public Task ApplyAsync(string feed) => Feeds.ApplyAsync(FeedDefinition.Parse(
        $"name: {Feed}\n{feed}\n{(feed.Contains("sink:", StringComparison.Ordinal) ? "" : "sink: { type: memory }")}"));

    /// <summary>Gives up at once if the feed fails instead.</summary>
    public async Task<FeedView> UntilAsync(Func<FeedView, bool> holds)
    {
        FeedView feed = null!;
        await RealTime.UntilAsync(
            async () => holds(feed = await Feeds.GetAsync(Feed))
                || (feed.State is FeedState.Failed ? throw new InvalidOperationException($"{feed}") : false),
            () => $"{feed}\n{string.Join('\n', Consumer.Story.TakeLast(20))}");
        return feed;
    }

    public Task<FeedView> LiveAsync() => UntilAsync(feed => feed is { State: FeedState.Normal, Snapshot: null });

    public async Task<string[]> StoryAsync(int count)
    {
        await UntilAsync(_ => Consumer.Changes.Length >= count);
        return Consumer.Story;
    }

    public async Task PauseAsync()
    {
        await Feeds.PauseAsync(Feed);
        await UntilAsync(feed => feed is { State: FeedState.Stopped, Since: not null });
    }

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        await (_etcd?.DisposeAsync() ?? default);
        await ((IAsyncDisposable)_host).DisposeAsync();
    }
}

/// <summary>A server that a feed can read.</summary>
public sealed class FeedServer : ServerFixture
{
    public const string Full = "--binlog-row-metadata=FULL";

    protected override IEnumerable<string> Flags => [Full];
}
