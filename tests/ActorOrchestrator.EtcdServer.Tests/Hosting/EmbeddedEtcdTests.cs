using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Tests.Peers;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.EtcdServer.Tests.Hosting;

/// <summary>
/// Goal: a program gets a server by one line, finds its data again, and is told what is wrong with its options or
/// folder. Method: real servers on free ports of the loopback interface and temporary folders.
/// </summary>
public sealed class EmbeddedEtcdTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-embedded-");

    [Fact]
    public async Task It_serves_a_socket_and_this_process_alike_and_finds_its_data_again()
    {
        var options = new EtcdServerOptions { DataDir = _folder.FullName };
        ulong member;
        string address;
        await using (EmbeddedEtcd first = await EmbeddedEtcd.StartAsync(options))
        {
            await using var outside = TestClient.Connect(first.Address!.ToString());
            await outside.Kv.PutAsync("a", "1");
            await using var inside = new EtcdClient(
                TestClient.Options($"{first.Address}"), first.OpenTransport());
            Assert.Equal("1", (await inside.Kv.GetAsync("a"))!.Value.ToStringUtf8());
            address = first.Address.ToString();
            member = (await inside.Maintenance.StatusAsync()).Header.MemberId;
        }

        await using EmbeddedEtcd second = await EmbeddedEtcd.StartAsync(options);
        await using var again = TestClient.Connect(second.Address!.ToString());
        RangeResponse found = await again.Kv.GetAsync(KeyRange.Single("a"));
        Assert.Equal((1, member), (found.Kvs[0].Version, found.Header.MemberId));
        Member self = Assert.Single((await again.Cluster.MemberListAsync()).Members);
        Assert.Equal([address], self.ClientURLs);
        Assert.Equal(address, second.Address.ToString());
    }

    [Fact]
    public async Task Large_ranges_that_share_a_connection_arrive_whole()
    {
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync();
        await using var client = TestClient.Connect(server.Address!.ToString());
        string[] values = [.. Enumerable.Range(0, 20).Select(i => new string((char)('a' + i), 1 + (i * i * 700)))];
        foreach (string value in values)
        {
            await client.Kv.PutAsync($"large/{value[0]}", value);
        }

        RangeResponse[] answers = await Task.WhenAll(
            Enumerable.Range(0, 4).Select(_ => client.Kv.GetAsync(KeyRange.Prefix("large/")).AsTask()));

        Assert.All(answers, answer => Assert.Equal(values, answer.Kvs.Select(pair => pair.Value.ToStringUtf8())));
        Assert.All(answers, answer => Assert.Equal(values.Length, answer.Count));
    }

    [Fact]
    public async Task A_stop_ends_a_watch_with_the_status_at_which_clients_go_to_another_member()
    {
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(
            new EtcdServerOptions { ListenClientUrls = { [0] = SocketCluster.Plain } });
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var watch = new HttpRequestMessage(HttpMethod.Post, $"{server.Address!.Endpoints[0]}/v3/watch")
        {
            Content = new StringContent("""{"create_request":{"key":"YQ=="}}"""),
        };
        using HttpResponseMessage answer = await http.SendAsync(watch, HttpCompletionOption.ResponseHeadersRead);

        await server.DisposeAsync();

        Assert.Contains("\"grpc_code\":14", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_takes_another_port_if_its_last_one_is_taken()
    {
        var options = new EtcdServerOptions { DataDir = _folder.FullName };
        int last;
        await using (EmbeddedEtcd first = await EmbeddedEtcd.StartAsync(options))
        {
            last = first.Address!.Endpoints[0].Port;
        }

        using var other = new TcpListener(IPAddress.Loopback, last);
        other.Start();
        await using EmbeddedEtcd second = await EmbeddedEtcd.StartAsync(options);

        Assert.NotEqual(last, second.Address!.Endpoints[0].Port);
    }

    [Fact]
    public async Task Two_servers_in_memory_know_nothing_of_each_other()
    {
        await using EmbeddedEtcd one = await EmbeddedEtcd.StartAsync();
        await using EmbeddedEtcd other = await EmbeddedEtcd.StartAsync();
        await using var ofOne = TestClient.Connect(one.Address!.ToString());
        await using var ofOther = TestClient.Connect(other.Address!.ToString());
        await ofOne.Kv.PutAsync("a", "1");

        Assert.Null(await ofOther.Kv.GetAsync("a"));
        Assert.NotEqual(
            (await ofOne.Maintenance.StatusAsync()).Header.ClusterId,
            (await ofOther.Maintenance.StatusAsync()).Header.ClusterId);
    }

    [Fact]
    public async Task A_folder_belongs_to_one_server_at_a_time()
    {
        var options = new EtcdServerOptions { DataDir = _folder.FullName };
        await using EmbeddedEtcd holder = await EmbeddedEtcd.StartAsync(options);

        ServerException refused = await Assert.ThrowsAsync<ServerException>(() => EmbeddedEtcd.StartAsync(options));

        Assert.Equal("AO-RFT-6005", refused.Code);
        Assert.Contains($"{Environment.ProcessId}", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task All_errors_of_the_options_are_told_at_once()
    {
        var options = new EtcdServerOptions
        {
            MaxTxnOps = 0,
            ElectionTimeout = TimeSpan.FromMilliseconds(1),
            Name = "",
            Tls = new EtcdServerTlsOptions("a.crt", "a.key", ClientCertAuth: true),
        };

        ServerException refused = await Assert.ThrowsAsync<ServerException>(() => EmbeddedEtcd.StartAsync(options));

        Assert.Equal("AO-SRV-7001", refused.Code);
        Assert.All(
            ["Name is ", "ElectionTimeout is 00:00:00.0010000", "MaxTxnOps is 0. Allowed: 1 to 1000000",
            "Tls is ClientCertAuth without TrustedCaFile"],
            part => Assert.Contains(part, refused.Message, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_token_lives_as_long_as_the_options_say()
    {
        var clock = new LeapingClock();
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(new EtcdServerOptions
        {
            Time = clock,
            AuthTokenTtl = TimeSpan.FromSeconds(60),
            ListenClientUrls = { [0] = SocketCluster.Plain },
        });
        using var http = new HttpClient { BaseAddress = new Uri($"{server.Address}/v3/") };
        await PostAsync(http, "auth/user/add", """{"name":"root","password":"p"}""");
        await PostAsync(http, "auth/role/add", """{"name":"root"}""");
        await PostAsync(http, "auth/user/grant", """{"user":"root","role":"root"}""");
        await PostAsync(http, "auth/enable", "{}");
        (_, string login) = await PostAsync(http, "auth/authenticate", """{"name":"root","password":"p"}""");
        using var answer = JsonDocument.Parse(login);
        http.DefaultRequestHeaders.Add("Authorization", answer.RootElement.GetProperty("token").GetString());

        clock.Leap(TimeSpan.FromSeconds(50));
        Assert.Equal(HttpStatusCode.OK, (await PostAsync(http, "auth/user/list", "{}")).Status);
        clock.Leap(TimeSpan.FromSeconds(70));
        Assert.Equal(HttpStatusCode.Unauthorized, (await PostAsync(http, "auth/user/list", "{}")).Status);
    }

    [Fact]
    public async Task A_host_starts_it_first_and_gives_its_address()
    {
        HostApplicationBuilder builder = Host.CreateApplicationBuilder();
        builder.Logging.Services.AddLogging();
        builder.Services.AddInMemoryEtcd(options => options.Name = "hosted");
        using IHost host = builder.Build();
        Assert.Throws<InvalidOperationException>(() => host.Services.GetRequiredService<EtcdAddress>());

        await host.StartAsync();
        await using (var client = TestClient.Connect(host.Services.GetRequiredService<EtcdAddress>().ToString()))
        {
            Assert.Equal("hosted", (await client.Cluster.MemberListAsync()).Members[0].Name);
        }

        await host.StopAsync();
        Assert.True(host.Services.GetRequiredService<EmbeddedEtcd>().Ended.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task It_outlasts_services_that_stop_concurrently()
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.Configure<HostOptions>(options => options.ServicesStopConcurrently = true)
            .AddInMemoryEtcd().AddSingleton<LastWords>().AddHostedService(all => all.GetRequiredService<LastWords>());
        using IHost host = builder.Build();
        await host.StartAsync();

        await host.StopAsync();

        Assert.Equal(5, host.Services.GetRequiredService<LastWords>().Written);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static async Task<(HttpStatusCode Status, string Text)> PostAsync(HttpClient http, string path, string body)
    {
        using var content = new StringContent(body);
        using HttpResponseMessage response = await http.PostAsync(path, content);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    private sealed class LastWords(IServiceProvider services) : IHostedService
    {
        public int Written { get; private set; }

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public async Task StopAsync(CancellationToken cancellationToken)
        {
            await using var client = TestClient.Connect(services.GetRequiredService<EtcdAddress>().ToString());
            for (; Written < 5; Written++)
            {
                await client.Kv.PutAsync("last", "words", cancellationToken: cancellationToken);
            }
        }
    }

    /// <summary>The machine's clock, which a test moves on.</summary>
    private sealed class LeapingClock : TimeProvider
    {
        private long _leapt;

        public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _leapt);

        public void Leap(TimeSpan by) =>
            Interlocked.Add(ref _leapt, (long)(by.TotalSeconds * TimestampFrequency));
    }
}
