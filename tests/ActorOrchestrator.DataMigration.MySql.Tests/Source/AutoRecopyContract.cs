using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Copying;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: a task copies a table again where only that helps, and empties nothing that a copy does not
/// restore. <b>Method</b>: real servers, and statements whose rows the binlog lacks.</summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class AutoRecopyContract(SourceServers servers)
{
    private const string AddId = "ALTER TABLE t ADD id INT AUTO_INCREMENT UNIQUE";
    private const string Tables = "CREATE TABLE t (k INT PRIMARY KEY, n INT); INSERT t VALUES (5, 0), (6, 0), (7, 300)";

    private const string Exchange = "CREATE TABLE x LIKE t; INSERT x VALUES (1, 1);"
        + "ALTER TABLE t PARTITION BY HASH (k) (PARTITION p); ALTER TABLE t EXCHANGE PARTITION p WITH TABLE x";

    [Theory]
    [InlineData(AddId, "AO-DDL-5154")]
    [InlineData(Exchange, "AO-DDL-5203")]
#if !MYSQL
    [InlineData("ALTER TABLE t ADD u CHAR(36) DEFAULT (UUID())", "AO-DDL-5154")]
    [InlineData("ALTER IGNORE TABLE t ADD UNIQUE (n)", "AO-TGT-4720")]
    [InlineData("ALTER IGNORE TABLE t MODIFY n TINYINT", "AO-TGT-4720")]
    [InlineData("SET sql_log_bin = 0; ALTER TABLE t ADD w INT DEFAULT 3; SET sql_log_bin = 1", "AO-SRC-4613")]
#endif
    public async Task The_error_names_the_option_that_cures_it(string sql, string code)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await subtask.CatchUpAsync();
        await subtask.WriteAsync($"{sql}; UPDATE t SET k = k + 10");
        await subtask.FailsAsync(code, "auto-recopy: true");

        subtask.Config = subtask.Config with { OwnSettings = new() { AutoRecopy = true } };
        await subtask.AssertEqualAsync();
    }

    [Theory]
    [InlineData(Exchange, "AO-DDL-5203", "t x", true)]
    [InlineData(Exchange, "AO-DDL-5203", "t x", false)]
#if !MYSQL
    [InlineData("ALTER IGNORE TABLE t ADD UNIQUE (n)", "AO-TGT-4720", "t", true)]
    [InlineData("ALTER IGNORE TABLE t ADD UNIQUE (n)", "AO-TGT-4720", "t", false)]
