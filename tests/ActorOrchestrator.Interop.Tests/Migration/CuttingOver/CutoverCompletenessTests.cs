using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>
/// Goal: a cutover that ends with "equal" has left nothing behind, and the target behaves like its source.
/// Method: one migration between real servers, with one obstacle after the other.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class CutoverCompletenessTests : IAsyncLifetime
{
    private const string Schema = """
        CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY); INSERT shop.orders VALUES (1);
        CREATE DATABASE archive; CREATE TABLE archive.orders LIKE shop.orders; INSERT archive.orders VALUES (2);
        CREATE DATABASE billing; CREATE TABLE billing.invoices LIKE shop.orders; INSERT billing.invoices VALUES (3);
        CREATE EVENT shop.tidy ON SCHEDULE EVERY 1 YEAR STARTS '2037-01-01' DO DELETE FROM shop.orders
        """;

    private const string Privileges = "SELECT, SHOW VIEW, TRIGGER, EVENT";

    private LocalServer _source = null!;
    private LocalServer _target = null!;
    private EmbeddedMigration _migration = null!;

    private TaskCutover Cutover => new(_migration.Client, "shop") { SetReadOnly = true };

    public async Task InitializeAsync()
    {
        _source = await Databases.StartAsync(ServerKind.MariaDb);
        _target = await Databases.StartAsync(ServerKind.MariaDb);
        await _source.ExecuteAsync($"""
            {Schema}; CREATE USER ao IDENTIFIED BY '{_source.Password}'; GRANT SELECT ON mysql.proc TO ao;
            GRANT REPLICATION SLAVE, REPLICATION CLIENT, PROCESS, READ_ONLY ADMIN ON *.* TO ao;
            GRANT {Privileges} ON shop.* TO ao; GRANT {Privileges} ON archive.* TO ao
            """);
        (string source, string task) = EmbeddedMigration.FilesOf(_source, _target);
        task = task.Replace("[shop]", "[shop, archive, billing]", StringComparison.Ordinal)
            .Replace("list: shop }", "list: shop, route-rules: [r] }", StringComparison.Ordinal)
            + "\nroutes: { r: { schema-pattern: archive, target-schema: shop } }";
        _migration = await EmbeddedMigration.StartAsync((EmbeddedMigration.As("ao", source), task));
    }

    public async Task DisposeAsync()
    {
        await _migration.DisposeAsync();
        await _target.DisposeAsync();
        await _source.DisposeAsync();
    }

    [Fact]
    public async Task A_cutover_is_refused_until_the_target_is_complete()
    {
        await RevokeAShardAsync();
        await GrantADatabaseLateAsync();
        await LeaveACheckBehindAsync();
        await SwapTheSchedulersAsync();

        await using ToolProcess ao = _migration.StartAo("task cutover shop --yes --set-read-only");
        await ao.EndAsync("the end of the cutover");

        Assert.True(ao.ExitCode is ExitCodes.Done, ao.Output);
        Assert.Matches("VERIFIED +equal", ao.Output);
        Assert.Equal("DISABLED", await _target.ScalarAsync("SELECT STATUS FROM information_schema.EVENTS"));
        Assert.Contains("ALTER EVENT `shop`.`tidy` ENABLE;", ao.Output, StringComparison.Ordinal);
        Assert.Contains("A restart makes the source east writable", ao.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("rollback", ao.Output, StringComparison.Ordinal);
        Assert.EndsWith("Point the applications at the target.", ao.Output.TrimEnd(), StringComparison.Ordinal);
    }

    private async Task RevokeAShardAsync()
    {
        await _source.ExecuteAsync("REVOKE ALL ON archive.* FROM ao");

        VerifyReport report = await new TaskVerifier(_migration.Client, "shop") { Repair = true }.RunAsync();

        // The rows of the hidden shard are not extra, so the repair keeps them.
        Assert.Equal("2", await _target.ScalarAsync("SELECT COUNT(*) FROM shop.orders"));
        Assert.StartsWith("no difference, but 2 databases and 1 table", $"{report}", StringComparison.Ordinal);
        await _source.ExecuteAsync($"GRANT {Privileges} ON archive.* TO ao");
    }

    private async Task GrantADatabaseLateAsync()
    {
        VerifyReport report = await new TaskVerifier(_migration.Client, "shop").RunAsync();
        Assert.Equal((false, false), (report.IsEqual, report.HasDifferences));
        Assert.Single((await _migration.Client.ReadAsync(default)).RequireTask("shop").Verified!.Findings);
        Assert.Matches("(?s)GRANT SELECT ON `billing`.*--allow-incomplete", await RefusalAsync(Cutover.PlanAsync()));
        Assert.Contains(
            await new TaskCutover(_migration.Client, "shop") { AllowIncomplete = true }.PlanAsync(),
            line => line.Contains("may not read all of `billing`", StringComparison.Ordinal));

        // No binlog names the rows of this table, and the last verification has not seen it.
        await _target.ExecuteAsync("CREATE DATABASE billing; CREATE TABLE billing.invoices LIKE shop.orders");
        await _source.ExecuteAsync($"SET sql_log_bin = 0; GRANT {Privileges} ON billing.* TO ao");
        Assert.Contains("id=3 is missing", await RefusalAsync(Cutover.RunAsync()), StringComparison.Ordinal);
        Assert.True((await new TaskVerifier(_migration.Client, "shop") { Repair = true }.RunAsync()).IsEqual);
    }

    private async Task LeaveACheckBehindAsync()
    {
        // Both shards had it when the table was created, and one has dropped it since.
        const string Add = "ALTER TABLE shop.orders ADD CONSTRAINT small CHECK (id < 9)";
        await _source.ExecuteAsync(Add);
        await _target.ExecuteAsync(Add);

        MigrationException refused = await Assert.ThrowsAsync<MigrationException>(() => Cutover.PlanAsync());

        Assert.Matches("`small`, which rejects rows that `archive`.`orders`", refused.Details[0]);
        Assert.Contains(
            refused.Details[0], await new TaskCutover(_migration.Client, "shop") { RowsOnly = true }.PlanAsync(),
            StringComparer.Ordinal);
        await _target.ExecuteAsync(refused.Details[0].Split(": ")[^1]);
    }

    private async Task SwapTheSchedulersAsync()
    {
        await _source.ExecuteAsync("SET GLOBAL event_scheduler = ON");
        Assert.EndsWith("event_scheduler = ON;", await RefusalAsync(Cutover.PlanAsync()), StringComparison.Ordinal);

        await _source.ExecuteAsync("SET GLOBAL event_scheduler = OFF");
        await _target.ExecuteAsync("SET GLOBAL event_scheduler = ON");
        Assert.Matches("Not enabled: .*`tidy`.*event_scheduler is off", string.Join('\n', await Cutover.PlanAsync()));
    }

    private static async Task<string> RefusalAsync(Task call) =>
        (await Assert.ThrowsAsync<MigrationException>(() => call)).Message;
}
