using System.Text.Json.Nodes;
using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Dashboard.Tests.Api;

/// <summary>
/// Goal: any member's dashboard knows the whole cluster, commands any member, and loses no event.
/// Method: applications with the two lines of the manual, on one etcd.
/// </summary>
public sealed class ClusterTests : IAsyncLifetime
{
    private Store _store = null!;

    public async Task InitializeAsync() => _store = await Store.StartAsync();

    public async Task DisposeAsync() => await _store.DisposeAsync();

    [Fact]
    public async Task Tenures_end_with_their_true_reasons_also_before_anybody_has_looked()
    {
        await using App app = await _store.JoinAsync("a", o => o.AllowCommands = true);
        long term = await NextTermAsync(0);
        await app.PostAsync("leader/resign");
        term = await NextTermAsync(term);
        await _store.Etcd.Kv.DeleteAsync((await _store.LeaderAsync("/shop/")).Key.ToStringUtf8());
        term = await NextTermAsync(term);
        await _store.Etcd.Lease.RevokeAsync((await _store.LeaderAsync("/shop/")).Lease);
        await NextTermAsync(term);

        await app.UntilAsync("cluster/tenures", all => all.Rows("ending"), "resigned, keyDeleted, sessionLost, -");

        // One that begins to watch later learns the beginnings from the members, and claims no more.
        await using App late = await _store.WatchAsync("/shop/");
        await late.UntilAsync(
            "cluster/tenures", all => all.Rows("ending", "until"), "unknown -, unknown -, unknown -, - -");
        await late.UntilAsync("cluster", all => all["leader"]?["since"] is not null, true);

        async Task<long> NextTermAsync(long before)
        {
            await app.UntilAsync(
                "status", own => (bool)own["isLeader"]! && (long?)own["leader"]?["term"] > before, true);
            return (long)(await app.GetAsync("leader"))["term"]!;
        }
    }

    [Fact]
    public async Task Every_order_reaches_another_member_and_a_preview_does_not()
    {
        await using App b = await _store.JoinAsync("b", o => o.AllowCommands = true);
        await using App app = await _store.WatchAsync("/shop/", o => o.AllowCommands = true);
        await app.UntilAsync("cluster", all =>
            $"{all["members"]!.AsArray().FirstOrDefault()?["status"]?["trees"]![0]!["phase"]}", "ready");

        Assert.Equal("b hands over all its work, and its process ends.", await OrderAsync("drain?dryRun=true"));
        Assert.Equal("b campaigns again.", await b.PostAsync("leader/cancel-evict?dryRun=true"));
        Assert.Equal("It has stopped ticking.", await OrderAsync("pause?reactor=Idler"));
        await app.UntilAsync(
            "cluster", all => all["concerns"].Rows("area", "subject", "text"), "member b Idler is paused.");
        Assert.Equal("It is ticking again.", await OrderAsync("resume?reactor=Idler"));
        Assert.Contains("tick", await OrderAsync("tick?reactor=Idler"), StringComparison.Ordinal);
        Assert.StartsWith("Resynced all keys", await OrderAsync("resync?reactor=Idler"), StringComparison.Ordinal);
        Assert.Equal("0 will be retried.", await OrderAsync("release?reactor=Idler&what=a%26b"));
        Assert.Equal("It stays out of the election.", await OrderAsync("evict"));
        await app.UntilAsync("cluster", all => all["concerns"].Rows("severity", "area"), "error election");
        Assert.Equal("It is campaigning again.", await OrderAsync("cancel-evict"));
        Assert.StartsWith("All work is handed over", await OrderAsync("drain"), StringComparison.Ordinal);
        CancellationToken stopping = b.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        await Assert.ThrowsAsync<TaskCanceledException>(() => Task.Delay(60_000, stopping));

        Task<string> OrderAsync(string order) => app.PostAsync($"cluster/members/b/{order}");
    }

    [Fact]
    public async Task A_member_that_cannot_be_asked_is_listed_with_the_reason()
    {
        await using App a = await _store.JoinAsync("a");
        await using App b = await App.StartAsync((builder, _) => _store.Join(builder.Services, "b", ""));
        await using App c = await App.StartAsync((builder, _) => _store.Join(builder.Services, "c", a.Address));
        await using App d = await App.StartAsync((builder, own) => _store.Join(builder.Services, "d", own + "/other"));

        await a.UntilAsync(
            "cluster", all => all["members"].Rows("silence"),
            "-, it publishes no API address; an application needs the dashboard and options.Advanced.Address, "
            + "The member a answers at the address of c, "
            + $"{d.Address}/other/ao/api/v1/status answers with status 404");
        Assert.Equal("c, d", (await a.GetAsync("cluster"))["concerns"].Rows("subject"));
    }

    [Fact]
    public async Task What_a_handler_of_the_host_throws_is_the_reason_of_a_silence()
    {
        await using App a = await _store.JoinAsync("a");
        await using App app = await App.StartAsync((builder, _) => builder.Services
            .AddSingleton(_store.Etcd).AddActorOrchestratorDashboard(o => (o.Root, o.AllowCommands) = ("/shop/", true))
            .AddHttpClient(DashboardOptions.HttpClientName).AddHttpMessageHandler(() => new OpenCircuit()));

        await app.UntilAsync("cluster", all => all["members"].Rows("silence"), "The circuit is open");
        Assert.Equal("502 AO-API-9505", await app.TryAsync(HttpMethod.Post, "cluster/members/a/evict"));
    }

