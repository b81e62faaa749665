using System.Text.RegularExpressions;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>
/// Goal: a cutover names what would break its rollback before the outage, and a rollback that it starts works.
/// Method: real servers and accounts with few privileges; the test runs the statements that the dry run advises.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed partial class RollbackTests
{
    private const string Schema = """
        CREATE DATABASE shop; USE shop;
        CREATE TABLE orders (id INT PRIMARY KEY, weight FLOAT); CREATE TABLE ledger (id INT PRIMARY KEY);
        CREATE TRIGGER book AFTER INSERT ON orders FOR EACH ROW INSERT ledger VALUES (NEW.id);
        CREATE EVENT tidy ON SCHEDULE EVERY 1 YEAR STARTS '2037-01-01' DO DELETE FROM ledger
        """;

    private const string Ledger = "SELECT GROUP_CONCAT(id ORDER BY id) FROM shop.ledger";

    [GeneratedRegex("(GRANT|SET GLOBAL) [^;]*;", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Statements { get; }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task The_dry_run_names_what_would_stop_a_rollback_to_an_older_release()
    {
        ServerProgram old = ServerProgram.Find(ServerKind.MySql, "5.7") ?? throw Prerequisites.Missing("MySQL 5.7");
        await using LocalServer source = await Databases.StartAsync(old);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MySql);
        await source.ExecuteAsync($"{Schema}; SET GLOBAL super_read_only = ON");
        await target.ExecuteAsync($"""
            CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY, weight DOUBLE);
            CREATE USER ao IDENTIFIED BY '{target.Password}'; GRANT ALL ON *.* TO ao;
            REVOKE REPLICATION SLAVE ON *.* FROM ao
            """);
        (string sourceFile, string taskFile) = EmbeddedMigration.FilesOf(source, target);
        await using EmbeddedMigration migration =
            await EmbeddedMigration.StartAsync((sourceFile, EmbeddedMigration.As("ao", taskFile)));
        var cutover = new TaskCutover(migration.Client, "shop");

        ImmutableArray<string> plan = await cutover.PlanAsync();
        MigrationException refused = await Assert.ThrowsAsync<MigrationException>(
            () => new TaskCutover(migration.Client, "shop") { StartRollback = true, SkipObjects = true }.RunAsync());
        CutoverReport report = await cutover.RunAsync();

        // Neither the source's trigger nor its read_only is a finding.
        Assert.Collection(
            report.RollbackFindings,
            finding => Assert.Matches("would fail.*GRANT REPLICATION SLAVE", finding),
            finding => Assert.Matches("would fail.*`weight`.*the same definition", finding),
            finding => Assert.Matches("warning.*lacks utf8mb4_0900_ai_ci", finding));
        Assert.Equal(report.RollbackFindings, plan.TakeLast(3), StringComparer.Ordinal);
        Assert.Matches("(?s)`weight`.*--capacity.*super_read_only = OFF.*would drop the trigger", refused.Message);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task With_the_advised_privileges_a_cutover_starts_the_rollback_and_another_one_returns(bool isMariaDb)
    {
        ServerKind kind = isMariaDb ? ServerKind.MariaDb : ServerKind.MySql;
        await using LocalServer source = await Databases.StartAsync(kind);
        await using LocalServer target = await Databases.StartAsync(kind);
        await source.ExecuteAsync($"""
            {Schema}; CREATE USER keeper; ALTER DEFINER = keeper EVENT tidy ENABLE;
            CREATE USER ao IDENTIFIED BY '{source.Password}'; SET GLOBAL read_only = ON;
            GRANT SELECT, LOCK TABLES, REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO ao
            """);
        await target.ExecuteAsync(
            "CREATE USER keeper; CREATE DATABASE shop; CREATE TABLE shop.other (id INT PRIMARY KEY)");
        (string sourceFile, string taskFile) = EmbeddedMigration.FilesOf(source, target);
        await using EmbeddedMigration migration =
            await EmbeddedMigration.StartAsync((EmbeddedMigration.As("ao", sourceFile), taskFile), capacity: 2);
        var cutover = new TaskCutover(migration.Client, "shop")
        {
            StartRollback = true,
            Progress = new AtStep("   Started", () =>
            {
                AtStep.Execute(target, "INSERT shop.other VALUES (1); INSERT shop.orders VALUES (1, 1)");
                throw new IOException("The terminal is gone.");
            }),
        };

        await FollowAdviceAsync(cutover, source);
        await Assert.ThrowsAsync<IOException>(() => cutover.RunAsync());
        await RealTime.Eventually(async () => Assert.Equal("1", await source.ScalarAsync(Ledger)));
        CutoverReport report = await cutover.RunAsync();

        // The rollback task's own write is not a late one.
        Assert.Equal((true, "shop-back"), (report.IsFullyVerified, Assert.Single(report.RollbackTasks)));
        Assert.Empty(report.RollbackFindings);
        Assert.Null(await source.ScalarAsync("SHOW TABLES FROM shop LIKE 'other'"));
        Assert.Null(await source.ScalarAsync("SHOW EVENTS FROM shop"));

        MigrationPicture cluster = await migration.Client.ReadAsync(default);
        Assert.DoesNotContain(
            await new MySqlCheck().RunAsync(
                cluster.RequireTask("shop-back").Record.Config, [cluster.View.Source("shop-target")!.Config]),
            finding => finding.IsError);

        var back = new TaskCutover(migration.Client, "shop-back") { SetReadOnly = true };
        await FollowAdviceAsync(back, source);
        CutoverReport returned = await back.RunAsync();
        Assert.EndsWith("read_only = OFF;", returned.ManualSteps[^1], StringComparison.Ordinal);
        await source.ExecuteAsync("INSERT shop.orders VALUES (2, 2)");
        Assert.Equal("1,2", await source.ScalarAsync(Ledger));
        Assert.Contains(
            await EmbeddedMigration.CheckAsync((sourceFile, taskFile)),
            finding => finding.IsError && finding.Message.Contains("the writes of shop-back"));
    }

    private static async Task FollowAdviceAsync(TaskCutover cutover, LocalServer server)
    {
        // The first grants make the triggers visible, which need further ones.
        for (int round = 0; round < 2 && await Record.ExceptionAsync(() => cutover.PlanAsync()) is { } refused; round++)
        {
            foreach (Match statement in Statements.Matches(refused.Message))
            {
                await server.ExecuteAsync(statement.Value);
            }
        }
    }
}
