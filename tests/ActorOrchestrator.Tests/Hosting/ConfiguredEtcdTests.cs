using System.Collections.Concurrent;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: one program runs on a private store, on a shared etcd, or on a store that its replicas carry.
/// Method: hosts in this process that differ only in their configuration, on real sockets and folders.
/// </summary>
public sealed class ConfiguredEtcdTests : IAsyncLifetime
{
    private const int PrivateStore = 7027;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-configured-");
    private readonly List<IHost> _hosts = [];
    private readonly RecordingLog _log = new();
    private readonly ConcurrentDictionary<string, bool> _started = new(StringComparer.Ordinal);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await StopAllAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task In_Development_without_settings_the_store_is_private_and_the_log_says_so()
    {
        IHost host = await StartAsync("a");

        await PutAndRunAsync(host, "one");

        Assert.Single(_log.Of(PrivateStore));
        Assert.Equal("Healthy ", await MemberHealthAsync(host));
        Assert.True(Directory.Exists(FolderOf("a")));
    }

    [Theory]
    [InlineData("ConnectionStrings:etcd")]
    [InlineData("etcd")]
    public async Task A_connection_string_with_a_login_replaces_the_private_store(string setting)
    {
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync(new() { BcryptCost = 4 });
        await using var root = new EtcdClient(new EtcdClientOptions
        {
            Endpoints = { etcd.Address!.Endpoints[0] },
            ConnectTimeout = RealTime.Patience,
            CallDeadline = RealTime.Patience,
        });
        await root.Auth.UserAddAsync(new() { Name = "root", Password = "se;cret" });
        await root.Auth.UserGrantRoleAsync(new() { User = "root", Role = "root" });
        await root.Auth.EnableAsync(new());

        IHost host = await StartAsync("a", $"{setting}=Endpoints={etcd.Address};User=root;Password='se;cret'");
        await PutAndRunAsync(host, "one");
        Assert.Equal("Healthy ", await MemberHealthAsync(host));
        await StopAllAsync();

        Assert.Empty(_log.Of(PrivateStore));
        Assert.False(Directory.Exists(FolderOf("a")));
    }

