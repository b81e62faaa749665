using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Testing;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: a host creates no store that nobody has asked for, and leaves no data behind when its settings change.
/// Method: a bank runs on a private store in a real folder, and starts again with other settings. A copy of the folder
/// takes the place of a restore, which keeps the same revisions.
/// </summary>
public sealed class WrongStoreTests : IDisposable
{
    private const string LeftBehind = "AO-SRV-7018";
    private const int ConnectionStringUnused = 7030;

    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("ao-wrong-store-");
    private readonly RecordingLog _log = new();

    private string Data => PathOf("data");

    public void Dispose() => _root.Delete(recursive: true);

    [Fact]
    public async Task In_Production_no_private_store_is_created_and_the_refusal_leaves_no_folder()
    {
        ServerException refused = await RefusedAsync();

        Assert.Equal("AO-SRV-7001", refused.Code);
        Assert.Contains("--EmbeddedEtcd:DataDir=data", refused.Message, StringComparison.Ordinal);
        Assert.False(Directory.Exists(Data));
    }

    [Fact]
    public async Task An_empty_folder_does_not_count_as_a_store()
    {
        Directory.CreateDirectory(Path.Combine(Data, "member"));

        Assert.Equal("AO-SRV-7001", (await RefusedAsync()).Code);
    }

    [Fact]
    public async Task A_store_that_was_asked_for_once_keeps_working_without_the_setting()
    {
        await CreatePrivateStoreAsync();

        Assert.Equal(501, await DepositAsync(1));
    }