#endif
    [InlineData("CREATE TABLE _t_gho LIKE t; ALTER TABLE _t_gho ADD UNIQUE (n); INSERT IGNORE _t_gho SELECT * FROM t;"
        + "RENAME TABLE t TO _t_del, _t_gho TO t", "AO-TGT-4720", "t", true)]
    public async Task A_skipped_statement_that_has_changed_rows_stops_the_task_until_a_copy_or_the_file_accepts_it(
        string sql, string code, string tables, bool copies)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        subtask.Config = subtask.Config with { OwnSettings = new() { OnlineDdl = true } };
        await subtask.CatchUpAsync();
        await subtask.WriteAsync($"{sql}; INSERT t VALUES (9, 9)");
        TableName[] names = [.. tables.Split(' ').Select(table => new TableName(subtask.Name, table))];
        string repair = $"To repair that, run ao task copy {subtask.Name} "
            + $"{string.Join(' ', names.Select(name => $"{name.Schema}.{name.Table}"))}.";

        subtask.Replaced = subtask.Replaced.Add((await subtask.FailsAsync(code, repair)).Statement, "");

        await subtask.FailsAsync("AO-WRK-4245", repair);
        if (copies)
        {
            subtask.CopyOrder = new CopyOrder([.. names], 7);
            await subtask.AssertEqualAsync();
            await subtask.AssertEqualAsync("SELECT INDEX_NAME FROM information_schema.STATISTICS "
                + "WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 't' ORDER BY 1");
        }
        else
        {
            await subtask.AcceptAsync("unlogged-changes", "The skipped statement");
            await subtask.AssertEqualAsync("SELECT * FROM t WHERE k = 9");
        }
    }

    [Fact]
    public async Task A_table_is_copied_three_times_a_day_even_across_restarts()
    {
        const string Unlogged = "SET binlog_format = STATEMENT; UPDATE t SET n = n + 1";
        await using Subtask subtask = await StartAsync(Tables);
        subtask.Accept("unlogged-changes");
        await subtask.KillAsync();
        for (int copies = 0; copies < AutoRecopy.MaxPerDay; copies++)
        {
            await subtask.WriteAsync(Unlogged);
            await subtask.AssertEqualAsync();
            await subtask.KillAsync();
        }

        await subtask.WriteAsync(Unlogged);
        await subtask.FailsAsync("AO-DDL-5203", "3 times in the last 24 hours");

        subtask.Time.DateOffset = TimeSpan.FromDays(1);
        await subtask.AssertEqualAsync();
    }

    [Theory]
    [InlineData(true, "rows are filtered")]
    [InlineData(false, "other tables or tasks write to it")]
    public async Task Rows_that_no_copy_restores_are_kept(bool filters, string why)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Tables}; CREATE TABLE u LIKE t");
        subtask.Config = subtask.Config with
        {
            OwnSettings = new() { AutoRecopy = true },
            EventFilters = filters ? [new EventFilter("*", "t") { Events = ["delete"] }] : [],
            Routes = filters ? [] : [new RouteRule(subtask.Name, "u", subtask.Name, "t")],
        };
        await subtask.CatchUpAsync();
        await subtask.WriteAsync(AddId);

        await subtask.FailsAsync("AO-DDL-5154", why);
        Assert.Equal("3", await subtask.ShowAsync(subtask.Target, "SELECT COUNT(*) FROM t"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Children_that_need_a_parents_rows_are_copied_with_it(bool isAutomatic)
    {
        const string ToParent = "k INT, FOREIGN KEY (k) REFERENCES t (k)";
        await using Subtask subtask = await StartAsync($"""
            {Tables}; CREATE TABLE other (o INT PRIMARY KEY); CREATE TABLE plain ({ToParent});
            CREATE TABLE child (c INT PRIMARY KEY, {ToParent});
            CREATE TABLE grandchild (c INT, FOREIGN KEY (c) REFERENCES child (c) ON UPDATE CASCADE);
            CREATE TABLE link (o INT PRIMARY KEY, {ToParent}, FOREIGN KEY (o) REFERENCES other (o) ON UPDATE CASCADE);
            INSERT other VALUES (1); INSERT plain VALUES (5); INSERT child VALUES (1, 5); INSERT grandchild VALUES (1);
            INSERT link VALUES (1, 5)
            """);
        await subtask.PauseAsync();
        if (isAutomatic)
        {
            await subtask.WriteAsync(AddId);
        }
        else
        {
            await using TaskServers connected = await TaskServers.OpenAsync([subtask.Config], default);
            HashSet<TableName> chosen = [new(subtask.Name, "t")];
            chosen.UnionWith((await CopySelection.DependentsAsync(connected, chosen, default)).Keys);
            Assert.Equal(["child", "grandchild", "link", "t"], chosen.Order().Select(name => name.Table));
            subtask.CopyOrder = new CopyOrder([.. chosen], 7);
        }

        await subtask.WriteAsync("UPDATE child SET c = 2; UPDATE other SET o = 2; UPDATE plain SET k = 6");
        await subtask.AssertEqualAsync("SELECT * FROM t, other, plain, child, grandchild, link ORDER BY 1");
    }

    [Fact]
    public async Task A_partly_loaded_table_takes_a_key_update_whose_parent_row_is_not_loaded()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"""
            CREATE TABLE t (k INT PRIMARY KEY, boss INT, FOREIGN KEY (boss) REFERENCES t (k));
            CREATE TABLE child (k INT, FOREIGN KEY (k) REFERENCES t (k) ON UPDATE CASCADE);
            INSERT t SELECT n, NULL FROM {Subtask.Numbers(4)}; INSERT child VALUES (1)
            """);
        await subtask.LoseFilesAfterAsync(1);
        await subtask.WriteAsync("UPDATE t SET k = -1, boss = 9999 WHERE k = 1");

        await subtask.AssertEqualAsync("SELECT * FROM t JOIN child USING (k)");
    }

    private async Task<Subtask> StartAsync(string sql)
    {
        Subtask subtask = await Subtask.OnAsync(servers, sql);
        subtask.Config = subtask.Config with { OwnSettings = new() { AutoRecopy = true } };
        await subtask.CatchUpAsync();
        return subtask;
    }
}
