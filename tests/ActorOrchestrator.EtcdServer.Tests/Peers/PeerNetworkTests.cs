using System.Net;
using System.Net.Sockets;
using ActorOrchestrator.EtcdServer.Hosting;
using ActorOrchestrator.EtcdServer.Members;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>
/// Goal: a program makes a cluster from options alone; those who do not belong to it are kept out, and the log says
/// why.
/// Method: real servers in this process, on loopback.
/// </summary>
[Trait(Tier.Name, Tier.Full)]
public sealed class PeerNetworkTests
{
    [Fact]
    public async Task Three_founders_replicate_large_values_and_two_serve_when_one_has_stopped()
    {
        await using var cluster = new SocketCluster();
        EmbeddedEtcd a = await cluster.StartAsync("a", "a,b,c");
        Assert.False(a.Ready.IsCompleted);
        EmbeddedEtcd b = await cluster.StartAsync("b", "a,b,c"), c = await cluster.StartAsync("c", "a,b,c");
        await SocketCluster.ReadyAsync(a, b, c);
        string large = new('x', 1_500_000);

        await cluster.Connect(a).Kv.PutAsync("large", large);
        await a.DisposeAsync();

        Assert.Equal(large, (await cluster.Connect(b).Kv.GetAsync("large"))!.Value.ToStringUtf8());
        Assert.Equal(3, (await cluster.Connect(c).Kv.PutAsync("small", "1")).Header.Revision);
        var lost = await Assert.ThrowsAsync<ServerException>(
            () => cluster.StartAsync("a", "a,b,c", options => options.DataDir += "-new"));
        Assert.Equal("AO-SRV-7012", lost.Code);
        a = await cluster.StartAsync("a", "a");
        Assert.NotNull(await cluster.Connect(a).Kv.GetAsync("small"));
    }

    [Fact]
    public async Task A_single_member_opens_its_peer_port_only_when_another_is_added()
    {
        await using var cluster = new SocketCluster();
        EtcdClient first = cluster.Connect(await cluster.StartAsync("a", "a"));
        await first.Kv.PutAsync("key", "1");
        using var probe = new TcpClient();
        await Assert.ThrowsAsync<SocketException>(
            () => probe.ConnectAsync(IPAddress.Loopback, new Uri(cluster.UrlOf("a")).Port));

        await first.Cluster.MemberAddAsync(new() { PeerURLs = { cluster.UrlOf("b") } });
        var unknown = await Assert.ThrowsAsync<ServerException>(() => cluster.StartAsync("c", "a,c", Join));
        EmbeddedEtcd second = await cluster.StartAsync("b", "a,b", Join);
        await SocketCluster.ReadyAsync(second);

        Assert.Equal("AO-SRV-7011", unknown.Code);
        Assert.Contains($"knows no member at {cluster.UrlOf("c")}", unknown.Message, StringComparison.Ordinal);
        Assert.NotNull(await cluster.Connect(second).Kv.GetAsync("key"));
    }

    [Fact]
    public async Task An_added_member_founds_no_cluster_of_its_own()
    {
        await using var cluster = new SocketCluster();
        EtcdClient first = cluster.Connect(await cluster.StartAsync("a", "a"));
        await first.Cluster.MemberAddAsync(new() { PeerURLs = { cluster.UrlOf("b") }, IsLearner = true });
        await cluster.LoggedAsync(7213, cluster.UrlOf("a"));

        await first.Kv.PutAsync("key", "1");

        EmbeddedEtcd second = await cluster.StartAsync("b", "a,b");
        await SocketCluster.ReadyAsync(second);

        StatusResponse joined = await cluster.Connect(second).Maintenance.StatusAsync();
        Assert.Equal((first.Status.ClusterId, 2L), (joined.Header.ClusterId, joined.Header.Revision));
    }