    [Fact]
    public async Task TestHosts_run_a_program_that_would_be_refused_in_Production()
    {
        await using var hosts = new TestHosts(services => AddBank(services.AddConfiguredEtcd(Data)));
        await hosts.StartAsync("a");

        // The packages for tasks and feeds ask for these, which makes the plan of the server.
        Assert.NotEmpty(ActorOrchestrator.Hosting.HostSecrets.PathsOf(hosts.Etcd, hosts["a"].Services));
        Assert.False(Directory.Exists(Data));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_store_without_the_data_is_refused_each_time_and_nothing_is_written(bool isWithAkka)
    {
        await CreatePrivateStoreAsync();
        string[] files = FilesOf(Data);
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync();

        for (int start = 0; start < 2; start++)
        {
            ServerException refused = await RefusedAsync([$"etcd={etcd.Address}"], Add);

            Assert.Equal(LeftBehind, refused.Code);
            Assert.Contains("`ao store snapshot restore ", refused.Message, StringComparison.Ordinal);
        }

        Assert.Equal(1, await RevisionOfAsync(etcd));
        Assert.Equal(files, FilesOf(Data));

        void Add(IServiceCollection services)
        {
            if (isWithAkka)
            {
                services.AddAkka("app", akka => akka.WithOrchestrator("bank", Configure)).AddConfiguredEtcd(Data);
            }
            else
            {
                // The first one has no data in the folder.
                AddBank(AddBank(services.AddConfiguredEtcd(Data), "other"));
            }
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_keys_of_a_replica_that_has_started_first_do_not_pass_for_the_data(bool isCompacted)
    {
        await CreatePrivateStoreAsync();
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync();
        for (int start = 0; start < 2; start++)
        {
            await DepositAsync(1, [$"etcd={etcd.Address}"], services => AddBank(services));
        }

        await CompactIfAsync(isCompacted, etcd);

        Assert.Equal(LeftBehind, (await RefusedAsync([$"etcd={etcd.Address}"])).Code);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_store_that_continues_the_folder_is_accepted_after_it_has_changed(bool isCompacted)
    {
        await CreatePrivateStoreAsync();
        await using EmbeddedEtcd etcd = await ServeCopyAsync();
        await DepositAsync(1, [$"etcd={etcd.Address}"], services => AddBank(services));
        await CompactIfAsync(isCompacted, etcd);

        Assert.Equal(502, await DepositAsync(1, [$"etcd={etcd.Address}"]));
    }

    [Fact]
    public async Task A_host_that_loses_its_setting_after_a_move_does_not_start_on_the_outdated_folder()
    {
        await CreatePrivateStoreAsync();
        await using EmbeddedEtcd etcd = await ServeCopyAsync();
        await DepositAsync(1, [$"etcd={etcd.Address}"]);

        Assert.Contains("was moved to another store", (await RefusedAsync()).Message, StringComparison.Ordinal);
        Assert.Equal(502, await DepositAsync(1, [$"etcd={etcd.Address}"]));
    }

    [Fact]
    public async Task A_store_that_lacks_the_last_writes_of_the_folder_is_refused()
    {
        await CreatePrivateStoreAsync();
        await using EmbeddedEtcd etcd = await ServeCopyAsync();
        await DepositAsync(1);

        Assert.Equal(LeftBehind, (await RefusedAsync([$"etcd={etcd.Address}"])).Code);
    }

    [Fact]
    public async Task A_folder_without_data_of_the_orchestrator_does_not_hold_it_back()
    {
        using (IHost idle = Build([$"EmbeddedEtcd:DataDir={Data}"], add: null))
        {
            await idle.StartAsync();
            await idle.Services.GetRequiredService<IEntities<long>>().CallAsync<long>("ann", new Deposit(0));
            await using var client = TestClient.Connect($"{idle.Services.GetRequiredService<EtcdAddress>()}");
            await client.Kv.PutAsync("/other/key", "value");
            foreach (string folder in (string[])["state", "reply", "recent"])
            {
                var range = KeyRange.Prefix($"/bank/__ao__/jobs/entity/{folder}/");
                await client.Kv.DeleteRangeAsync(new DeleteRangeRequest { Key = range.Key, RangeEnd = range.End });
            }

            await idle.StopAsync();
        }

        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync();

        Assert.Equal(1, await DepositAsync(1, [$"etcd={etcd.Address}"]));
    }

    [Fact]
    public async Task A_folder_in_use_is_accepted_only_if_its_server_is_the_configured_store()
    {
        await CreatePrivateStoreAsync();
        await using EmbeddedEtcd onFolder = await EmbeddedEtcd.StartAsync(new() { DataDir = Data });
        await using EmbeddedEtcd other = await EmbeddedEtcd.StartAsync();

        ServerException refused = await RefusedAsync([$"etcd={other.Address}"]);

        Assert.Contains("A process runs on it", refused.Message, StringComparison.Ordinal);
        Assert.Equal(501, await DepositAsync(1, [$"etcd={onFolder.Address}"]));
    }

    [Fact]
    public async Task A_host_waits_for_an_unreachable_store_and_then_compares_it()
    {
        await CreatePrivateStoreAsync();
        string address = $"http://127.0.0.1:{FreePorts.Take(1)[0]}";
        Task<ServerException> refused = RefusedAsync([$"etcd={address}"], services => services
            .AddConfiguredEtcd(Data)
            .AddActorOrchestrator("bank", o => o
                .UseConfiguredEtcd(client => client.CallDeadline = TimeSpan.FromMilliseconds(100))
                .AddEntities<Account, long>("accounts")));
        await RealTime.DelayAsync(TimeSpan.FromMilliseconds(500));

        var options = new EtcdServerOptions();
        options.ListenClientUrls[0] = EtcdEndpoint.Parse(address);
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync(options);

        Assert.Contains("that the configured store lacks", (await refused).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("data", true)]
    [InlineData("member", true)]
    [InlineData("elsewhere", false)]
    public async Task No_server_starts_in_place_of_the_private_store(string folder, bool isMember)
    {
        await CreatePrivateStoreAsync();
        string[] files = FilesOf(_root.FullName);
        ImmutableArray<int> ports = FreePorts.Take(3);
        string cluster = string.Join(',', "abc".Select((name, i) => $"{name}=https://127.0.0.1:{ports[i]}"));
        string[] member = isMember ? [$"EmbeddedEtcd:InitialCluster={cluster}", "EmbeddedEtcd:Name=b"] : [];

        ServerException refused = await RefusedAsync([$"EmbeddedEtcd:DataDir={PathOf(folder)}", .. member]);

        Assert.Equal(LeftBehind, refused.Code);
        Assert.Contains(
            isMember ? $"--data-dir {PathOf(folder)} --name b --initial-cluster {cluster}`" : $"{PathOf(folder)}`",
            refused.Message.Replace("\"", "", StringComparison.Ordinal), StringComparison.Ordinal);
        Assert.Equal(files, FilesOf(_root.FullName));
    }

    [Fact]
    public async Task A_connection_string_does_not_lead_away_from_the_folder_of_AddInMemoryEtcd()
    {
        await CreatePrivateStoreAsync();
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync();
        using IHost host = Build([$"etcd={etcd.Address}"], services => AddBank(services.AddEmbeddedEtcd(Data)));

        var refused = await Assert.ThrowsAsync<ServerException>(() => host.StartAsync());
        await host.StopAsync();

        Assert.Equal(LeftBehind, refused.Code);
    }

    [Fact]
    public async Task A_program_with_a_store_of_its_own_warns_that_it_ignores_a_connection_string()
    {
        await CreatePrivateStoreAsync();

        long cents = await DepositAsync(1, [$"etcd={Hosts.Nowhere()}"], services => services
            .AddEmbeddedEtcd(Data)
            .AddActorOrchestrator("bank", o => o.UseEmbeddedEtcd().AddEntities<Account, long>("accounts")));

        Assert.Equal(501, cents);
        Assert.Single(_log.Of(ConnectionStringUnused));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_section_of_an_orchestrator_that_the_host_lacks_is_refused(bool hasBoth)
    {
        string[] settings =
        [
            $"etcd={Hosts.Nowhere()}", "ActorOrchestrator:Of_Akka:SessionTtl=5s",
            "ActorOrchestrator:bank:SessionTtl=5s", "ActorOrchestrator:bnak:SessionTtl=5s",
        ];
        using IHost host = Build(settings, services =>
        {
            if (hasBoth)
            {
                services.AddAkka("app", akka => akka.WithOrchestrator("of-akka", Configure));
            }

            AddBank(services);
        });

        var refused = await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync());

        Assert.Equal(hasBoth ? 1 : 2, refused.Failures.Count());
        Assert.Contains("the section ActorOrchestrator:bnak,", refused.Message, StringComparison.Ordinal);
    }

    private static void Configure(OrchestratorOptions options) =>
        options.UseConfiguredEtcd().AddEntities<Account, long>("accounts");

    private static IServiceCollection AddBank(IServiceCollection services, string name = "bank") =>
        services.AddActorOrchestrator(name, Configure);

    private static string[] FilesOf(string folder) =>
    [
        .. Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .Select(file => $"{file} {new FileInfo(file).Length} {File.GetLastWriteTimeUtc(file).Ticks}")
            .Order(StringComparer.Ordinal),
    ];

    private static async Task<long> RevisionOfAsync(EmbeddedEtcd etcd)
    {
        await using var client = TestClient.Connect($"{etcd.Address}");
        return (await client.Maintenance.StatusAsync()).Header.Revision;
    }

    private static async Task CompactIfAsync(bool isWanted, EmbeddedEtcd etcd)
    {
        if (isWanted)
        {
            await using var client = TestClient.Connect($"{etcd.Address}");
            await client.Kv.CompactAsync(new CompactionRequest { Revision = await RevisionOfAsync(etcd) });
        }
    }

    private string PathOf(string folder) => Path.Combine(_root.FullName, folder);

    private async Task CreatePrivateStoreAsync() =>
        Assert.Equal(500, await DepositAsync(500, [$"EmbeddedEtcd:DataDir={Data}"]));

    private Task<EmbeddedEtcd> ServeCopyAsync()
    {
        foreach (string file in Directory.EnumerateFiles(Data, "*", SearchOption.AllDirectories))
        {
            string copy = Path.Combine(PathOf("copy"), Path.GetRelativePath(Data, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        return EmbeddedEtcd.StartAsync(new() { DataDir = PathOf("copy") });
    }

    private async Task<long> DepositAsync(
        long cents, string[]? settings = null, Action<IServiceCollection>? add = null)
    {
        using IHost host = Build(settings ?? [], add);
        await host.StartAsync();
        long balance = await host.Services.GetRequiredService<IEntities<long>>()
            .CallAsync<long>("ann", new Deposit(cents));
        await host.StopAsync();
        return balance;
    }

    private async Task<ServerException> RefusedAsync(string[]? settings = null, Action<IServiceCollection>? add = null)
    {
        using IHost host = Build(settings ?? [], add);
        return await Assert.ThrowsAsync<ServerException>(() => host.StartAsync());
    }

    private IHost Build(string[] settings, Action<IServiceCollection>? add)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Configuration.AddCommandLine(settings);
        builder.Logging.AddProvider(new ConfiguredEtcdTests.Logs(_log));
        add ??= services => AddBank(services.AddConfiguredEtcd(Data));
        add(builder.Services);
        return builder.Build();
    }

    internal sealed record Deposit(long Cents);

    internal sealed class Account : EntityActor<long>
    {
        public Account()
            : base(0) => Command<Deposit, long>(deposit => State += deposit.Cents);
    }
}
