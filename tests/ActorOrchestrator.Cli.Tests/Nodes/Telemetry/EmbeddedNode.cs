using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Cli.Tests.Nodes.Telemetry;

/// <summary>A real member as with <c>--with jobs</c>, and its etcd in this process.</summary>
internal sealed class EmbeddedNode : IAsyncDisposable
{
    private readonly EmbeddedEtcd _etcd;
    private readonly NodeHost _host;
    private readonly HttpClient _http;

    private EmbeddedNode(EmbeddedEtcd etcd, NodeHost host)
    {
        (_etcd, _host) = (etcd, host);
        _http = SecretFile.SignedInClient();
        _http.BaseAddress = new Uri(host.Address);
    }

    /// <summary>Starts it, and waits until it leads and has read its keys.</summary>
    /// <param name="variables">Those that begin with OTEL_.</param>
    public static async Task<EmbeddedNode> StartAsync(params (string Name, string Value)[] variables)
    {
        var options = new EtcdServerOptions();
        options.ListenClientUrls.Clear();
        EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync(options);
        var setting = new NodeSetting
        {
            Name = "n1",
            Work = NodeWork.Counters,
            Telemetry = variables.ToImmutableDictionary(one => one.Name, one => one.Value, StringComparer.Ordinal),
        };
        var client = new EtcdClientOptions { Endpoints = { EtcdEndpoint.Parse("http://in-process:2379") } };
        NodeHost host = await NodeHost.StartAsync(
            setting, _ => new EtcdClient(client, etcd.OpenTransport()), client.Time, CancellationToken.None);
        var node = new EmbeddedNode(etcd, host);
        await RealTime.Expect(node.LeadsAsync(), "the member leads");
        return node;
    }

    public Task<string> GetAsync(string path) => _http.GetStringAsync(path);

    public async Task PostAsync(string path)
    {
        using HttpResponseMessage answer = await _http.PostAsync(path, content: null);
        answer.EnsureSuccessStatusCode();
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _host.DisposeAsync();
        await _etcd.DisposeAsync();
    }

    private async Task LeadsAsync()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/v1/events");
        request.Headers.Add("Accept", "text/event-stream");
        using HttpResponseMessage answer = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        using var events = new StreamReader(await answer.Content.ReadAsStreamAsync());
        string? line = "";
        while (!line.Contains("\"kind\":\"treeReady\"", StringComparison.Ordinal)
            || !line.Contains("\"reactor\":\"job-placer\"", StringComparison.Ordinal))
        {
            line = await events.ReadLineAsync() ?? throw new EndOfStreamException("The member has ended.");
        }
    }
}
