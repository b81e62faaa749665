using System.Text.RegularExpressions;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>
/// Goal: what a server would refuse during the outage is found before it, without a trace on the servers.
/// Method: real servers and accounts with few privileges; the test runs the statements that the dry run advises. It
/// also notices a release that checks a statement in another order than <see cref="Rehearsal"/> relies on.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed partial class RehearsalTests
{
    private const string Orders = "CREATE DATABASE shop; USE shop; CREATE TABLE orders (id INT PRIMARY KEY, n INT)";
    private const string Schedule = "ON SCHEDULE EVERY 1 DAY STARTS '2037-01-10 03:00:00'";
    private const string Events = "SHOW EVENTS FROM shop";
    private const string ReadOnly = "SELECT @@GLOBAL.read_only";

    [GeneratedRegex("(GRANT|SET [A-Z]+) [^;]*", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Statements { get; }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task After_a_dry_run_that_passes_the_target_accepts_all_objects(bool isMariaDb)
    {
        ServerKind kind = isMariaDb ? ServerKind.MariaDb : ServerKind.MySql;
        await using LocalServer source = await Databases.StartAsync(kind);
        await using LocalServer target = await Databases.StartAsync(kind, "--event-scheduler=ON");
        await target.ExecuteAsync("SET GLOBAL log_bin_trust_function_creators = OFF");
        await source.ExecuteAsync($"""
            {Orders}; CREATE USER deploy; CREATE EVENT tidy {Schedule} DO DELETE FROM orders;
            CREATE DEFINER = deploy TRIGGER shop.stamp BEFORE INSERT ON shop.`orders` FOR EACH ROW SET NEW.n = 1
            """);
        await target.ExecuteAsync($"""
            CREATE USER ao IDENTIFIED BY '{target.Password}';
            GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, ALTER, INDEX ON *.* TO ao
            """);
        (string sourceFile, string taskFile) = EmbeddedMigration.FilesOf(source, target);
        await using EmbeddedMigration migration =
            await EmbeddedMigration.StartAsync((sourceFile, EmbeddedMigration.As("ao", taskFile)));
        var cutover = new TaskCutover(migration.Client, "shop") { SetReadOnly = true };

        string advice = await FollowAdviceAsync(cutover, target);

        string[] needs = [isMariaDb ? "SET USER" : "SET_ANY_DEFINER", "GRANT EVENT", "GRANT TRIGGER", "trust_function"];
        Assert.All(needs, need => Assert.True(advice.Contains(need, StringComparison.Ordinal), advice));
        Assert.Contains("lacks the account `deploy`@`%`", await RefusalAsync(cutover), StringComparison.Ordinal);
        if (!isMariaDb)
        {
            await target.ExecuteAsync("GRANT ALLOW_NONEXISTENT_DEFINER ON *.* TO ao");
            Assert.Contains("lacks the account `deploy`@`%`", await RefusalAsync(cutover), StringComparison.Ordinal);
        }

        Assert.Equal("0", await source.ScalarAsync(ReadOnly));
        await target.ExecuteAsync("CREATE USER deploy");
        await cutover.PlanAsync();
        Assert.Null(await target.ScalarAsync("SHOW TRIGGERS FROM shop") ?? await target.ScalarAsync(Events));
        Assert.DoesNotContain("ao_rehearsal", await BinlogAsync(target), StringComparison.Ordinal);
        await cutover.RunAsync();
        Assert.Equal("stamp", await target.ScalarAsync("SHOW TRIGGERS FROM shop"));
    }

    [Fact]
    public async Task Time_zones_read_only_and_packages_are_named_before_the_outage()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync($"""
            {Orders}; CREATE USER ao IDENTIFIED BY '{source.Password}'; GRANT ALL ON *.* TO ao;
            REVOKE READ_ONLY ADMIN ON *.* FROM ao; {Zone(3600)}; SET time_zone = 'Shop';
            CREATE EVENT tidy {Schedule} DO DELETE FROM orders
            """);
        await source.ExecuteAsync("SET sql_mode = ORACLE; CREATE PACKAGE shop.billing AS PROCEDURE place(n INT); END");
        (string sourceFile, string taskFile) = EmbeddedMigration.FilesOf(source, target);
        await using EmbeddedMigration migration =
            await EmbeddedMigration.StartAsync((EmbeddedMigration.As("ao", sourceFile), taskFile));
        var cutover = new TaskCutover(migration.Client, "shop") { SetReadOnly = true };

        Assert.Matches("(?s)Grant it READ_ONLY ADMIN.*not know the time zone Shop", await RefusalAsync(cutover));
        await source.ExecuteAsync("GRANT READ_ONLY ADMIN ON *.* TO ao");
        await target.ExecuteAsync(Zone(7200));
        Assert.Contains("would run at another time", await RefusalAsync(cutover), StringComparison.Ordinal);
        Assert.Equal("0", await source.ScalarAsync(ReadOnly));
        await source.ExecuteAsync($"SET time_zone = '+01:00'; ALTER EVENT shop.tidy {Schedule}");
        CutoverReport report = await cutover.RunAsync();

        Assert.Equal("2037-01-10 02:00:00", await target.ScalarAsync("SELECT CONCAT(starts) FROM mysql.event"));
        Assert.StartsWith("Not created: the package `shop`.`billing`", report.ManualSteps[0], StringComparison.Ordinal);
    }

    private static string Zone(int offset) =>
        "INSERT mysql.time_zone VALUES (9000, 'N'); INSERT mysql.time_zone_name VALUES ('Shop', 9000); "
        + $"INSERT mysql.time_zone_transition_type VALUES (9000, 0, {offset}, 0, 'S')";

    private static async Task<string> BinlogAsync(LocalServer server)
    {
        string? file = (await server.QueryAsync("SHOW BINARY LOGS"))[^1][0];
        return string.Join(' ', (await server.QueryAsync($"SHOW BINLOG EVENTS IN '{file}'")).Select(row => row[^1]));
    }

    private static async Task<string> RefusalAsync(TaskCutover cutover) =>
        (await Assert.ThrowsAsync<MigrationException>(() => cutover.RunAsync())).Message;

    /// <summary>A server names only the first privilege that a statement lacks, so this takes some rounds.</summary>
    private static async Task<string> FollowAdviceAsync(TaskCutover cutover, LocalServer server)
    {
        string all = "";
        for (int round = 0; round < 3 && await Record.ExceptionAsync(() => cutover.PlanAsync()) is { } refused; round++)
        {
            all += refused.Message;
            foreach (Match statement in Statements.Matches(refused.Message))
            {
                await server.ExecuteAsync(statement.Value);
            }
        }

        return all;
    }
}
