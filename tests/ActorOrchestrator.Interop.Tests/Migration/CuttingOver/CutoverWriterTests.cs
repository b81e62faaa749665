using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using MySqlConnector;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>
/// Goal: a cutover that ends well has every committed write, wherever it was made, and one that is interrupted can be
/// completed or abandoned.
/// Method: real servers; the test acts when the cutover reports a step.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class CutoverWriterTests
{
    private const string Schema = """
        CREATE DATABASE shop; USE shop;
        CREATE TABLE orders (id INT PRIMARY KEY AUTO_INCREMENT); INSERT orders VALUES (1);
        CREATE TABLE ledger (id INT PRIMARY KEY);
        CREATE TRIGGER book AFTER INSERT ON orders FOR EACH ROW INSERT ledger VALUES (NEW.id);
        CREATE EVENT tidy ON SCHEDULE EVERY 1 YEAR STARTS '2037-01-01' DO DELETE FROM ledger;
        CREATE EVENT unused ON SCHEDULE EVERY 1 YEAR STARTS '2037-01-01' DISABLE DO DELETE FROM orders
        """;

    private const string Keeper = "CREATE USER keeper; GRANT ALL ON shop.* TO keeper";
    private const string TidyAsKeeper = $"{Keeper}; ALTER DEFINER = keeper EVENT shop.tidy ENABLE";
    private const string RunsEvents = "--event-scheduler=ON";
    private const string Orders = "SELECT GROUP_CONCAT(id ORDER BY id) FROM shop.orders";
    private const string ReadOnly = "SELECT @@GLOBAL.read_only";
    private const string Enabled =
        "SELECT GROUP_CONCAT(EVENT_NAME) FROM information_schema.EVENTS WHERE STATUS='ENABLED'";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_primary_of_a_lagging_replica_is_closed_and_waited_for(bool isMariaDb)
    {
        ServerKind kind = isMariaDb ? ServerKind.MariaDb : ServerKind.MySql;
        await using LocalServer primary = await Databases.StartAsync(kind, RunsEvents);
        await using LocalServer replica = await Databases.StartAsync(kind, "--log-slave-updates");
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb, RunsEvents);
        await replica.ReplicateAsync(primary);
        await replica.ExecuteAsync("SET GLOBAL read_only = ON");
        await primary.ExecuteAsync($"{Schema}; {TidyAsKeeper}");
        await replica.CatchUpAsync(primary);
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(replica, target);

        await replica.ExecuteAsync("STOP REPLICA");
        MigrationException stopped = await Assert.ThrowsAsync<MigrationException>(
            () => new TaskCutover(migration.Client, "shop") { SetReadOnly = true }.RunAsync());
        Assert.Contains($"replica of {primary.Host}:{primary.Port}", stopped.Message, StringComparison.Ordinal);
        await replica.ExecuteAsync("START REPLICA");

        // The last order is committed on the primary just before it closes, and stays in the relay log until then.
        string waiting = $"Waiting until the source east has applied the binlog of the primary {primary.Host}:"
            + $"{primary.Port}, but it is stopped";
        var cutover = new TaskCutover(migration.Client, "shop")
        {
            SetReadOnly = true,
            OwnDefiner = true,
            Progress = new AtStep("2.", () =>
            {
                AtStep.Execute(replica, "STOP REPLICA SQL_THREAD");
                AtStep.Execute(primary, "INSERT shop.orders VALUES (2)");
            })
            {
                Next = new AtStep(waiting, () => AtStep.Execute(replica, "START REPLICA")),
            },
        };
        CutoverReport report = null!;

        // The task needs a moment to withdraw its own alert about the stopped replica.
        await RealTime.Eventually(
            async () => Assert.Null(await Record.ExceptionAsync(async () => report = await cutover.RunAsync())));

        Assert.Equal(("1,2", "tidy"), (await target.ScalarAsync(Orders), await target.ScalarAsync(Enabled)));
        Assert.Equal("1", await primary.ScalarAsync(isMariaDb ? ReadOnly : "SELECT @@GLOBAL.super_read_only"));
        Assert.Contains($"port: {primary.Port},", report.RollbackFiles[1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_connection_that_can_write_through_read_only_refuses_the_cutover()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync($"""
            {Schema}; CREATE USER webshop IDENTIFIED BY '{source.Password}', plain IDENTIFIED BY '{source.Password}';
            CREATE ROLE staff, boss; GRANT ALL ON *.* TO boss; GRANT boss TO staff; GRANT staff TO webshop;
            GRANT ALL ON shop.* TO webshop, plain
            """);
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target);
        await using MySqlConnection plain = Connect("plain");
        await using MySqlConnection sharing = Connect(source.User);
        await using MySqlConnection application = Connect("webshop");
        await plain.OpenAsync();
        await sharing.OpenAsync();
        var cutover = new TaskCutover(migration.Client, "shop") { SetReadOnly = true };
        Assert.StartsWith("The user root ", await RefusalAsync(cutover.PlanAsync()), StringComparison.Ordinal);
        await sharing.CloseAsync();

        // One that comes during the comparison is found before the outage, and a later one before the mark.
        foreach ((string step, string readOnly) in new[] { ("1.", "0"), ("3.", "1") })
        {
            await application.CloseAsync();
            var connect = new AtStep(step, application.Open);
            cutover = new TaskCutover(migration.Client, "shop") { SetReadOnly = true, Progress = connect };
            Assert.StartsWith("The user webshop ", await RefusalAsync(cutover.RunAsync()), StringComparison.Ordinal);
            Assert.Equal(readOnly, await source.ScalarAsync(ReadOnly));
        }

        // The operator's word lifts the refusal, but an open transaction is still waited for.
        AtStep.Execute(application, "SET ROLE staff; BEGIN; INSERT shop.orders VALUES (2)");
        var commit = new AtStep("Waiting for an open transaction", () => AtStep.Execute(application, "COMMIT"));
        await new TaskCutover(migration.Client, "shop") { SourcesClosed = true, Progress = commit }.RunAsync();
        Assert.Equal("1,2", await target.ScalarAsync(Orders));

        MySqlConnection Connect(string user) => new(
            new MySqlConnectionStringBuilder(source.ConnectionString) { UserID = user, Database = "shop" }
                .ConnectionString);

        static async Task<string> RefusalAsync(Task run)
        {
            ImmutableArray<string> details = (await Assert.ThrowsAsync<MigrationException>(() => run)).Details;
            Assert.Contains("--sources-closed", Assert.Single(details.Skip(1)), StringComparison.Ordinal);
            return details[0];
        }
    }

    [Fact]
    public async Task An_event_that_can_write_through_read_only_refuses_the_cutover_until_it_has_another_definer()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb, RunsEvents);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb, RunsEvents);
        await source.ExecuteAsync(Schema);
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target);
        var cutover = new TaskCutover(migration.Client, "shop") { SetReadOnly = true };

        MigrationException refused = await Assert.ThrowsAsync<MigrationException>(() => cutover.RunAsync());

        Assert.Matches("^The event `shop`.`tidy` can write.*ALTER DEFINER", Assert.Single(refused.Details.SkipLast(1)));
        Assert.Equal("0", await source.ScalarAsync(ReadOnly));
        await source.ExecuteAsync(TidyAsKeeper);
        await target.ExecuteAsync(Keeper);
        await cutover.RunAsync();
        Assert.Equal("tidy", await target.ScalarAsync(Enabled));
    }

    [Fact]
    public async Task A_source_that_was_closed_in_another_way_stays_writable_and_is_watched_afterwards()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync(Schema);
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target);

        CutoverReport report = await new TaskCutover(migration.Client, "shop")
        {
            SourcesClosed = true,
            Progress = new AtStep("7.", () => AtStep.Execute(source, "INSERT shop.orders VALUES (2)")),
        }.RunAsync();

        Assert.Equal("0", await source.ScalarAsync(ReadOnly));
        Assert.Equal((true, false), (report.HasLateWrites, report.IsFullyVerified));
        Assert.StartsWith("A source was written to", Assert.Single(report.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_source_that_is_also_the_target_stays_writable_for_the_task()
    {
        await using LocalServer server = await Databases.StartAsync(ServerKind.MySql);
        await server.ExecuteAsync($"{Schema}; {TidyAsKeeper}");
        (string source, string task) = EmbeddedMigration.FilesOf(server, server);
        task = task.Replace("list: shop }", "list: shop, route-rules: [r] }", StringComparison.Ordinal)
            + "\nroutes: { r: { schema-pattern: shop, target-schema: moved } }";
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync((source, task));

        CutoverReport report = await new TaskCutover(migration.Client, "shop") { SetReadOnly = true }.RunAsync();

        Assert.Equal((true, "1"), (report.IsFullyVerified, await server.ScalarAsync(ReadOnly)));
    }

    [Fact]
    public async Task An_interrupted_cutover_is_abandoned_before_the_mark_and_completed_after_it()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb, RunsEvents);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb, RunsEvents);
        await source.ExecuteAsync($"{Schema}; {TidyAsKeeper}");
        await target.ExecuteAsync(Keeper);
        CutoverReport report;
        await using (EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target))
        {
            var cutover = new TaskCutover(migration.Client, "shop");
            foreach (string step in new[] { "3.", "4.", "5.", "   Created the event", "   Created the trigger" })
            {
                await InterruptAsync(migration, step);
                Assert.Equal(("1", null), (await source.ScalarAsync(ReadOnly), await target.ScalarAsync(Enabled)));
                await cutover.AbandonAsync();
                Assert.Equal("0", await source.ScalarAsync(ReadOnly));
                await source.ExecuteAsync("INSERT shop.orders VALUES ()");
            }

            Assert.True((await new TaskVerifier(migration.Client, "shop").RunAsync()).IsEqual);
            await InterruptAsync(migration, "   Enabled");
            await Assert.ThrowsAsync<MigrationException>(() => cutover.AbandonAsync());

            // As the event might, now that it is enabled.
            await target.ExecuteAsync("INSERT shop.orders VALUES (7)");
            report = await cutover.RunAsync();
        }

        await target.ExecuteAsync("USE shop; ALTER TABLE orders ADD note INT; INSERT orders VALUES (8, 1)");
        await source.ExecuteAsync("DROP TRIGGER shop.book; SET GLOBAL read_only = OFF");
        await using EmbeddedMigration back = await EmbeddedMigration.StartAsync((Rollback(0), Rollback(1)));
        await new TaskVerifier(back.Client, "shop-back").WaitUntilCaughtUpAsync();

        Assert.Equal("1,2,3,4,5,6,7,8", await source.ScalarAsync(Orders));

        string Rollback(int file) => report.RollbackFiles[file].Text
            .Replace("password-env: TARGET_PASSWORD", $"password: '{target.Password}'", StringComparison.Ordinal)
            .Replace("password-env: SOURCE_PASSWORD", $"password: '{source.Password}'", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Rows_that_the_triggers_of_an_interrupted_cutover_have_written_are_found(bool isAbandoned)
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync(Schema.Replace("(NEW.id)", "(@@port)", StringComparison.Ordinal));
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target);
        var cutover = new TaskCutover(migration.Client, "shop") { SetReadOnly = true };
        await InterruptAsync(migration, "   Created the trigger");
        await source.ExecuteAsync("INSERT shop.orders VALUES (2)");
        await new TaskVerifier(migration.Client, "shop").WaitUntilCaughtUpAsync();
        if (isAbandoned)
        {
            await cutover.AbandonAsync();
        }

        MigrationException refused = await Assert.ThrowsAsync<MigrationException>(() => cutover.RunAsync());

        Assert.Contains($"`ledger`: id={target.Port}", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task The_queries_of_the_outage_do_not_grow_with_unchanged_tables()
    {
        const int Tables = 300;
        const string Questions =
            "SELECT SUM(VARIABLE_VALUE) FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'QUESTIONS'";
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync(Schema + string.Concat(Enumerable.Range(0, Tables).Select(table =>
            $"; CREATE TABLE t{table} (id INT PRIMARY KEY AUTO_INCREMENT); INSERT t{table} VALUES (9)"
            + $"; DELETE FROM t{table}")));
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target);
        double[] before = [];

        await new TaskCutover(migration.Client, "shop")
        {
            SetReadOnly = true,
            Progress = new AtStep("2.", () =>
            {
                AtStep.Execute(source, "ALTER TABLE shop.orders ADD note INT; INSERT shop.t0 VALUES (20); "
                    + "DELETE FROM shop.t0");
                before = Asked();
            }),
        }.RunAsync();

        Assert.All(Asked().Zip(before), counts => Assert.InRange(counts.First - counts.Second, 1, Tables));
        Assert.Equal(
            ("21", "10"),
            (await target.ScalarAsync("INSERT shop.t0 VALUES () RETURNING id"),
                await target.ScalarAsync("INSERT shop.t1 VALUES () RETURNING id")));

        double[] Asked() => [(double)AtStep.Execute(source, Questions)!, (double)AtStep.Execute(target, Questions)!];
    }

    private static async Task InterruptAsync(EmbeddedMigration migration, string step)
    {
        var cutover = new TaskCutover(migration.Client, "shop")
        {
            SetReadOnly = true,
            Progress = new AtStep(step, () => throw new IOException("The terminal is gone.")),
        };
        await Assert.ThrowsAsync<IOException>(() => cutover.RunAsync());
    }
}
