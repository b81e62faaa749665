using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

namespace ActorOrchestrator.Interop.Tests.Migration;

/// <summary>
/// Goal: a repair leaves a failed task running if its rows are equal, and paused if they cannot be.
/// Method: an embedded cluster between two real servers, through the public API.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class StoppedTaskRepairTests
{
    [Fact]
    public async Task A_repair_resumes_a_failed_task_unless_source_rows_really_collide()
    {
        const string Rows = "SELECT GROUP_CONCAT(id, '=', v ORDER BY id) FROM shop.t";
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync("CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY, v INT);"
            + "INSERT shop.t VALUES (1, 1), (2, 2), (3, 3)");
        (string sourceFile, string taskFile) = EmbeddedMigration.FilesOf(source, target);
        await using EmbeddedMigration migration =
            await EmbeddedMigration.StartAsync((sourceFile, $"{taskFile}\nauto-recopy: true"));
        var verifier = new TaskVerifier(migration.Client, "shop") { Repair = true };

        await target.ExecuteAsync("DELETE FROM shop.t WHERE id = 2; UPDATE shop.t SET v = 0 WHERE id = 3");
        await StopByAsync("UPDATE shop.t SET v = 20 WHERE id = 2", "AO-WRK-4237");
        VerifyReport repaired = await verifier.RunAsync();
        Assert.Equal((true, 2), (repaired.IsEqual, repaired.RepairedRows));
        Assert.Equal("1=1,2=20,3=3", await target.ScalarAsync(Rows));

        // A unique key in the backlog meets a damaged row, which only a new copy removes in time.
        await target.ExecuteAsync("DELETE FROM shop.t WHERE id = 2; INSERT shop.t VALUES (9, 3)");
        await StopByAsync(
            "UPDATE shop.t SET v = 2 WHERE id = 2; UPDATE shop.t SET v = 20 WHERE id = 2;"
            + "ALTER TABLE shop.t ADD UNIQUE u (v); ALTER TABLE shop.t DROP KEY u",
            "AO-WRK-4237");
        Assert.True((await verifier.RunAsync()).IsEqual);

        // The task runs again, and has the option from its file.
        await source.ExecuteAsync("ALTER TABLE shop.t ADD n INT AUTO_INCREMENT UNIQUE");
        await verifier.WaitUntilCaughtUpAsync();

        await target.ExecuteAsync("ALTER TABLE shop.t ADD UNIQUE (v)");
        await StopByAsync("INSERT shop.t (id, v) VALUES (4, 1)", "AO-TGT-4710");
        Assert.True((await verifier.RunAsync()).HasDifferences);
        await migration.Client.WaitAsync("shop", TaskGoal.Paused, TimeSpan.FromMinutes(1));
        Assert.Equal("1=1,2=20,3=3", await target.ScalarAsync(Rows));

        async Task StopByAsync(string sql, string code)
        {
            await source.ExecuteAsync(sql);
            Assert.Equal(
                code, (await Assert.ThrowsAsync<MigrationException>(() => verifier.WaitUntilCaughtUpAsync())).Code);
        }
    }
}
