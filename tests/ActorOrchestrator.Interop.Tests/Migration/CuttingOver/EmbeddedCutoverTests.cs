using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>
/// Goal: a program starts, awaits, verifies and cuts over a task through the public API, without <c>ao</c>.
/// Method: samples/MySqlCutover as a process, and a host in this one, between real servers.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class EmbeddedCutoverTests : IDisposable
{
    private const string Schema = """
        CREATE DATABASE shop; USE shop;
        CREATE TABLE orders (id INT PRIMARY KEY AUTO_INCREMENT, total INT);
        INSERT orders (total) VALUES (10), (20), (30); DELETE FROM orders WHERE id = 3;
        CREATE TRIGGER doubled BEFORE INSERT ON orders FOR EACH ROW SET NEW.total = NEW.total * 2
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-embedded-");

    private string SourceFile => Path.Combine(_folder.FullName, "source.yaml");

    private string TaskFile => Path.Combine(_folder.FullName, "task.yaml");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_sample_moves_a_database_between_MySQL_servers()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MySql);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MySql);
        await PrepareAsync(source, target);
        string project = Path.GetFullPath("../../..", AppContext.BaseDirectory);
        string output = Path.GetRelativePath(project, AppContext.BaseDirectory);

        await using var sample = ToolProcess.Start(
            Path.Combine(project, "../../samples/MySqlCutover", output, "MySqlCutover"),
            [SourceFile, TaskFile, _folder.FullName]);
        await sample.EndAsync("the end of the sample");

        Assert.True(sample.ExitCode is 0, sample.Output);
        Assert.Contains("Verified: equal (2 rows in 1 table).", sample.Output, StringComparison.Ordinal);
        Assert.Equal("1", await source.ScalarAsync("SELECT @@GLOBAL.read_only"));
        Assert.True(File.Exists(Path.Combine(_folder.FullName, "rollback", "task-back.yaml")));

        // The target has the counter and the trigger.
        await target.ExecuteAsync("INSERT shop.orders (total) VALUES (7)");
        Assert.Equal("14", await target.ScalarAsync("SELECT total FROM shop.orders WHERE id = 4"));
    }

    [Fact]
    public async Task A_host_finds_a_difference_repairs_it_and_repeats_a_cutover_that_has_failed()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync(Schema);
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target);

        await FindAndRepairAsync(migration.Client, source, target);
        await CutOverAsync(migration.Client, source, target);
    }

    private static async Task FindAndRepairAsync(MigrationClient client, LocalServer source, LocalServer target)
    {
        var verifier = new TaskVerifier(client, "shop");
        await source.ExecuteAsync("UPDATE shop.orders SET total = 11 WHERE id = 1");
        await verifier.WaitUntilCaughtUpAsync();
        Assert.Equal("11", await target.ScalarAsync("SELECT total FROM shop.orders WHERE id = 1"));
        await target.ExecuteAsync("UPDATE shop.orders SET total = 0 WHERE id = 2");

        VerifyReport damaged = await verifier.RunAsync();

        Assert.Equal((false, true), (damaged.IsEqual, damaged.HasDifferences));
        Assert.Equal(new TableName("shop", "orders"), Assert.Single(damaged.DifferingTables));
        Assert.Equal("the trigger `shop`.`doubled`", Assert.Single(damaged.MissingObjects));
        Assert.Equal("AO-CHK-4841", await CodeOfAsync(new TaskCutover(client, "shop").RunAsync()));
        Assert.Equal("AO-CHK-4840", await CodeOfAsync(verifier.RunAsync([new TableName("shop", "other")])));
        Assert.Equal("AO-SCH-4016", await CodeOfAsync(new TaskVerifier(client, "other").RunAsync()));

        VerifyReport repaired =
            await new TaskVerifier(client, "shop") { Repair = true }.RunAsync(damaged.DifferingTables);

        Assert.Equal((true, 1), (repaired.IsEqual, repaired.RepairedRows));
    }

    private static async Task CutOverAsync(MigrationClient client, LocalServer source, LocalServer target)
    {
        var waiting = new TaskCutover(client, "shop") { Timeout = TimeSpan.FromSeconds(1) };
        Assert.Equal("AO-MST-4330", await CodeOfAsync(waiting.RunAsync()));
        Assert.False(waiting.HasClosedSources);

        // read_only does not stop root, which writes here at the last moment.
        var disturbed = new TaskCutover(client, "shop")
        {
            SetReadOnly = true,
            SkipObjects = true,
            Progress =
                new AtStep("5.", () => AtStep.Execute(source, "UPDATE shop.orders SET total = 12 WHERE id = 1")),
        };
        MigrationException late = await Assert.ThrowsAsync<MigrationException>(() => disturbed.RunAsync());
        Assert.StartsWith("A source was written to", Assert.Single(late.Details), StringComparison.Ordinal);
        Assert.True(disturbed.HasClosedSources);

        CutoverReport report = await new TaskCutover(client, "shop") { SkipObjects = true }.RunAsync();

        Assert.True(report.IsFullyVerified);
        Assert.Equal("Not created: the trigger `shop`.`doubled`.", report.ManualSteps[0]);
        Assert.Equal("12", await target.ScalarAsync("SELECT total FROM shop.orders WHERE id = 1"));
        Assert.Null(await target.ScalarAsync("SHOW TRIGGERS FROM shop"));
        await RealTime.UntilAsync(async () => await client.GetTaskAsync("shop") is null);
    }

    private static async Task<string> CodeOfAsync(Task call) =>
        (await Assert.ThrowsAsync<MigrationException>(() => call)).Code;

    private async Task PrepareAsync(LocalServer source, LocalServer target)
    {
        await source.ExecuteAsync(Schema);
        (string sourceText, string taskText) = EmbeddedMigration.FilesOf(source, target);
        await File.WriteAllTextAsync(SourceFile, sourceText);
        await File.WriteAllTextAsync(TaskFile, taskText);
    }
}
