using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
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
    public async Task The_advice_for_a_trigger_in_the_target_can_be_followed_literally()
    {
        const string Rows = "SELECT GROUP_CONCAT(id, '=', v ORDER BY id) FROM shop.t";
        const string Trigger = "CREATE TRIGGER shop.g BEFORE INSERT ON shop.t FOR EACH ROW SET NEW.v = NEW.v + 100";
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync("CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY, v INT)");
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target);
        var verifier = new TaskVerifier(migration.Client, "shop") { Repair = true };

        // The row stands for one that the task has written before it noticed the trigger.
        await target.ExecuteAsync($"{Trigger}; INSERT shop.t VALUES (1, 1)");
        await source.ExecuteAsync("SET sql_log_bin = 0; INSERT shop.t VALUES (1, 1)");
        await StopAtAsync(2);
        await target.ExecuteAsync("DROP TRIGGER shop.g");
        Assert.True((await verifier.RunAsync()).IsEqual);
        Assert.Equal("1=1,2=2", await target.ScalarAsync(Rows));

        // A new runner looks for triggers at once.
        await migration.SendAsync(new MigrationCommand.SetTaskStage("shop", Stage.Paused));
        await migration.Client.WaitAsync("shop", TaskGoal.Paused);
        await target.ExecuteAsync(Trigger);
        await migration.SendAsync(new MigrationCommand.SetTaskStage("shop", Stage.Running));
        await StopAtAsync(3);
        string file = $"{EmbeddedMigration.FilesOf(source, target).Task}\naccept: {{ shop.t: [target-triggers] }}";
        await migration.SendAsync(new MigrationCommand.UpdateTask(TaskFile.Read(file, "task").Value!));
        await migration.SendAsync(new MigrationCommand.SetTaskStage("shop", Stage.Running));
        await RealTime.Eventually(async () => Assert.Equal("1=1,2=2,3=103", await target.ScalarAsync(Rows)));

        await RealTime.Eventually(
            async () => Assert.True((await new TaskVerifier(migration.Client, "shop").RunAsync()).HasDifferences));
        await using ToolProcess ao = migration.StartAo("task list");
        await ao.EndAsync("the list of tasks");
        Assert.Contains("differs", ao.Output, StringComparison.Ordinal);

        async Task StopAtAsync(int id)
        {
            await source.ExecuteAsync($"INSERT shop.t VALUES ({id}, {id})");
            await RealTime.Eventually(async () => Assert.Equal(
                "AO-WRK-4245", (await migration.Client.ReadAsync(default)).RequireTask("shop").Subtasks[0].Code));
        }
    }

    [Fact]
    public async Task A_repair_corrects_what_a_validator_has_found_although_the_stopped_task_is_behind()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync("CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY, v INT)");
        (string sourceFile, string taskFile) = EmbeddedMigration.FilesOf(source, target);
        taskFile = taskFile.Replace("list: shop }", "list: shop, validator-config-name: v }", StringComparison.Ordinal)
            + "\nvalidators: { v: { mode: full } }";
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync((sourceFile, taskFile));
        await source.ExecuteAsync("INSERT shop.t VALUES (1, 0); SET sql_log_bin = 0; UPDATE shop.t SET v = 1");
        await RealTime.Eventually(async () => Assert.Equal(
            "AO-WRK-4245", (await migration.Client.ReadAsync(default)).RequireTask("shop").Subtasks[0].Code));
        await source.ExecuteAsync("INSERT shop.t VALUES (2, 2)");

        Assert.True((await new TaskVerifier(migration.Client, "shop") { Repair = true }.RunAsync()).IsEqual);

        Assert.Equal("1,2", await target.ScalarAsync("SELECT GROUP_CONCAT(v ORDER BY id) FROM shop.t"));
    }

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
