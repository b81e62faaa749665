using System.Net.Security;
using System.Net.Sockets;
using ActorOrchestrator.EtcdServer.Peering;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>
/// Goal: only holders of the cluster secret reach a server, and a cluster gets or replaces it without an outage.
/// Method: servers in this process on loopback, each with a file that the test changes.
/// </summary>
public sealed class SecretTests : IAsyncLifetime
{
    private const string Members = "a,b,c";

    private readonly SecretFile _secret = new("1");
    private readonly SecretFile _other = new("2");
    private readonly SocketCluster _cluster = new("https");

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await _cluster.DisposeAsync();
        _secret.Dispose();
        _other.Dispose();
    }

    [Fact]
    public void A_running_process_does_not_create_the_file_of_its_user_again_and_logs_a_lost_secret()
    {
        File.Delete(_secret.Path);
        var log = new RecordingLog();
        var running = new ClusterSecret(_secret.Path, isShared: false, log);
        string id = running.Read().Id;

        File.Delete(_secret.Path);
        Assert.Equal((id, false), (running.Read().Id, File.Exists(_secret.Path)));
        Assert.Contains("There is no such file.", Assert.Single(log.Of(7209)), StringComparison.Ordinal);

        string next = new ClusterSecret(_secret.Path, isShared: false, log: null).Read().Id;
        Assert.Equal(next, running.Read().Id);
        Assert.Contains($"using {next}", Assert.Single(log.Of(7218)), StringComparison.Ordinal);
        Assert.Contains($"no longer has the secret {id}", Assert.Single(log.Of(7219)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_server_without_settings_serves_only_its_own_user()
    {
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync();
        EtcdEndpoint endpoint = server.Address!.Endpoints[0];
        await using var own = TestClient.Connect($"{endpoint}");

        await own.Kv.PutAsync("balance", "500");

        Assert.Contains("the same cluster secret", await RefusalAsync(endpoint, _other), StringComparison.Ordinal);
        Assert.Contains(
            "use https", await RefusalAsync(endpoint with { Tls = false }, _other), StringComparison.Ordinal);
        using var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            SslOptions = { CertificateChainPolicy = ClusterSecret.Find().Read().Clients.CreatePolicy() },
        };
        using var withoutCertificate = new HttpClient(handler);
        using var body = new StringContent("""{"key":"YmFsYW5jZQ=="}""");
        await Assert.ThrowsAsync<HttpRequestException>(() =>
            withoutCertificate.PostAsync($"{endpoint}/v3/kv/range", body));
    }

    [Theory]
    [InlineData("http://192.0.2.1:2379", null, true, "set EmbeddedEtcd:Insecure")]
    [InlineData("https://192.0.2.1:2379", null, false, "needs the cluster secret")]
    [InlineData(null, "http://192.0.2.1:2380", true, "set EmbeddedEtcd:Insecure")]
    [InlineData(null, "https://192.0.2.1:2380", false, "needs the cluster secret")]
    public async Task A_listener_beyond_loopback_needs_TLS_and_a_shared_secret(
        string? client, string? peer, bool isShared, string says)
    {
        var options = new EtcdServerOptions { Secret = ClusterSecret.Find(isShared ? _secret.Path : null) };
        (client is null ? options.ListenPeerUrls : options.ListenClientUrls).Add(EtcdEndpoint.Parse(client ?? peer!));

        ServerException refused = await Assert.ThrowsAsync<ServerException>(() => EmbeddedEtcd.StartAsync(options));

        Assert.Equal("AO-SRV-7209", refused.Code);
        Assert.Contains(says, refused.Message, StringComparison.Ordinal);
        Assert.Contains("ao secret create", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_peer_port_opens_neither_to_another_secret_nor_to_an_exported_client_certificate()
    {
        await SocketCluster.ReadyAsync(await StartAsync("a"), await StartAsync("b"));
        SecretRing ring = ClusterSecret.Find(_secret.Path).Read();

        Assert.True(await IsGreetedAsync(ring.Members));
        Assert.False(await IsGreetedAsync(ring.Clients));
        Assert.False(await IsGreetedAsync(ClusterSecret.Find(_other.Path).Read().Members));

        async Task<bool> IsGreetedAsync(DerivedAuthority shown)
        {
            using var socket = new TcpClient();
            await socket.ConnectAsync("127.0.0.1", new Uri(_cluster.UrlOf("a")).Port);
            await using var tls = new SslStream(socket.GetStream());
            Exception? refusal = await Xunit.Record.ExceptionAsync(async () =>
            {
                await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
                {
                    TargetHost = "localhost",
                    ClientCertificates = [shown.Client],
                    CertificateChainPolicy = ring.Members.CreatePolicy(),
                });
                await tls.WriteAsync(new Greeting(Greeting.OwnVersion, default, []).ToBytes());
                _ = await Greeting.ReadAsync(tls, CancellationToken.None);
            });
            return refusal is null;
        }
    }

    [Fact]
    public async Task A_member_tells_nothing_to_a_server_of_another_secret()
    {
        await StartAsync("a");
        await StartAsync("b", options => options.Secret = ClusterSecret.Find(_other.Path));

        await _cluster.LoggedAsync(7211, "the same cluster secret");
    }

    [Fact]
    public async Task The_secret_is_replaced_one_machine_at_a_time_without_a_restart()
    {
        EmbeddedEtcd[] servers = [await StartAsync("a"), await StartAsync("b")];
        await SocketCluster.ReadyAsync(servers);
        EtcdEndpoint endpoint = servers[0].Address!.Endpoints[0];
        using var client = new SecretFile("1");

        foreach (string step in (string[])["12", "21", "2"])
        {
            foreach (SecretFile machine in (SecretFile[])[_secret, client])
            {
                machine.Write(step);
                await using EtcdClient fresh = Connect(endpoint, client, RealTime.Patience);
                await fresh.Kv.PutAsync("step", step);
            }
        }

        client.Write("1");
        Assert.Contains("the same cluster secret", await RefusalAsync(endpoint, client), StringComparison.Ordinal);
        await SocketCluster.ReadyAsync(await StartAsync("c", o => o.Secret = ClusterSecret.Find(_other.Path)));
    }

    [Fact]
    public async Task A_removed_secret_ends_the_watch_of_a_client_that_has_kept_it_and_others_reconnect()
    {
        _secret.Write("21");
        using SecretFile leaked = new("12"), replaced = new("12");
        await using EmbeddedEtcd server =
            await EmbeddedEtcd.StartAsync(new EtcdServerOptions { Secret = ClusterSecret.Find(_secret.Path) });
        await using EtcdClient old = Connect(server.Address!.Endpoints[0], leaked, RealTime.Patience);
        await using EtcdClient current = Connect(server.Address.Endpoints[0], replaced, RealTime.Patience);
        await using IEtcdWatcher ofOld = old.Watch.Open(new WatchSpec(KeyRange.Prefix("a")) { StartRevision = 1 });
        await using IEtcdWatcher kept = current.Watch.Open(new WatchSpec(KeyRange.Prefix("a")) { StartRevision = 1 });
        await RealTime.Expect(Task.WhenAll(ofOld.Created, kept.Created), "the watches");

        replaced.Write("2");
        _secret.Write("2");

        await RealTime.UntilAsync(() => ofOld.Trouble is not null);
        await current.Kv.PutAsync("a", "1", options: new CallOptions { Repeat = RepeatRule.Idempotent });
        await RealTime.Expect(kept.ReadAllAsync().SelectMany(batch => batch.Events).FirstAsync().AsTask(), "the event");
    }

    [Fact]
    public async Task A_client_leaves_a_server_that_has_kept_a_removed_secret()
    {
        _secret.Write("12");
        using var ofClient = new SecretFile("21");
        await using EmbeddedEtcd server =
            await EmbeddedEtcd.StartAsync(new EtcdServerOptions { Secret = ClusterSecret.Find(_secret.Path) });
        await using EtcdClient client = Connect(server.Address!.Endpoints[0], ofClient, RealTime.Patience);
        await using IEtcdWatcher watcher = client.Watch.Open(new WatchSpec(KeyRange.Prefix("a")) { StartRevision = 1 });
        await RealTime.Expect(watcher.Created, "the watch");

        ofClient.Write("2");

        await RealTime.UntilAsync(() => watcher.Trouble is not null);
    }

    [Fact]
    public async Task A_removed_secret_ends_both_links_with_a_member_that_has_kept_it()
    {
        _secret.Write("21");
        _other.Write("12");
        await SocketCluster.ReadyAsync(
            await StartAsync("a"), await StartAsync("b", options => options.Secret = ClusterSecret.Find(_other.Path)));

        _secret.Write("2");

        // Each line is from a new handshake: a has closed its own link, and the one from b.
        await _cluster.LoggedAsync(7211, "the same cluster secret");
        await _cluster.LoggedAsync(7205, "was not signed by a trusted CA");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_cluster_moves_to_TLS_by_its_settings_alone(bool isRolling)
    {
        string[] names = Members.Split(',');
        var servers = new EmbeddedEtcd[3];
        for (int i = 0; i < servers.Length; i++)
        {
            servers[i] = await StartAsync(names[i], UsePlaintext);
        }

        await SocketCluster.ReadyAsync(servers);
        await PutAsync(servers[0], "before");
        foreach (EmbeddedEtcd server in isRolling ? [] : servers)
        {
            await server.DisposeAsync();
        }

        for (int i = 0; i < servers.Length; i++)
        {
            await servers[i].DisposeAsync();
            servers[i] = await StartAsync(names[i], options => options.Insecure = isRolling);
            await (isRolling ? SocketCluster.ReadyAsync(servers[i]) : Task.CompletedTask);
        }

        await SocketCluster.ReadyAsync(servers);
        await PutAsync(servers[2], "after");
        await using EtcdClient etcd = Connect(servers[2].Address!.Endpoints[0], _secret, RealTime.Patience);
        Assert.NotNull(await etcd.Kv.GetAsync("before"));
        Assert.Equal(
            names.Select(_cluster.UrlOf).Order(StringComparer.Ordinal),
            (await etcd.Cluster.MemberListAsync()).Members.SelectMany(m => m.PeerURLs).Order(StringComparer.Ordinal));

        static void UsePlaintext(EtcdServerOptions options)
        {
            foreach (IList<string> urls in (IList<string>[])[options.InitialCluster, options.InitialAdvertisePeerUrls])
            {
                for (int i = 0; i < urls.Count; i++)
                {
                    urls[i] = urls[i].Replace("https:", "http:", StringComparison.Ordinal);
                }
            }
        }

        async Task PutAsync(EmbeddedEtcd server, string key)
        {
            await using EtcdClient client = Connect(server.Address!.Endpoints[0], _secret, RealTime.Patience);
            await RealTime.Eventually(async () => Assert.Null(await Xunit.Record.ExceptionAsync(
                async () => await client.Kv.PutAsync(key, "1"))));
        }
    }

    private static EtcdClient Connect(EtcdEndpoint endpoint, SecretFile secret, TimeSpan deadline) => new(
        new EtcdClientOptions
        {
            Endpoints = { endpoint },
            Secret = ClusterSecret.Find(secret.Path),
            CallDeadline = deadline,
            ConnectTimeout = RealTime.Patience,
        });

    private static async Task<string> RefusalAsync(EtcdEndpoint endpoint, SecretFile secret)
    {
        await using EtcdClient stranger = Connect(endpoint, secret, RealTime.Patience);
        EtcdException refused = await Assert.ThrowsAsync<EtcdException>(async () =>
            await stranger.Maintenance.StatusAsync(new() { Endpoint = endpoint, Repeat = RepeatRule.Never }));
        return refused.Message;
    }

    private Task<EmbeddedEtcd> StartAsync(string name, Action<EtcdServerOptions>? change = null) =>
        _cluster.StartAsync(name, Members, options =>
        {
            options.Secret = ClusterSecret.Find(_secret.Path);
            change?.Invoke(options);
        });
}
