using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>
/// Goal: verify and the cutover find a view or a program that has changed, and raise no false alarm between releases.
/// Method: a cutover is interrupted when it has created all objects, and then the source's objects change.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class ObjectComparisonTests
{
    private const string Schema = """
        CREATE DATABASE shop; USE shop;
        CREATE TABLE links (id INT PRIMARY KEY, kind ENUM('near', 'far') NOT NULL DEFAULT 'near') CHARSET binary;
        CREATE TABLE tags (post INT NOT NULL, tag VARCHAR(9), seen DATETIME, price DECIMAL(6, 2), hidden BOOL);
        ALTER TABLE tags ADD CONSTRAINT cheap CHECK (price < 99), ADD CONSTRAINT odd CHECK (hidden OR post % 2);
        CREATE FUNCTION tax() RETURNS INT DETERMINISTIC RETURN 16;
        CREATE FUNCTION label(id INT) RETURNS VARCHAR(20) DETERMINISTIC COMMENT 'it''s' RETURN CONCAT('ä', id);
        CREATE FUNCTION net(x DECIMAL(6, 2)) RETURNS DECIMAL(6, 2) UNSIGNED NO SQL RETURN x;
        CREATE PROCEDURE purge_tags(IN days INT) SQL SECURITY INVOKER BEGIN
            -- old ones
            DELETE FROM shop.tags WHERE seen < NOW() - INTERVAL days DAY;
        END;
        CREATE VIEW shown AS SELECT id FROM links WHERE id > 2;
        CREATE VIEW mixed AS SELECT post, LOWER(tag) a, NOW() b, IF(hidden, 'y', 'n') c, price * (1 + tax()) d,
            CAST(post AS CHAR) e, post % 2 f, seen + INTERVAL 1 DAY g, LENGTH(tag) h, ROUND(price) i, TRUE j
            FROM tags WHERE hidden AND tag IS NOT NULL AND post <> 3 AND NOT post >= 7 AND post IN (1) OR seen IS NULL;
        CREATE VIEW joined AS SELECT l.id, COUNT(*) n, GROUP_CONCAT(DISTINCT t.tag ORDER BY t.tag) all_tags,
            CASE WHEN MAX(t.price) BETWEEN 1 AND 2.50 THEN 'low' ELSE label(l.id) END band
            FROM links l LEFT JOIN tags t ON t.post = l.id AND t.tag LIKE 'a%'
            WHERE EXISTS (SELECT 1 FROM shown s WHERE s.id <=> l.id) GROUP BY l.id HAVING n > 0 ORDER BY n DESC LIMIT 5;
        CREATE VIEW odd AS SELECT post MOD 2 a, DATE_ADD(seen, INTERVAL 1 DAY) b, tag NOT LIKE 'a' c, DAYOFWEEK(seen) d,
            UNIX_TIMESTAMP(seen) e, NULLIF(post, 1) f, post NOT IN (SELECT id FROM links) g,
            ADDDATE(seen, 2) h FROM tags;
        CREATE VIEW together AS SELECT id FROM links UNION ALL SELECT -post FROM tags;
        CREATE TRIGGER second BEFORE INSERT ON tags FOR EACH ROW SET NEW.post = 2;
        create trigger shop.first before insert on shop.tags for each row precedes second set NEW.post = 1;
        CREATE EVENT tidy ON SCHEDULE EVERY 1 YEAR STARTS '2037-01-01' DO CALL purge_tags(30)
        """;

    private const string Release = """
        USE shop; DROP FUNCTION tax; CREATE FUNCTION tax() RETURNS INT DETERMINISTIC RETURN 19;
        ALTER VIEW shown AS SELECT id FROM links WHERE id >= 2; ALTER EVENT tidy DO CALL purge_tags(60);
        DROP TRIGGER second; DROP FUNCTION net;
        ALTER TABLE tags DROP CONSTRAINT cheap; ALTER TABLE tags ADD CONSTRAINT cheap CHECK (price <= 99)
        """;

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task Objects_are_equal_until_the_source_changes_them(bool isFromMariaDb, bool isToMariaDb)
    {
        await using LocalServer source =
            await Databases.StartAsync(isFromMariaDb ? ServerKind.MariaDb : ServerKind.MySql);
        await using LocalServer target = isToMariaDb
            ? await Databases.StartAsync(ServerKind.MariaDb, "--event-scheduler=ON")
            : await Databases.StartAsync(ServerKind.MySql, "--sql-generate-invisible-primary-key=ON");
        await source.ExecuteAsync(Schema);
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target);
        var verifier = new TaskVerifier(migration.Client, "shop");
        var cutover = new TaskCutover(migration.Client, "shop")
        {
            SourcesClosed = true,
            OwnDefiner = true,
            Progress = new AtStep("   Created the trigger `shop`.`second`", () => throw new IOException()),
        };
        await Assert.ThrowsAsync<IOException>(() => cutover.RunAsync());
        await using (ConnectedTask task = await ConnectedTask.OpenAsync(migration.Client, "shop", default))
        {
            // Without the record of the cutover, as for objects that an operator has created.
            Assert.Empty((await SchemaObjects.FindAsync(task.Servers, keepsDefiners: true, default)).Differences);
        }

        VerifyReport same = await verifier.RunAsync();
        await source.ExecuteAsync(Release);
        VerifyReport changed = await verifier.RunAsync();

        Assert.Equal("", string.Join('\n', [.. same.Details, .. same.MissingObjects]));
        Assert.Equal(
            ["second", "shown", "tags", "tax", "tidy"],
            changed.DifferingTables.Select(name => name.Table).Order(StringComparer.Ordinal));
        Assert.Contains(
            "`shop`.`net`: Note: Only the target has this function.", changed.Details, StringComparer.Ordinal);
        Assert.True(changed.HasDifferences);
        Assert.Equal(6, (await Assert.ThrowsAsync<MigrationException>(() => cutover.PlanAsync())).Details.Length);
        Assert.True((await new TaskVerifier(migration.Client, "shop") { RowsOnly = true }.RunAsync()).IsEqual);
    }

    [Fact]
    public async Task The_check_warns_if_the_account_cannot_keep_the_target_from_generating_keys()
    {
        await using LocalServer server =
            await Databases.StartAsync(ServerKind.MySql, "--sql-generate-invisible-primary-key=ON");
        await server.ExecuteAsync($"CREATE USER ao IDENTIFIED BY '{server.Password}'");
        (string source, string task) = EmbeddedMigration.FilesOf(server, server);
        (string, string) files = (source, EmbeddedMigration.As("ao", task));

        Assert.Matches("Warning.*invisible_primary_key", string.Join('\n', await EmbeddedMigration.CheckAsync(files)));
        await server.ExecuteAsync("GRANT SESSION_VARIABLES_ADMIN ON *.* TO ao");
        Assert.DoesNotMatch("invisible_primary_key", string.Join('\n', await EmbeddedMigration.CheckAsync(files)));
    }

    [Fact]
    public async Task Extra_tables_are_named_and_a_schema_without_tables_is_created_and_compared()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync("""
            CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY); INSERT shop.orders VALUES (3);
            CREATE DATABASE crm; CREATE TABLE crm.leads (id INT PRIMARY KEY);
            CREATE DATABASE reports COLLATE latin1_bin; CREATE DATABASE unused;
            CREATE FUNCTION reports.twice(x INT) RETURNS INT DETERMINISTIC RETURN x * 2;
            CREATE VIEW reports.total AS SELECT reports.twice(SUM(id)) n FROM shop.orders
            """);
        await target.ExecuteAsync("""
            CREATE DATABASE shop; CREATE TABLE shop.stale (id INT); CREATE TABLE shop.cache (id INT);
            CREATE DATABASE own; CREATE TABLE own.t (id INT)
            """);
        (string, string) shop = Files(
            "shop", "do-dbs: [shop, reports, unused], ignore-tables: [{ db-name: shop, tbl-name: cache }]",
            "schema-pattern: reports, target-schema: bi");
        Assert.DoesNotContain(
            "reports", string.Concat(await EmbeddedMigration.CheckAsync(shop)), StringComparison.Ordinal);
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(shop);
        await migration.StartTaskAsync(Files(
            "crm", "do-tables: [{ db-name: crm, tbl-name: leads }]", "schema-pattern: crm, target-schema: shop"));
        var verifier = new TaskVerifier(migration.Client, "shop");
        var cutover = new TaskCutover(migration.Client, "shop")
        {
            Progress = new AtStep("2.", () => throw new IOException()),
        };

        VerifyReport other = await new TaskVerifier(migration.Client, "crm").RunAsync();
        Assert.Empty(other.Details.AddRange(other.MissingObjects));
        await RealTime.Eventually(async () => Assert.Equal(
            "`shop`.`stale`: Note: Only the target has this table.",
            Assert.Single((await verifier.RunAsync()).Details)));
        await target.ExecuteAsync("ALTER TABLE shop.orders ADD KEY own (id)");
        string plan = string.Join('\n', await cutover.PlanAsync());
        Assert.Contains("`shop`.`stale`: Only the target has this table.", plan, StringComparison.Ordinal);
        Assert.Contains("`shop`.`orders`: Only the target has the index `own`.", plan, StringComparison.Ordinal);

        await Assert.ThrowsAsync<IOException>(() => cutover.RunAsync());
        Assert.Equal("6 latin1_bin", await target.ScalarAsync(
            "SELECT CONCAT(n, ' ', DEFAULT_COLLATION_NAME) FROM bi.total, information_schema.SCHEMATA "
            + "WHERE SCHEMA_NAME = 'bi'"));
        Assert.True((await verifier.RunAsync()).IsEqual);
        await source.ExecuteAsync("ALTER VIEW reports.total AS SELECT 1 n");
        Assert.Equal(new TableName("bi", "total"), Assert.Single((await verifier.RunAsync()).DifferingTables));

        (string, string) Files(string name, string list, string route)
        {
            (string sourceFile, string taskFile) = EmbeddedMigration.FilesOf(source, target);
            taskFile = taskFile.Replace("name: shop", $"name: {name}", StringComparison.Ordinal)
                .Replace("do-dbs: [shop]", list, StringComparison.Ordinal)
                .Replace("list: shop }", "list: shop, route-rules: [r] }", StringComparison.Ordinal);
            return (sourceFile, $"{taskFile}\nroutes: {{ r: {{ {route} }} }}");
        }
    }

    [Fact]
    public async Task A_view_that_the_cutover_has_created_is_equal_however_the_target_prints_it()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync(Schema);
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target);
        var verifier = new TaskVerifier(migration.Client, "shop");
        const string Reprinted = "ALTER VIEW shop.shown AS SELECT id FROM shop.links WHERE 2 < id";
        var cutover = new TaskCutover(migration.Client, "shop")
        {
            Progress = new AtStep("   Created the view `shop`.`shown`", () => AtStep.Execute(target, Reprinted))
            {
                Next = new AtStep("2.", () => throw new IOException()),
            },
        };
        await Assert.ThrowsAsync<IOException>(() => cutover.RunAsync());

        Assert.True((await verifier.RunAsync()).IsEqual);
        await target.ExecuteAsync($"{Reprinted} + 1");
        Assert.Equal("shown", Assert.Single((await verifier.RunAsync()).DifferingTables).Table);
    }
}