    [Theory]
    [InlineData("ConnectionStrings:etcd=Endpoints=a;Usr=x", "ConnectionStrings:etcd is invalid")]
    [InlineData("ConnectionStrings:etcd=", "ConnectionStrings:etcd is invalid")]
    [InlineData("EmbeddedEtcd:Quota=1", "EmbeddedEtcd:Quota is not a setting")]
    [InlineData("ConnectionString:etcd=http://127.0.0.1:9", "Did you mean ConnectionStrings:etcd?")]
    [InlineData("EmbeddedEtcd:InitialCluster=a=http://127.0.0.1:9,b=http://127.0.0.2:9", "EmbeddedEtcd:Insecure")]
    [InlineData("EmbeddedEtcd:InitialCluster=b=https://b.invalid:9,c=https://c.invalid:9", "ao secret create")]
    [InlineData("AO_SECRET_KEY_FILE=missing.key", "missing.key cannot be used")]
    public async Task A_wrong_setting_stops_the_host_and_is_named(string setting, string says)
    {
        var refused = await Assert.ThrowsAnyAsync<Exception>(() => StartAsync("a", setting));

        Assert.Contains(says, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_replica_that_waits_for_its_store_logs_one_line_for_all_its_declared_jobs()
    {
        using IHost host = Hosts.Build(services => services.AddLogging(logs => logs.AddProvider(new Logs(_log)))
            .AddActorOrchestrator("shop", o => o
                .UseEtcd(Hosts.Nowhere(), etcd => etcd.CallDeadline = TimeSpan.FromMilliseconds(100))
                .AddJobs<int>("jobs", _ => Task.CompletedTask, jobs => jobs.Declare("a", 1).Declare("b", 2))));
        await host.StartAsync();
        IOrchestrator orchestrator = host.Services.GetRequiredService<IOrchestrator>();

        await RealTime.UntilAsync(async () => (await orchestrator.AskAsync(new OrchestratorProtocol.GetStatus()))
            .Troubles.Any(trouble => trouble.Reason.EndsWith("(and 1 more)", StringComparison.Ordinal)));
        await host.StopAsync();

        Assert.Single(_log.Of(305), line => line.Contains("declared job", StringComparison.Ordinal));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Three_replicas_carry_the_store_a_fourth_is_their_client_and_all_stop_together()
    {
        string cluster = ThreeMembers();
        var release = new TaskCompletionSource();
        IHost first = await StartAsync("a", cluster);
        IHost fourth = await StartAsync("d", cluster);
        IHost second = await StartAsync("b", cluster);
        IHost third = await StartAsync("c", cluster, release.Task);
        await PutAndRunAsync(fourth, "one");
        await fourth.StopAsync();
        await RealTime.Expect(third.Services.GetRequiredService<EmbeddedEtcd>().Ready, "the third member");
        await using var client = TestClient.Connect($"{third.Services.GetRequiredService<EtcdAddress>()}");

        Task slow = third.StopAsync();
        await RealTime.UntilAsync(() => _started.ContainsKey("c has drained"));
        Task[] quick = [first.StopAsync(), second.StopAsync()];
        await RealTime.UntilAsync(() => _started.ContainsKey("a has drained") && _started.ContainsKey("b has drained"));
        await RealTime.DelayAsync(TimeSpan.FromSeconds(1));

        Assert.DoesNotContain(quick, stop => stop.IsCompleted);
        await client.Kv.PutAsync("last", "write");
        release.SetResult();
        await RealTime.Expect(Task.WhenAll([slow, .. quick]), "the end of all replicas");
        Assert.False(Directory.Exists(FolderOf("d")));
        Assert.Empty(_log.Of(PrivateStore));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_replica_whose_member_is_cut_off_is_not_ready_and_the_others_name_it()
    {
        var tls = new TlsFiles(_folder.FullName, peerNames: "member");
        string cluster = ThreeMembers();
        string[] endpoints =
            [.. cluster.Split(',').Select(member => $"https://127.0.0.1:{new Uri(member.Split('=')[^1]).Port - 1}")];
        string connection = $"Endpoints={string.Join(',', endpoints)};CaFile={tls.CaFile};"
            + $"CertificateFile={tls.ClientCertificate};KeyFile={tls.ClientKey}";
        string Settings(string certificate, string key) => $"{cluster} ConnectionStrings:etcd={connection} "
            + string.Join(
                ' ',
                from section in (string[])["Tls", "PeerTls"]
                from setting in (string[])
                    [$"CertFile={certificate}", $"KeyFile={key}", $"TrustedCaFile={tls.CaFile}", "ClientCertAuth=true"]
                select $"EmbeddedEtcd:{section}:{setting}");
        IHost first = await StartAsync("a", Settings(tls.PeerCertificate("member"), tls.PeerKey("member")));
        IHost second = await StartAsync("b", Settings(tls.PeerCertificate("member"), tls.PeerKey("member")));

        // The others reach it, but do not accept it as their client.
        IHost third = await StartAsync("c", Settings(tls.ServerCertificate, tls.ServerKey));
        await PutAndRunAsync(third, "one");

        await RealTime.UntilAsync(async () => await MemberHealthAsync(first) is "Healthy ");
        Assert.StartsWith("Unhealthy AO-SRV-7214", await MemberHealthAsync(third), StringComparison.Ordinal);
        await using var etcd = TestClient.Connect(connection);
        var status = new StoreStatusClient(etcd, KeyPrefix.Of("/shop/"), RealTime.Clock) { ReservedPath = "r" };
        await RealTime.Eventually(async () =>
        {
            StoreInfo store = await status.ReadAsync(new StoreInfo([], []), CancellationToken.None);
            StoreEndpoint silent = Assert.Single(store.Endpoints, one => one.Failure is not null);
            Assert.Equal((endpoints[2], true), (silent.Endpoint, silent.Status?.Leader is not null));
        });

        // The certificates of the tests expire in two days, and each replica reports its own.
        await RealTime.UntilAsync(
            () => _log.Of(9301).Count(line => line.Contains("client certificate", StringComparison.Ordinal)) >= 3);

        await second.StopAsync();
        Assert.EndsWith("a majority of its cluster", await MemberHealthAsync(first), StringComparison.Ordinal);
    }

    private static async Task<string> MemberHealthAsync(IHost host)
    {
        HealthReport report = await host.Services.GetRequiredService<HealthCheckService>()
            .CheckHealthAsync(check => check.Tags.Contains("ready"));
        return $"{report.Entries["embedded-etcd"].Status} {report.Entries["embedded-etcd"].Description}";
    }

    // The port below each peer port is the member's client port.
    private static string ThreeMembers()
    {
        ImmutableArray<int> free = FreePorts.Take(16);
        List<int> peerPorts = [];
        foreach (int port in free.Order().Where(port => free.Contains(port - 1) && !peerPorts.Contains(port - 1)))
        {
            peerPorts.Add(port);
        }

        return "EmbeddedEtcd:InitialCluster="
            + string.Join(',', "abc".Select((name, i) => $"{name}=https://127.0.0.1:{peerPorts[i]}"));
    }

    private string FolderOf(string name) => Path.Combine(_folder.FullName, name);

    private async Task<IHost> StartAsync(string name, string setting = "unused=1", Task? mayStop = null)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(new() { EnvironmentName = "Development" });
        builder.Configuration.AddCommandLine([.. setting.Split(' '), $"EmbeddedEtcd:Name={name}"]);
        builder.Logging.AddProvider(new Logs(_log));
        builder.Services.AddConfiguredEtcd(FolderOf(name));
        builder.Services.AddHealthChecks();
        builder.Services.AddHostedService(_ => new StopWitness(name, _started, mayStop ?? Task.CompletedTask));
        builder.Services.AddActorOrchestrator("shop", o => o.UseConfiguredEtcd().AddJobs<int>("jobs", async job =>
        {
            _started[job.Id] = true;
            await Task.Delay(Timeout.InfiniteTimeSpan, RealTime.Clock, job.Stopping);
        }));
        IHost host = builder.Build();
        await host.StartAsync();
        _hosts.Add(host);
        return host;
    }

    private async Task PutAndRunAsync(IHost host, string id)
    {
        IJobs<int> jobs = host.Services.GetRequiredService<IJobs<int>>();
        await RealTime.Eventually(async () => Assert.Null(await Record.ExceptionAsync(() => jobs.PutAsync(id, 1))));
        await RealTime.UntilAsync(() => _started.ContainsKey(id));
    }

    private async Task StopAllAsync()
    {
        await Task.WhenAll(_hosts.Where(IsRunning).Select(host => host.StopAsync()));
        _hosts.ForEach(host => host.Dispose());
        _hosts.Clear();

        static bool IsRunning(IHost host) =>
            !host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.IsCancellationRequested;
    }

    /// <summary>Stops after the orchestrator, and before the store.</summary>
    private sealed class StopWitness(string name, ConcurrentDictionary<string, bool> seen, Task mayStop)
        : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken)
        {
            seen[$"{name} has drained"] = true;
            return mayStop;
        }
    }

    internal sealed class Logs(RecordingLog log) : ILoggerProvider
    {
        public ILogger CreateLogger(string categoryName) => log;

        public void Dispose()
        {
        }
    }
}