    [Fact]
    public void A_member_with_the_folder_of_another_is_told_whose_it_is()
    {
        var options = new EtcdServerOptions { Name = "a", InitialAdvertisePeerUrls = { [0] = "http://a:2380" } };
        var members = MemberTable.Of(
        [
            new Member { ID = 0xA, Name = "a", PeerURLs = { "http://a:2380" } },
            new Member { ID = 0xB, Name = "b", PeerURLs = { "http://b:2380" } },
        ]);

        Assert.Equal("", Joining.Mismatch(options, 0xA, members));
        Assert.Contains("folder of member b (b)", Joining.Mismatch(options, 0xB, members), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_that_has_moved_without_an_update_names_both_addresses()
    {
        await using var cluster = new SocketCluster();
        await (await cluster.StartAsync("a", "a,b")).DisposeAsync();

        await cluster.StartAsync("a", "a", options => options.InitialAdvertisePeerUrls[0] = cluster.UrlOf("moved"));

        await cluster.LoggedAsync(7214, $"at {cluster.UrlOf("a")}, but it was started with {cluster.UrlOf("moved")}");
    }

    [Fact]
    public async Task A_member_of_another_cluster_and_a_client_are_kept_out()
    {
        await using var cluster = new SocketCluster();
        EmbeddedEtcd a = await cluster.StartAsync("a", "a,b");
        await cluster.StartAsync("b", "a,b", options => options.InitialClusterToken = "another");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });

        await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync(new Uri(cluster.UrlOf("a"))));

        await cluster.LoggedAsync(7211, "it belongs to cluster");
        await cluster.LoggedAsync(7205, "it belongs to cluster");
        await cluster.LoggedAsync(7205, "it speaks another protocol");
        await a.DisposeAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => a.Ready);
    }

    [Theory]
    [InlineData("stranger", "was not signed by a trusted CA")]
    [InlineData("other", "the common name 'other' of its certificate is not allowed")]
    public async Task With_TLS_only_members_with_an_allowed_certificate_take_part(string intruder, string why)
    {
        await using var cluster = new SocketCluster("https");
        Array.ForEach(["peer", "other", "stranger"], name => cluster.Folder.Write(name, name));
        string ca = cluster.Folder.PathOf("ca.pem");
        await File.WriteAllLinesAsync(ca, [.. File.ReadLines(Pem("peer")), .. File.ReadLines(Pem("other"))]);

        EmbeddedEtcd a = await cluster.StartAsync("a", "a,b,c", Showing("peer"));
        EmbeddedEtcd b = await cluster.StartAsync("b", "a,b,c", Showing("peer"));
        EmbeddedEtcd c = await cluster.StartAsync("c", "a,b,c", Showing(intruder));

        await SocketCluster.ReadyAsync(a, b);
        await cluster.LoggedAsync(7205, why);
        await cluster.Connect(a).Kv.PutAsync("secret", "1");
        await cluster.LoggedAsync(7211, cluster.UrlOf("c"));
        Assert.False(c.Ready.IsCompleted);

        string Pem(string name) => cluster.Folder.PathOf($"{name}.pem");
        Action<EtcdServerOptions> Showing(string name) => options =>
        {
            options.PeerTls = new EtcdServerTlsOptions(Pem(name), cluster.Folder.PathOf($"{name}.key"), ca);
            options.PeerCertAllowedCn.Add("peer");
        };
    }

    [Fact]
    public async Task Wrong_options_of_a_cluster_are_told_at_once_and_a_taken_port_by_its_address()
    {
        await using var cluster = new SocketCluster();
        using var taken = new TcpListener(IPAddress.Loopback, new Uri(cluster.UrlOf("a")).Port);
        taken.Start();

        var wrong = await Assert.ThrowsAsync<ServerException>(() => cluster.StartAsync("a", "a,b", options =>
        {
            options.DataDir = null;
            options.InitialCluster.Add("c");
            options.InitialCluster.Add($"d={cluster.UrlOf("b")}");
            options.PeerCertAllowedCn.Add("peer");
        }));
        var absent = await Assert.ThrowsAsync<ServerException>(() => cluster.StartAsync("c", "a,b"));
        var port = await Assert.ThrowsAsync<ServerException>(() => cluster.StartAsync("a", "a,b"));

        Assert.All(
            ["DataDir is nothing", "InitialCluster is 'c'", "twice", "PeerTls is without"],
            part => Assert.Contains(part, wrong.Message, StringComparison.Ordinal));
        Assert.Contains($"add c={cluster.UrlOf("c")}", absent.Message, StringComparison.Ordinal);
        Assert.Equal("AO-SRV-7210", port.Code);
    }

    private static void Join(EtcdServerOptions options) => options.InitialClusterState = ClusterState.Existing;
}
