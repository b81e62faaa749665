using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Interop.Tests.Cli;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>A host in this process whose task <c>shop</c> moves the database <c>shop</c>, and has caught up.</summary>
internal sealed class EmbeddedMigration : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-embedded-");
    private readonly IHost _host;

    private EmbeddedMigration(int capacity)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddInMemoryEtcd(options =>
        {
            options.ListenClientUrls.Clear();
            options.ListenClientUrls.Add(new EtcdEndpoint("127.0.0.1", 0, Tls: false));
        });
        var worker = new MigrationWorkerOptions("one", _folder.FullName) { Capacity = capacity };
        builder.Services.AddActorOrchestrator("migration", o => o
            .UseEmbeddedEtcd()
            .AddMigrationMaster()
            .AddMigrationWorker(worker.WithMySql()));
        builder.Services.AddMigrationClient("migration");
        _host = builder.Build();
    }

    public MigrationClient Client => _host.Services.GetRequiredService<MigrationClient>();

    public static (string Source, string Task) FilesOf(LocalServer source, LocalServer target) => (
        $"source-id: east\nfrom: {Login(source)}",
        $$"""
        name: shop
        task-mode: all
        target-database: {{Login(target)}}
        mysql-instances: [{ source-id: east, block-allow-list: shop }]
        block-allow-list: { shop: { do-dbs: [shop] } }
        """);

    /// <summary>One of those files with another account, which has the same password.</summary>
    public static string As(string user, string file) =>
        file.Replace("user: root", $"user: {user}", StringComparison.Ordinal);

    public static Task<ImmutableArray<CheckFinding>> CheckAsync((string Source, string Task) files) => new MySqlCheck()
        .RunAsync(TaskFile.Read(files.Task, "task").Value!, [SourceFile.Read(files.Source, "source").Value!]);

    public static Task<EmbeddedMigration> StartAsync(LocalServer source, LocalServer target) =>
        StartAsync(FilesOf(source, target));

    /// <param name="files">Null for a host without a task.</param>
    /// <param name="capacity">The number of sources that its worker serves.</param>
    public static async Task<EmbeddedMigration> StartAsync((string Source, string Task)? files = null, int capacity = 1)
    {
        var migration = new EmbeddedMigration(capacity);
        try
        {
            await migration._host.StartAsync();
            if (files is not null)
            {
                await migration.StartTaskAsync(files.Value);
            }

            return migration;
        }
        catch
        {
            await migration.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts the built program against this host's store.</summary>
    public ToolProcess StartAo(string words) => ToolProcess.Start(
        AoNode.Ao,
        [
            .. words.Split(' ', StringSplitOptions.RemoveEmptyEntries), "--endpoints",
            $"{_host.Services.GetRequiredService<EmbeddedEtcd>().Address!.Endpoints[0]}",
        ]);

    public async Task SendAsync(MigrationCommand command)
    {
        MigrationReply reply = await Client.AskAsync(command, RealTime.Patience);
        Assert.True(reply is MigrationReply.Accepted, $"{reply}");
    }

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
        _folder.Delete(recursive: true);
    }

    private static string Login(LocalServer server) =>
        $"{{ host: {server.Host}, port: {server.Port}, user: {server.User}, password: '{server.Password}' }}";

    public async Task StartTaskAsync((string Source, string Task) files)
    {
        string sourceFile = Path.Combine(_folder.FullName, "source.yaml");
        string taskFile = Path.Combine(_folder.FullName, "task.yaml");
        await File.WriteAllTextAsync(sourceFile, files.Source);
        await File.WriteAllTextAsync(taskFile, files.Task);
        await Client.AskAsync(new MigrationCommand.AddSource(MigrationFiles.ReadSource(sourceFile)));
        TaskConfig config = MigrationFiles.ReadTask(taskFile);
        MigrationReply? reply = null;
        await RealTime.UntilAsync(
            async () => (reply = await Client.AskAsync(new MigrationCommand.StartTask(config, RemoveMeta: true)))
                is MigrationReply.Accepted,
            () => $"{reply}");
        await Client.WaitAsync(config.Name, TaskGoal.CaughtUp);
    }
}
