using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>A host in this process whose task <c>shop</c> moves the database <c>shop</c>, and has caught up.</summary>
internal sealed class EmbeddedMigration : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-embedded-");
    private readonly IHost _host;

    private EmbeddedMigration()
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddEmbeddedEtcd();
        builder.Services.AddActorOrchestrator("migration", o => o
            .UseEmbeddedEtcd()
            .AddMigrationMaster()
            .AddMigrationWorker(new MigrationWorkerOptions("one", _folder.FullName).WithMySql()));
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

    public static Task<EmbeddedMigration> StartAsync(LocalServer source, LocalServer target) =>
        StartAsync(FilesOf(source, target));

    public static async Task<EmbeddedMigration> StartAsync((string Source, string Task) files)
    {
        var migration = new EmbeddedMigration();
        try
        {
            await migration._host.StartAsync();
            await migration.StartTaskAsync(files.Source, files.Task);
            return migration;
        }
        catch
        {
            await migration.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
        _folder.Delete(recursive: true);
    }

    private static string Login(LocalServer server) =>
        $"{{ host: {server.Host}, port: {server.Port}, user: {server.User}, password: '{server.Password}' }}";

    private async Task StartTaskAsync(string source, string task)
    {
        string sourceFile = Path.Combine(_folder.FullName, "source.yaml");
        string taskFile = Path.Combine(_folder.FullName, "task.yaml");
        await File.WriteAllTextAsync(sourceFile, source);
        await File.WriteAllTextAsync(taskFile, task);
        await Client.AskAsync(new MigrationCommand.AddSource(MigrationFiles.ReadSource(sourceFile)));
        TaskConfig config = MigrationFiles.ReadTask(taskFile);
        MigrationReply? reply = null;
        await RealTime.UntilAsync(
            async () => (reply = await Client.AskAsync(new MigrationCommand.StartTask(config)))
                is MigrationReply.Accepted,
            () => $"{reply}");
        await Client.WaitAsync(config.Name, TaskGoal.CaughtUp);
    }
}
