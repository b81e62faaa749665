using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>
/// Goal: the rules of DM's files do to a server what they say, and tables that a person has made are taken.
/// Method: real servers, one rule at a time.
/// </summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class RulesContract(SourceServers servers)
{
    private const string Table = "CREATE TABLE t (id INT PRIMARY KEY, v INT); INSERT t VALUES (1, 1), (2, 2)";
    private const string All = "SELECT * FROM t ORDER BY 1";

    [Fact]
    public async Task Shards_whose_ids_collide_stay_apart_by_the_columns_of_their_route()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, """
            CREATE TABLE t_1 (id INT PRIMARY KEY, u INT UNIQUE); CREATE TABLE t_2 LIKE t_1;
            INSERT t_1 VALUES (1, 1), (2, 2); INSERT t_2 SELECT * FROM t_1
            """);
        var route = new RouteRule(subtask.Name, "t_*", subtask.Name, "t")
        {
            ExtractTable = new NameColumn("t_(.*)", "part"),
            ExtractSource = new NameColumn("(.).*(.)", "origin"),
        };
        subtask.Config = subtask.Config with { Routes = [route] };
        await subtask.CatchUpAsync();

        await subtask.WriteAsync(
            "DELETE FROM t_1 WHERE id = 1; UPDATE t_2 SET u = 7 WHERE id = 2; CREATE TABLE t_3 LIKE t_1;"
            + "INSERT t_3 VALUES (1, 1)");

        await ExpectAsync(subtask, "2,2,1,et 1,1,2,et 2,7,2,et 1,1,3,et", "SELECT * FROM t ORDER BY part, id");
    }

    [Theory]
    [InlineData(true, "1,1 2,2")]
    [InlineData(false, "1,9 2,2")]
    public async Task A_row_of_the_copy_replaces_or_gives_way_but_one_of_the_log_collides(
        bool replaces, string expected)
    {
        DuplicateRows way = replaces ? DuplicateRows.Replace : DuplicateRows.Ignore;
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await MakeAsync(subtask, "CREATE TABLE t (id INT PRIMARY KEY, v INT); INSERT t VALUES (1, 9), (3, 9)");
        subtask.Config = subtask.Config with { Settings = new SubtaskSettings { OnDuplicate = way } };

        await ExpectAsync(subtask, $"{expected} 3,9");
        await subtask.WriteAsync("INSERT t VALUES (3, 3)");
        await subtask.FailsAsync("AO-TGT-4710", "--repair");
    }

    [Fact]
    public async Task Where_limits_the_copy_and_a_change_of_another_row_stops_nothing()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        subtask.Config = subtask.Config with { Settings = new SubtaskSettings { Where = "id > 1 OR v IS NULL" } };
        await ExpectAsync(subtask, "2,2");

        await subtask.WriteAsync("DELETE FROM t WHERE id = 1; UPDATE t SET v = 3");

        await ExpectAsync(subtask, "2,3");
    }

    [Theory]
    [InlineData("drop column", "ALTER TABLE t ADD w INT, DROP v")]
    [InlineData("incompatible ddl changes", "ALTER TABLE t MODIFY v TINYINT")]
    [InlineData("truncate table", "TRUNCATE t")]
    public async Task A_forbidden_statement_waits_until_a_person_replaces_it_with_itself(string kind, string sql)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        subtask.Config = subtask.Config with
        {
            EventFilters = [new EventFilter("*", "t", FilterAction.Error) { Events = [kind] }],
        };
        await subtask.CatchUpAsync();
        await subtask.WriteAsync("ALTER TABLE t MODIFY v BIGINT");
        await subtask.AssertEqualAsync();

        await subtask.WriteAsync($"{sql}; INSERT t (id) VALUES (3)");

        StepOutcome.Failed failed = await subtask.FailsAsync("AO-DDL-5155", "forbids");
        Assert.Equal("1,1 2,2", await subtask.ShowAsync(subtask.Target, All));
        subtask.Replaced = subtask.Replaced.Add(failed.Statement, sql);
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_filter_leaves_out_one_part_of_an_alter()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        subtask.Config = subtask.Config with { EventFilters = [new EventFilter("*") { Events = ["drop column"] }] };
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("ALTER TABLE t DROP v, ADD w INT DEFAULT 5; INSERT t VALUES (3, 6)");

        await ExpectAsync(subtask, "1,1,5 2,2,5 3,0,6", "SELECT id, IFNULL(v, 0), w FROM t ORDER BY 1");
    }

    [Theory]
    [InlineData("b = b'101'")]
    [InlineData("j->'$.a[1].b' = 5")]
    [InlineData("j->>'$.name' = 'x'")]
    [InlineData("d > NOW()")]
    public async Task An_expression_leaves_out_its_row(string expression)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, "CREATE TABLE t (id INT PRIMARY KEY, b BIT(4), j JSON, d DATETIME)");
        subtask.Config = subtask.Config with
        {
            ExpressionFilters = [new ExpressionFilter(subtask.Name, "t") { InsertValueExpr = expression }],
        };
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("""
            INSERT t VALUES (1, 5, '{"a": [0, {"b": 5}], "name": "x"}', '2999-01-01'),
                (2, 4, '{"a": [{"b": 5}], "name": "y"}', '2001-01-01'), (3, NULL, NULL, NULL)
            """);

        await ExpectAsync(subtask, "2 3", "SELECT id FROM t ORDER BY 1");
    }

    [Fact]
    public async Task A_shard_can_be_renamed_within_its_route_and_is_copied_when_it_leaves_it()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; RENAME TABLE t TO t_1");
        subtask.Config = subtask.Config with
        {
            ShardMode = ShardMode.Pessimistic,
            Routes = [new RouteRule(subtask.Name, "t_*", subtask.Name, "t")],
            OwnSettings = new SubtaskSettings { FollowShards = false },
        };
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("RENAME TABLE t_1 TO t_2; UPDATE t_2 SET v = 7 WHERE id = 1");
        await ExpectAsync(subtask, "1,7 2,2");
        await subtask.WriteAsync("RENAME TABLE t_2 TO other");

        await subtask.AssertEqualAsync("SELECT * FROM other ORDER BY 1");
        Assert.Contains("`t_2` was renamed", Assert.Single(subtask.Status.Warnings), StringComparison.Ordinal);

        // So it is for a checkpoint of 0.5.0, which has kept such rows without being asked.
        subtask.Config = subtask.Config with { OwnSettings = null };
        await subtask.KillAsync();
        await subtask.FailsAsync("AO-WRK-4240", "`t_2` was renamed");
    }

    [Theory]
    [InlineData("INT UNSIGNED", "4000000000", "DECIMAL(12)")]
    [InlineData("ENUM('a', 'b')", "'b'", "VARCHAR(3)")]
    [InlineData("VARCHAR(9) CHARSET latin1", "'ä'", "TEXT COLLATE utf8mb4_unicode_ci")]
    [InlineData("JSON", "'[1, 2]'", "LONGTEXT CHARSET utf8mb4")]
    public async Task A_table_that_holds_all_values_is_taken_as_it_is(string upstream, string value, string target)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"CREATE TABLE t (id INT PRIMARY KEY, v {upstream}); INSERT t VALUES (1, {value})");
        await MakeAsync(subtask, $"CREATE TABLE t (id BIGINT PRIMARY KEY, v {target})");
        string made = await subtask.ShowAsync(subtask.Target, "SHOW CREATE TABLE t");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync($"INSERT t VALUES (2, {value})");

        await subtask.AssertEqualAsync("SELECT id, CONCAT(v) FROM t ORDER BY 1");
        Assert.Equal(made, await subtask.ShowAsync(subtask.Target, "SHOW CREATE TABLE t"));
    }

    [Fact]
    public async Task A_column_that_lacks_only_letters_gets_the_charset_of_its_source()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, "CREATE TABLE t (id INT PRIMARY KEY, v CHAR(2) CHARSET utf8mb4); INSERT t VALUES (1, '数据')");
        await MakeAsync(subtask, "CREATE TABLE t (id INT PRIMARY KEY, v TEXT CHARSET latin1)");

        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_table_that_cannot_hold_them_is_refused_with_advice_that_works()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await MakeAsync(subtask, "CREATE TABLE t (id INT PRIMARY KEY, v DATE)");

        StepOutcome.Failed failed = await subtask.FailsAsync("AO-WRK-4234", "Alter or drop it");

        Assert.DoesNotContain("skip", failed.Message, StringComparison.Ordinal);
        await subtask.Target.ExecuteAsync($"DROP TABLE {subtask.Name}.t");
        await subtask.AssertEqualAsync();
    }

    private static Task MakeAsync(Subtask subtask, string sql) =>
        subtask.Target.ExecuteAsync($"CREATE DATABASE {subtask.Name}; USE {subtask.Name}; {sql}");

    private static async Task ExpectAsync(Subtask subtask, string expected, string select = All)
    {
        await subtask.CatchUpAsync();
        Assert.Equal(expected, await subtask.ShowAsync(subtask.Target, select));
    }
}
