using ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>
/// Goal: what foreign keys do upstream without logging it happens in the target too, and nothing else.
/// Method: real servers; rows and keys of both sides are compared by plain queries.
/// </summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class ForeignKeyContract(SourceServers servers)
{
    private const string Family = """
        CREATE TABLE p (id INT PRIMARY KEY, v INT);
        CREATE TABLE c (id INT PRIMARY KEY, p INT,
            FOREIGN KEY (p) REFERENCES p (id) ON DELETE CASCADE ON UPDATE CASCADE);
        CREATE TABLE a (id INT PRIMARY KEY, c INT, CONSTRAINT up FOREIGN KEY (c) REFERENCES c (id) ON DELETE SET NULL);
        CREATE TABLE r (id INT PRIMARY KEY, p INT, FOREIGN KEY (p) REFERENCES p (id));
        CREATE TABLE alone (id INT PRIMARY KEY, v INT);
        INSERT p VALUES (1, 0), (2, 0), (3, 0); INSERT c VALUES (1, 1), (2, 2), (3, 3); INSERT a SELECT * FROM c
        """;

    private const string Rows = "SELECT 'p', p.* FROM p UNION ALL SELECT 'c', c.* FROM c UNION ALL SELECT 'a', a.* "
        + "FROM a UNION ALL SELECT 'r', r.* FROM r UNION ALL SELECT 'alone', alone.* FROM alone ORDER BY 1, 2";

    private const string Keys = "SELECT CONCAT_WS(' ', TABLE_NAME, CONSTRAINT_NAME, REFERENCED_TABLE_NAME, "
        + "DELETE_RULE = 'CASCADE') FROM information_schema.REFERENTIAL_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = "
        + "DATABASE() UNION SELECT CONCAT_WS(' ', TABLE_NAME, INDEX_NAME, COLUMN_NAME) FROM "
        + "information_schema.STATISTICS WHERE TABLE_SCHEMA = DATABASE() ORDER BY 1";

    [Theory]
    [InlineData("DELETE FROM p WHERE id = 1; UPDATE p SET id = 9 WHERE id = 2")]
    [InlineData("SET foreign_key_checks = 0; DELETE FROM p WHERE id = 1; INSERT c VALUES (7, 7)")]
    [InlineData("REPLACE p VALUES (1, 5); INSERT p VALUES (2, 0) ON DUPLICATE KEY UPDATE v = 1")]
    [InlineData("BEGIN; INSERT r VALUES (1, 1); DELETE FROM r; INSERT c VALUES (4, 1); DELETE FROM p LIMIT 1; COMMIT")]
    [InlineData("DELETE p, c FROM p JOIN c ON c.p = p.id WHERE p.id = 1")]
    [InlineData("ALTER TABLE c DROP FOREIGN KEY c_ibfk_1; DELETE FROM p")]
    [InlineData("ALTER TABLE a DROP FOREIGN KEY up; ALTER TABLE a DROP INDEX up; DELETE FROM c")]
    [InlineData("INSERT alone VALUES (1, 1); ALTER TABLE alone ADD FOREIGN KEY (v) REFERENCES p (id) ON DELETE CASCADE;"
        + "DELETE FROM p WHERE id = 1")]
    [InlineData("CREATE TABLE n (id INT PRIMARY KEY, p INT, CONSTRAINT k FOREIGN KEY (p) REFERENCES p (id));"
        + "ALTER TABLE n DROP FOREIGN KEY k; ALTER TABLE n DROP INDEX k")]
    [InlineData("RENAME TABLE p TO q; ALTER TABLE q CHANGE id n INT NOT NULL; UPDATE q SET n = 8 WHERE n = 1;"
        + "RENAME TABLE q TO p; DELETE FROM p WHERE n = 2")]
    public async Task Rows_keys_and_their_indexes_stay_the_same(string sql)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Family);
        await subtask.AssertEqualAsync(Keys);

        await subtask.WriteAsync(sql);

        await subtask.AssertEqualAsync(Rows);
        await subtask.AssertEqualAsync(Keys);
        Assert.Empty(subtask.Status.Warnings);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Cascades_arrive_on_four_connections_also_after_crashes(bool isSafeMode)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Family);
        subtask.Config = subtask.Config with { Settings = new() { SyncThreads = 4, SafeMode = isSafeMode } };
        await subtask.CatchUpAsync();
        var random = new Random(1);
        for (int round = 0; round < 6; round++)
        {
            await subtask.WriteAsync(string.Join(';', Enumerable.Range(0, 500).Select(_ => Change(random))));
            int steps = random.Next(1, 4);
            await subtask.RunUntilAsync(_ => --steps is 0);
            await subtask.KillAsync();
            await subtask.AssertEqualAsync(Rows);
        }
    }

    [Fact]
    public async Task Cascades_follow_their_tables_through_routes()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Family);
        subtask.Config = subtask.Config with { Routes = [new RouteRule(subtask.Name, "p", subtask.Name, "parent")] };
        await using Comparison comparison = await Comparison.OfAsync(subtask);

        await subtask.WriteAsync("DELETE FROM p WHERE id = 1");

        await comparison.AssertEqualAsync();
        Assert.Equal("2 3", await subtask.ShowAsync(subtask.Target, "SELECT id FROM c ORDER BY 1"));
    }

    [Fact]
    public async Task A_table_that_was_made_beforehand_gets_the_keys_that_change_rows()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Family);
        await subtask.Target.ExecuteAsync(
            $"CREATE DATABASE {subtask.Name}; CREATE TABLE {subtask.Name}.c (id INT PRIMARY KEY, p INT)");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("DELETE FROM p WHERE id = 1");

        await subtask.AssertEqualAsync(Rows);
    }

    [Fact]
    public async Task A_row_of_the_target_that_holds_up_a_cascade_stops_the_task_until_it_is_gone()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Family);
        await subtask.CatchUpAsync();
        await subtask.Target.ExecuteAsync($"INSERT {subtask.Name}.r VALUES (1, 1)");

        await subtask.WriteAsync("DELETE FROM p WHERE id = 1");

        await subtask.FailsAsync("AO-TGT-4716", "foreign key");
        await subtask.Target.ExecuteAsync($"DELETE FROM {subtask.Name}.r");
        await subtask.AssertEqualAsync(Rows);
    }

    private static string Change(Random random)
    {
        (int one, int other) = (random.Next(30), random.Next(30));
        return random.Next(10) switch
        {
            0 or 1 => $"INSERT IGNORE p VALUES ({one}, {other})",
            2 or 3 => $"INSERT IGNORE c VALUES ({random.Next(99)}, {one})",
            4 => $"INSERT IGNORE a VALUES ({random.Next(999)}, {random.Next(99)})",
            5 => $"DELETE IGNORE FROM p WHERE id = {one}",
            6 => $"UPDATE IGNORE p SET id = {other} WHERE id = {one}",
            7 => $"UPDATE IGNORE c SET p = {other} WHERE p = {one} LIMIT 1",
            8 => other < 9 ? $"INSERT IGNORE r VALUES ({one}, {one})" : $"DELETE FROM r WHERE id = {one}",
            _ => $"REPLACE alone VALUES ({random.Next(999)}, {one})",
        };
    }
}
