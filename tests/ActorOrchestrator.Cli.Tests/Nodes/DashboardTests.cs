using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>
/// Goal: <c>ao node</c> shows and changes no more than it is told to, and <c>ao dashboard</c> steers its members.
/// Method: real hosts on free ports, with their etcd in this process.
/// </summary>
/// <remarks>Runs alone, because a node that stops ends the equal instruments of all nodes in its process.</remarks>
[Collection(nameof(Telemetry.NodeTelemetryTests))]
public sealed class DashboardTests : IAsyncLifetime
{
    private const string Feed = "name: f\nsource: { type: etcd, prefix: /a/ }\nsink: { type: file, folder: ";

    private static readonly EtcdClientOptions Client = new() { Endpoints = { EtcdEndpoint.Parse("http://here:2379") } };

    private readonly HttpClient _http = SecretFile.SignedInClient();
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
    }

    [Theory]
    [InlineData(false, false, "404 404 200 403 404")]
    [InlineData(true, false, "200 200 200 403 403")]
    [InlineData(true, true, "200 200 200 200 200")]
    public async Task A_member_obeys_programs_as_ever_and_its_page_only_if_that_is_allowed(
        bool hasDashboard, bool allowsCommands, string answers)
    {
        await using NodeHost node =
            await StartAsync(new() { HasDashboard = hasDashboard, AllowsCommands = allowsCommands });

        int[] found =
        [
            await StatusAsync(HttpMethod.Get, $"{node.Address}/"),
            await StatusAsync(HttpMethod.Get, $"{node.Address}/api/v1/keys"),
            await StatusAsync(HttpMethod.Post, $"{node.Address}/api/v1/leader/cancel-evict"),
            await StatusAsync(HttpMethod.Post, $"{node.Address}/api/v1/leader/cancel-evict", ("Origin", node.Address)),
            await StatusAsync(
                HttpMethod.Put, $"{node.Address}/api/v1/keys/value?key={CounterJobs.Root}a"),
        ];

        Assert.Equal(answers, string.Join(' ', found));
    }

    [Fact]
    public async Task The_page_loads_without_a_token_and_its_data_does_not()
    {
        await using NodeHost node = await StartAsync(new() { HasDashboard = true });

        Assert.Equal(200, await StatusAsync(HttpMethod.Get, $"{node.Address}/", ("Authorization", "Bearer old")));
        Assert.Equal(
            401, await StatusAsync(HttpMethod.Get, $"{node.Address}/api/v1/keys", ("Authorization", "Bearer old")));
        _http.DefaultRequestHeaders.Authorization = null;
        Assert.Equal(401, await StatusAsync(HttpMethod.Get, $"{node.Address}/api/v1/keys"));
        Assert.Equal(401, await StatusAsync(HttpMethod.Post, $"{node.Address}/api/v1/drain"));
    }

    [Fact]
    public async Task A_dashboard_outside_sees_and_commands_a_member_that_has_none()
    {
        await using NodeHost node = await StartAsync(new());
        await using var etcd = new EtcdClient(Client, _etcd.OpenTransport());
        var setting = new DashboardSetting(CounterJobs.Root)
        {
            Listen = new IPEndPoint(IPAddress.Loopback, 0),
            AllowsCommands = true,
        };
        await using DashboardServer server = await DashboardServer.StartAsync(setting, etcd, Client.Time, default);
        await AnsweringMemberAsync(server);

        Assert.Equal(200, await StatusAsync(HttpMethod.Post, $"{server.Address}api/v1/cluster/members/n1/evict"));

        Assert.True((await node.Own.AskAsync(new OrchestratorProtocol.GetStatus())).IsEvicted);
        CliException taken = await Assert.ThrowsAsync<CliException>(() => DashboardServer.StartAsync(
            setting with { Listen = IPEndPoint.Parse(new Uri(server.Address).Authority) }, etcd, Client.Time, default));
        Assert.Equal("AO-CLI-9115", taken.Fault.Code);
    }

    [Fact]
    public async Task A_dashboard_shows_the_token_to_a_member_that_wants_to_see_it()
    {
        var root = KeyPrefix.Of("/shop/");
        await using var etcd = new EtcdClient(Client, _etcd.OpenTransport());
        await using NodeApiHost api = await NodeApiHost.StartAsync(
            _ => new OrchestratorStatus("shop", "n1", OrchestratorPhase.Running, "", default, false, null, false, []));
        await etcd.Kv.PutAsync("/shop/__ao__/member/n1", $$"""{"id":"n1","addr":"{{api.Member.Address}}"}""");
        await using DashboardServer server = await DashboardServer.StartAsync(
            new DashboardSetting(root) { Listen = new IPEndPoint(IPAddress.Loopback, 0) }, etcd, Client.Time, default);

        Assert.Equal("running", (string?)(await AnsweringMemberAsync(server))["status"]?["phase"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_page_of_a_member_shows_tasks_and_feeds_whichever_it_runs(bool isCapture)
    {
        var setting = new NodeSetting { Name = "n1", HasDashboard = true, IsWorker = false };
        await using NodeHost node = await NodeHost.StartAsync(
            isCapture ? setting with { Work = NodeWork.Capture, Feeds = CaptureRoot.Default } : setting,
            _ => new EtcdClient(Client, _etcd.OpenTransport()), Client.Time, default);

        Assert.Equal(200, await StatusAsync(HttpMethod.Get, $"{node.Address}/api/v1/tasks"));
        Assert.Equal(200, await StatusAsync(HttpMethod.Get, $"{node.Address}/api/v1/changefeeds"));
    }

    [Theory]
    [InlineData("POST sources", "source-id: s\nfrom: { directory: /logs }", "200 Source s is added")]
    [InlineData("POST sources?dryRun=true", "source-id: s\nfrom: { directory: /logs }", "200 would be added")]
    [InlineData("POST sources", "source-id: s\nfrom: { directory: logs }", "400 is relative")]
    [InlineData("PUT sources/t", "source-id: s\nfrom: { directory: /logs }", "400 The path names t")]
    [InlineData("PUT sources/s", "source-id: s\nfrom: { directory: /logs }", "404 no source s")]
    [InlineData("POST sources?check=yes", "", "400 The parameter check must be true or false")]
    [InlineData("POST tasks/t/restart", "", "400 The parameter order must be one of pause, resume, stop")]
    [InlineData("POST sources", "source-id: s\nfrom: { host: h, user: u, password-env: PATH }", "400 no variables")]
    [InlineData(
        "POST sources", "source-id: s\nfrom: { host: h, user: u, password-file: /etc/hostname }", "400 no files")]
    [InlineData("POST tasks", "name: t\ntask-mode: everything", "400 task-mode")]
    [InlineData("POST changefeeds?check=false", Feed + "/out }", "200 Feed f is created")]
    [InlineData("POST changefeeds?check=false", Feed + "out }", "400 It is relative")]
    [InlineData("PUT changefeeds/f?check=false", Feed + "/out }", "404 no changefeed f")]
    public async Task Files_are_taken_through_the_API_unless_they_lean_on_this_process(
        string request, string file, string answer)
    {
        await using NodeHost node = await StartMigrationAsync(allowsCommands: true);

        string found = await SendAsync(node, request, file);

        Assert.StartsWith(answer[..4], found, StringComparison.Ordinal);
        Assert.Contains(answer[4..], found, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("dryRun=true", "409")]
    [InlineData("check=false", "200")]
    public async Task A_source_that_does_not_answer_is_refused_unless_the_check_is_left_out(string query, string status)
    {
        await using NodeHost node = await StartMigrationAsync(allowsCommands: true);
        using var closed = new Socket(SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        int port = ((IPEndPoint)closed.LocalEndPoint!).Port;

        string found = await SendAsync(
            node, $"POST sources?{query}", $"source-id: s\nfrom: {{ host: 127.0.0.1, port: {port}, user: u }}");

        Assert.StartsWith(status, found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_check_of_a_feed_leaves_the_metrics_of_the_running_ones()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("ao-checked-");
        var setting = new NodeSetting
        {
            Work = NodeWork.Capture,
            Feeds = CaptureRoot.Default,
            HasDashboard = true,
            AllowsCommands = true,
        };
        await using (NodeHost node = await NodeHost.StartAsync(
            setting, _ => new EtcdClient(Client, _etcd.OpenTransport()), Client.Time, default))
        {
            string file = $"{Feed}'{folder.FullName}' }}";
            Assert.StartsWith("200", await SendAsync(node, "POST changefeeds", file), StringComparison.Ordinal);
            await UntilMetricAsync(node, "state=\"normal\"");

            string said = await SendAsync(node, "PUT changefeeds/f?dryRun=true", file);
            Assert.StartsWith("200", said, StringComparison.Ordinal);

            // An instrument that has ended is collected once more, so it takes a series that is new after that.
            await SendAsync(node, "GET ../../metrics", "");
            await SendAsync(node, "POST changefeeds?check=false", file.Replace("name: f", "name: g"));
            await UntilMetricAsync(node, "feed=\"g\"");
        }

        folder.Delete(recursive: true);

        async Task UntilMetricAsync(NodeHost node, string label)
        {
            string all = "";
            await RealTime.UntilAsync(
                async () => (all = await SendAsync(node, "GET ../../metrics", "")).Contains(label), () => all);
        }
    }

    [Fact]
    public async Task A_source_is_removed_unless_it_is_a_dry_run()
    {
        await using NodeHost node = await StartMigrationAsync(allowsCommands: true);
        await SendAsync(node, "POST sources", "source-id: s\nfrom: { directory: /logs }");

        Assert.Contains(
            "would be removed", await SendAsync(node, "DELETE sources/s?dryRun=true", ""), StringComparison.Ordinal);
        Assert.StartsWith("200", await SendAsync(node, "GET sources/s", ""), StringComparison.Ordinal);
        Assert.Contains("is removed", await SendAsync(node, "DELETE sources/s", ""), StringComparison.Ordinal);
        await RealTime.UntilAsync(
            async () => await StatusAsync(HttpMethod.Get, $"{node.Address}/api/v1/sources/s") is 404);
    }

    [Fact]
    public async Task Removing_a_source_needs_the_right_to_command()
    {
        await using NodeHost node = await StartMigrationAsync(allowsCommands: false);

        Assert.StartsWith("403", await SendAsync(node, "DELETE sources/s", ""), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Files_need_the_right_to_command()
    {
        await using NodeHost node = await StartMigrationAsync(allowsCommands: false);

        Assert.StartsWith(
            "403", await SendAsync(node, "POST changefeeds?dryRun=true", Feed + "/out }"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_list_is_searched_and_cut_by_the_server()
    {
        await using NodeHost node = await StartMigrationAsync(allowsCommands: true);
        foreach (string id in (string[])["a1", "b1", "b2", "b3"])
        {
            await SendAsync(node, "POST sources", $"source-id: {id}\nfrom: {{ directory: /logs/{id} }}");
        }

        using HttpResponseMessage page =
            await _http.GetAsync($"{node.Address}/api/v1/sources?search=1&offset=1&limit=1");

        Assert.Equal("2", Assert.Single(page.Headers.GetValues("X-Total-Count")));
        Assert.Equal(
            "b1", $"{Assert.Single(JsonNode.Parse(await page.Content.ReadAsStringAsync())!.AsArray())!["source"]}");
        Assert.Equal(400, await StatusAsync(HttpMethod.Get, $"{node.Address}/api/v1/sources?limit=0"));
    }

    [Fact]
    public async Task A_worker_that_the_leader_refuses_is_alive_but_not_ready_until_it_is_accepted()
    {
        const string Alive = "/dm/default/work/worker/alive/w";
        DirectoryInfo data = Directory.CreateTempSubdirectory("ao-refused-");
        await using var etcd = new EtcdClient(Client, _etcd.OpenTransport());
        await using NodeHost leader = await StartMigrationAsync(allowsCommands: false);
        await etcd.Kv.PutAsync("/dm/default/work/worker/register/w", """{"name":"w","address":"elsewhere"}""");
        await etcd.Kv.PutAsync(Alive, """{"name":"w","join-time":1,"incarnation":"x"}""");
        await using (NodeHost worker = await NodeHost.StartAsync(
            new NodeSetting { Name = "w", IsMaster = false, Data = data.FullName },
            _ => new EtcdClient(Client, _etcd.OpenTransport()), Client.Time, default))
        {
            string said = "";
            await RealTime.UntilAsync(
                async () => (said = await SendAsync(worker, "GET ../../readyz?verbose", "")).Contains("AO-SCH-4003"),
                () => said);
            Assert.StartsWith("503", said, StringComparison.Ordinal);
            Assert.Equal(200, await StatusAsync(HttpMethod.Get, $"{worker.Address}/livez"));

            await etcd.Kv.DeleteAsync(Alive);
            await RealTime.UntilAsync(async () => await StatusAsync(HttpMethod.Get, $"{worker.Address}/readyz") is 200);
        }

        data.Delete(recursive: true);
    }

    private Task<NodeHost> StartMigrationAsync(bool allowsCommands) => NodeHost.StartAsync(
        new NodeSetting { Name = "n", HasDashboard = true, AllowsCommands = allowsCommands, IsWorker = false },
        _ => new EtcdClient(Client, _etcd.OpenTransport()), Client.Time, default);

    private async Task<string> SendAsync(NodeHost node, string request, string body)
    {
        using var message = new HttpRequestMessage(
            new HttpMethod(request.Split(' ')[0]), $"{node.Address}/api/v1/{request.Split(' ')[1]}");
        message.Content = new StringContent(body);
        using HttpResponseMessage response = await _http.SendAsync(message);
        return $"{(int)response.StatusCode} {await response.Content.ReadAsStringAsync()}";
    }

    /// <summary>The first member, at the first look of the dashboard at which it answers.</summary>
    private async Task<JsonNode> AnsweringMemberAsync(DashboardServer server)
    {
        using var patience = new CancellationTokenSource(RealTime.Patience, Client.Time);
        using var request = new HttpRequestMessage(HttpMethod.Get, $"{server.Address}api/v1/cluster/events");
        request.Headers.Add("Accept", "text/event-stream");
        using HttpResponseMessage stream = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        using var lines = new StreamReader(await stream.Content.ReadAsStreamAsync());
        while (await lines.ReadLineAsync(patience.Token) is { } line)
        {
            if (line is "event: look"
                && JsonNode.Parse(await _http.GetStringAsync($"{server.Address}api/v1/cluster"))!["members"]!
                    .AsArray() is [{ } member, ..]
                && member["silence"] is null)
            {
                return member;
            }
        }

        throw new EndOfStreamException("The dashboard has ended.");
    }

    private Task<NodeHost> StartAsync(NodeSetting setting) => NodeHost.StartAsync(
        setting with { Name = "n1", Work = NodeWork.Counters }, _ => new EtcdClient(Client, _etcd.OpenTransport()),
        Client.Time, default);

    private async Task<int> StatusAsync(HttpMethod method, string url, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(method, url);
        Array.ForEach(headers, header => request.Headers.Add(header.Name, header.Value));
        using HttpResponseMessage response = await _http.SendAsync(request);
        return (int)response.StatusCode;
    }
}