    [Fact]
    public async Task A_stream_replays_what_was_missed_and_tells_when_that_is_not_possible()
    {
        await using App app = await _store.WatchAsync("/shop/");
        await app.GetAsync("cluster");
        await using App a = await _store.JoinAsync("a");
        await app.UntilAsync("cluster/events", all => all.AsArray().Count >= 3, true);
        long first = (long)(await app.GetAsync("cluster/events"))[0]!["id"]!;

        using StreamReader resumed = await OpenAsync(app, first + 1);
        using StreamReader ofAnotherProcess = await OpenAsync(app, 7);

        Assert.Equal($"id: {first + 2}", await resumed.ReadLineAsync());
        Assert.Equal("event: reload", await ofAnotherProcess.ReadLineAsync());
        await using App b = await _store.JoinAsync("b");
        List<string> lines = [];
        while (lines.LastOrDefault()?.Contains("b joined.", StringComparison.Ordinal) is not true)
        {
            lines.Add((await resumed.ReadLineAsync())!);
        }

        Assert.Contains("event: look", lines);
        Assert.Equal("event: member", lines[^2]);
    }

    [Fact]
    public async Task Streams_beyond_the_limit_are_refused()
    {
        await using App app = await _store.WatchAsync("/shop/");
        StreamReader[] open = await Task.WhenAll(Enumerable.Range(0, Limits.Streams).Select(_ => OpenAsync(app, 0)));

        Assert.Equal(
            "429 AO-API-9508", await app.TryAsync(HttpMethod.Get, "cluster/events", ("Accept", "text/event-stream")));
        Array.ForEach(open, stream => stream.Dispose());
    }

    [Fact]
    public async Task The_leadership_of_etcd_is_moved_and_an_endpoint_is_defragmented()
    {
        ImmutableArray<string> urls =
            [.. FreePorts.Take(4).Select(port => $"http://127.0.0.1:{port}")];
        EmbeddedEtcd[] servers = await Task.WhenAll(Enumerable.Range(0, 2).Select(index =>
        {
            var options =
                new EtcdServerOptions { Name = $"e{index}", DataDir = Path.Combine(_store.Folder, $"e{index}") };
            options.ListenClientUrls.Clear();
            options.ListenClientUrls.Add(EtcdEndpoint.Parse(urls[index]));
            options.ListenPeerUrls.Clear();
            options.ListenPeerUrls.Add(EtcdEndpoint.Parse(urls[index + 2]));
            options.InitialAdvertisePeerUrls.Clear();
            options.InitialAdvertisePeerUrls.Add(urls[index + 2]);
            options.InitialCluster.Add($"e0={urls[2]}");
            options.InitialCluster.Add($"e1={urls[3]}");
            return EmbeddedEtcd.StartAsync(options);
        }));
        await using EmbeddedEtcd first = servers[0], second = servers[1];
        await using var etcd = TestClient.Connect($"{urls[0]},{urls[1]}");
        await using App app = await App.StartAsync((builder, _) => builder.Services.AddSingleton<IEtcdClient>(etcd)
            .AddActorOrchestratorDashboard(o => (o.Root, o.AllowCommands) = ("/shop/", true)));
        await app.UntilAsync(
            "store", store => store["members"].Rows("role").Contains("leader", StringComparison.Ordinal), true);
        string follower = $"{(await app.GetAsync("store"))["members"].Where("role", "follower")["id"]}";

        await app.PostAsync($"store/move-leader?to={follower}");

        await app.UntilAsync("store", store => $"{store["members"].Where("id", follower)["role"]}", "leader");
        Assert.Equal($"{urls[1]} is defragmented.", await app.PostAsync($"store/defragment?endpoint={urls[1]}"));

        // To a dashboard that has only the leader's endpoint, the other member is as silent as a dead one.
        JsonNode members = (await app.GetAsync("store"))["members"]!;
        int leader = $"{members.Where("id", follower)["name"]}" is "e0" ? 0 : 1;
        await using var partial = TestClient.Connect(urls[leader]);
        await using App other = await App.StartAsync((builder, _) => builder.Services.AddSingleton<IEtcdClient>(partial)
            .AddActorOrchestratorDashboard(o => (o.Root, o.AllowCommands) = ("/shop/", true)));
        string silent = $"{members.Where("name", $"e{1 - leader}")["id"]}";
        Assert.Contains(
            "If it is down, writes pause and the transfer fails.",
            await other.PostAsync($"store/move-leader?to={silent}&dryRun=true"), StringComparison.Ordinal);
    }

    private static async Task<StreamReader> OpenAsync(App app, long lastEventId)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "cluster/events")
        {
            Headers = { { "Accept", "text/event-stream" }, { "Last-Event-ID", $"{lastEventId}" } },
        };
        HttpResponseMessage response = await app.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        return new StreamReader(await response.EnsureSuccessStatusCode().Content.ReadAsStreamAsync());
    }

    private sealed class OpenCircuit : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            throw new NotSupportedException("The circuit is open.");
    }
}
