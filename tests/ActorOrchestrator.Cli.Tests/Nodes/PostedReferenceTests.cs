using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>
/// Goal: a posted feed gets no secret back, none of the node, and nothing outside of the operator's limits.
/// Method: real hosts on free ports, with their etcd in this process.
/// </summary>
public sealed class PostedReferenceTests : IAsyncLifetime
{
    private static readonly EtcdClientOptions Client = new() { Endpoints = { EtcdEndpoint.Parse("http://here:2379") } };

    private readonly HttpClient _http = SecretFile.SignedInClient();
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-posted-");
    private EmbeddedEtcd _etcd = null!;

    public async Task InitializeAsync()
    {
        var options = new EtcdServerOptions { Durability = Durability.None };
        options.ListenClientUrls.Clear();
        _etcd = await EmbeddedEtcd.StartAsync(options);
    }

    public async Task DisposeAsync()
    {
        _http.Dispose();
        await _etcd.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData(true, "would be created")]
    [InlineData(false, "does not answer")]
    public async Task A_dry_run_shows_the_reference_in_place_of_its_value(bool isListening, string outcome)
    {
        using var hook = new Socket(SocketType.Stream, ProtocolType.Tcp);
        hook.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        if (isListening)
        {
            hook.Listen();
        }

        string host = $"127.0.0.1:{((IPEndPoint)hook.LocalEndPoint!).Port}";
        string reference = ReferenceTo("url", $"http://{host}/hook");
        await using NodeHost node = await StartAsync(ReferencePolicy.Unconfined);

        string answer = await PostAsync(node.Address, "dryRun=true", $"type: http, url: '{reference}'");

        Assert.Contains(outcome, answer, StringComparison.Ordinal);
        Assert.Contains("${file:", answer, StringComparison.Ordinal);
        Assert.DoesNotContain(host, answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_feed_that_skips_the_check_is_still_confined_by_its_capture()
    {
        await using NodeHost node = await StartAsync(ReferencePolicy.Unconfined.Confine(folder: null, "FEED_"));

        await PostAsync(node.Address, "check=false", "type: http, url: '${env:URL}'");

        string feeds = "";
        await RealTime.UntilAsync(
            async () => (feeds = await _http.GetStringAsync($"{node.Address}/api/v1/changefeeds"))
                .Contains("--reference-prefix"),
            () => feeds);
    }

    [Theory]
    [InlineData("--reference-folder", "feeds", "--reference-folder")]
    [InlineData("--secret-key-file", "secret", "a secret of the node itself")]
    [InlineData("--key", "secret", "a secret of the node itself")]
    public async Task The_options_of_the_command_decide_what_a_dry_run_refuses(string option, string path, string why)
    {
        string reference = ReferenceTo("secret", RandomNumberGenerator.GetHexString(64));
        using var output = new StringWriter();
        using var stop = new CancellationTokenSource();
        var synchronized = TextWriter.Synchronized(output);
        var shell = new Shell
        {
            Out = synchronized,
            Error = synchronized,
            In = Stream.Null,
            Time = Client.Time,
            Folder = _folder.FullName,
            Connect = _ => new EtcdClient(Client, _etcd.OpenTransport()),
        };
        Task<int> running = Ao.RunAsync(
            [
                "dashboard", "--root", "/cdc/default/", "--listen", "127.0.0.1:0", "--allow-commands", option,
                Path.Combine(_folder.FullName, path),
            ],
            shell, stop.Token);
        string? address = null;
        await RealTime.UntilAsync(() => (address = Printed()) is not null, output.ToString);

        string[] link = address!.Split("/#token=");
        _http.DefaultRequestHeaders.Authorization = new("Bearer", link[1]);
        string answer = await PostAsync(link[0], "dryRun=true", $"type: other, login: '{reference}'");
        await stop.CancelAsync();
        await running;

        Assert.Contains(why, answer, StringComparison.Ordinal);

        string? Printed()
        {
            // A synchronized writer locks itself.
            lock (synchronized)
            {
                return Array.Find(
                    output.ToString().Split(), word => word.StartsWith("http://127.0.0.1:", StringComparison.Ordinal));
            }
        }
    }

    private string ReferenceTo(string name, string value)
    {
        string path = Path.Combine(_folder.FullName, name);
        ClusterSecret.WritePrivate(path, value, overwrite: true);
        return $"${{file:{path}}}";
    }

    private Task<NodeHost> StartAsync(ReferencePolicy references) => NodeHost.StartAsync(
        new NodeSetting
        {
            Work = NodeWork.Capture,
            Feeds = CaptureRoot.Default,
            HasDashboard = true,
            AllowsCommands = true,
            References = references,
        },
        _ => new EtcdClient(Client, _etcd.OpenTransport()), Client.Time, default);

    private async Task<string> PostAsync(string address, string query, string sink)
    {
        using var body = new StringContent($"name: f\nsource: {{ type: etcd, prefix: /a/ }}\nsink: {{ {sink} }}");
        using HttpResponseMessage response = await _http.PostAsync($"{address}/api/v1/changefeeds?{query}", body);
        return await response.Content.ReadAsStringAsync();
    }
}
