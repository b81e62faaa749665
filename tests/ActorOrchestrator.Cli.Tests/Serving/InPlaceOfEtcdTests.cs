using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorOrchestrator.Cli.Tests.Serving;

/// <summary>
/// Goal: what systemd's units and kubeadm's manifest do to an etcd works on this one.
/// Method: ao under the name etcd, with their variables, flags and probes; the test is systemd's socket.
/// </summary>
[Trait(Tier.Name, Tier.Full)]
public sealed class InPlaceOfEtcdTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-unit-");
    private readonly ImmutableArray<int> _ports = FreePorts.Take(4);

    public void Dispose() => _folder.Delete(recursive: true);

    [UnixFact]
    public async Task A_unit_hears_that_it_serves_and_that_it_stops()
    {
        using Socket systemd = Listen(PathOf("notify"));
        await using ToolProcess etcd = Start([], new()
        {
            ["ETCD_NAME"] = "host.example.org",
            ["ETCD_DATA_DIR"] = PathOf("lib/default"),
            ["ETCD_LISTEN_CLIENT_URLS"] = $"http://localhost:{_ports[0]}",
            ["NOTIFY_SOCKET"] = PathOf("notify"),
        });

        Assert.Equal("READY=1", await HearAsync(systemd, etcd));
        using var http = new HttpClient();
        Assert.Equal("ok\n", await http.GetStringAsync($"http://127.0.0.1:{_ports[0]}/readyz"));
        etcd.Signal(Signals.Terminate);
        Assert.Equal("STOPPING=1", await HearAsync(systemd, etcd));
        await etcd.EndAsync("its end");
        Assert.Equal(0, etcd.ExitCode);
    }

    [UnixFact]
    public async Task A_member_without_a_majority_is_not_ready_as_an_abstract_socket_hears()
    {
        using Socket systemd = Listen($"\0{_folder.Name}");
        await using ToolProcess etcd = Start(
            [
                "--name=a", $"--data-dir={PathOf("a")}", "--listen-client-urls=http://127.0.0.1:0",
                $"--initial-cluster=a=http://127.0.0.1:{_ports[0]},b=http://127.0.0.1:{_ports[1]}",
            ],
            new() { ["NOTIFY_SOCKET"] = $"@{_folder.Name}" });

        await etcd.LineAsync(line => line.Contains("AO-SRV-7211", StringComparison.Ordinal), "it missed b");
        etcd.Signal(Signals.Terminate);

        Assert.Equal("STOPPING=1", await HearAsync(systemd, etcd));
    }

    [UnixFact]
    public async Task The_probes_of_kubeadm_need_no_certificate_although_clients_do()
    {
        var tls = new TlsFiles(_folder.FullName, peerNames: "node");
        (string client, string peer) = ($"https://127.0.0.1:{_ports[0]}", $"https://127.0.0.1:{_ports[1]}");
        await using ToolProcess etcd = Start(
        [
            $"--advertise-client-urls={client}", $"--cert-file={tls.ServerCertificate}", "--client-cert-auth=true",
            $"--data-dir={PathOf("data")}", "--experimental-initial-corrupt-check=true",
            "--experimental-watch-progress-notify-interval=5s", "--feature-gates=InitialCorruptCheck=true",
            $"--initial-advertise-peer-urls={peer}", $"--initial-cluster=node={peer}", $"--key-file={tls.ServerKey}",
            $"--listen-client-urls={client},{client}", $"--listen-peer-urls={peer}", "--name=node",
            $"--listen-metrics-urls=http://127.0.0.1:{_ports[2]},https://127.0.0.1:{_ports[3]}",
            $"--peer-cert-file={tls.PeerCertificate("node")}", "--peer-client-cert-auth=true",
            $"--peer-key-file={tls.PeerKey("node")}", $"--peer-trusted-ca-file={tls.CaFile}", "--snapshot-count=10000",
            $"--trusted-ca-file={tls.CaFile}", "--watch-progress-notify-interval=5s",
        ]);
        await etcd.LineAsync(line => line.Contains("ready to serve", StringComparison.Ordinal), "it was ready");
        Assert.DoesNotContain("WARNING", etcd.Output, StringComparison.Ordinal);

        using HttpClient kubelet = Trusting(tls, hasCertificate: false), scraper = Trusting(tls, hasCertificate: true);
        foreach (string probe in (string[])
            ["livez", "readyz", "health?exclude=NOSPACE&serializable=true", "health?serializable=false", "metrics"])
        {
            await kubelet.GetStringAsync($"http://127.0.0.1:{_ports[2]}/{probe}");
        }

        await scraper.GetStringAsync($"https://127.0.0.1:{_ports[3]}/metrics");
        await Assert.ThrowsAsync<HttpRequestException>(() => kubelet.GetAsync($"https://127.0.0.1:{_ports[3]}/livez"));
    }

    [UnixFact]
    public async Task The_servers_of_a_development_cluster_do_not_inherit_the_log_of_another_etcd()
    {
        // The default, so that it changes nothing for the tests beside this one.
        Environment.SetEnvironmentVariable("ETCD_LOG_LEVEL", "info");
        await using var child =
            Dev.ChildProcess.Start(["sh", "-c", "echo level=$ETCD_LOG_LEVEL"], RealTime.Patience, RealTime.Clock);
        Environment.SetEnvironmentVariable("ETCD_LOG_LEVEL", null);

        await child.Ended;

        Assert.Equal("level=", Assert.Single(child.Log));
    }

    [Fact]
    public void The_version_has_the_lines_of_etcd_wherever_its_flag_stands() => Assert.Matches(
        @"^etcd Version: 3\.\d+\.\d+\nGit SHA: .+\nGo Version: .+\nGo OS/Arch: \w+/\w+\n",
        new AoOnModel().Run("etcd", "--name=a", "-version").Out);

    [Fact]
    public void With_a_log_in_json_the_reason_of_a_failed_start_is_json_too()
    {
        File.WriteAllText(PathOf("etcd.yml"), $"logger: zap\ninitial-cluster-state: existing\ndata-dir: {PathOf("a")}");
        var ao = new AoOnModel { Folder = _folder.FullName, ["ETCD_CONFIG_FILE"] = "etcd.yml" };

        JsonNode[] lines = [.. ao.Run("etcd").Error.TrimEnd().Split('\n').Select(line => JsonNode.Parse(line)!)];

        Assert.Equal(["info ", "fatal AO-CLI-9104"], lines.Select(line => $"{line["level"]} {line["code"]}"));
    }

    private static HttpClient Trusting(TlsFiles tls, bool hasCertificate)
    {
        var handler = new SocketsHttpHandler();
        handler.SslOptions.CertificateChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        handler.SslOptions.CertificateChainPolicy.CustomTrustStore.ImportFromPemFile(tls.CaFile);
        handler.SslOptions.ClientCertificates =
            hasCertificate ? [X509Certificate2.CreateFromPemFile(tls.ClientCertificate, tls.ClientKey)] : null;
        return new HttpClient(handler);
    }

    private static Socket Listen(string address)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        socket.Bind(new UnixDomainSocketEndPoint(address));
        return socket;
    }

    private static async Task<string> HearAsync(Socket systemd, ToolProcess etcd)
    {
        await RealTime.UntilAsync(() => systemd.Available > 0 || etcd.HasExited, () => etcd.Output);
        Assert.True(systemd.Available > 0, etcd.Output);
        byte[] bytes = new byte[100];
        return Encoding.ASCII.GetString(bytes, 0, await systemd.ReceiveAsync(bytes));
    }

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);

    private ToolProcess Start(string[] flags, Dictionary<string, string>? variables = null) =>
        ToolProcess.Start(File.CreateSymbolicLink(PathOf("etcd"), EtcdBinary.Embedded.Path).FullName, flags, variables);
}
