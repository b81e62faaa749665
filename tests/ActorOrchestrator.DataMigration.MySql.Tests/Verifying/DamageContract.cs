using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

/// <summary>
/// Goal: a comparison finds each damage of a target, nothing else, and repairs it.
/// Method: a subtask fills a real target, which is then changed behind its back. Plain queries judge the repair.
/// </summary>
[Collection(nameof(Verifiers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class DamageContract(SourceServers servers)
{
    private const int DamagesOfTable = 20;
    private const string Values = "f FLOAT, d DOUBLE, s VARCHAR(9), a INT, b INT, j JSON";

    /// <summary>Each with its definition, and the value of k for the number n.</summary>
    private static readonly (string Name, string Key, string Value)[] Tables =
    [
        ("big", "k BIGINT PRIMARY KEY", "n"),
        ("bytes", "k VARBINARY(16) PRIMARY KEY", "UNHEX(HEX(n * 257))"),
        ("composite", "k VARCHAR(9) NOT NULL, PRIMARY KEY (k, n)", "CONCAT('g', n % 7)"),
        ("decimals", "k DECIMAL(9,3) NOT NULL UNIQUE", "n / 8 - 5"),
        ("keyless", "k INT", "n % 3"),
        ("merged", "k INT PRIMARY KEY", "n"),
        ("moments", "k DATETIME(3) PRIMARY KEY", "'2024-01-01' + INTERVAL n * 1001000 MICROSECOND"),
        ("nullable", "k INT UNIQUE", "IF(n % 2, n, NULL)"),
        ("prefixed", "k TEXT NOT NULL, PRIMARY KEY (k(9))", "CONCAT(n, ', and more')"),
        ("texts", "k VARCHAR(12) CHARSET latin1 PRIMARY KEY", "CONCAT(ELT(n % 3 + 1, 'a', 'B', 'ä'), n)"),
    ];

    private static readonly string[] Changes =
    [
        "f = f * (1 + POW(2, -23))", "d = d * (1 + POW(2, -52))", "s = NULL", "s = ' '", "a = a + 1, b = b - 1",
        "j = JSON_SET(j, '$.n', 9007199254740992)",
    ];

    [Fact]
    public Task Each_of_200_damages_is_found_and_repaired() => Seeds.ForEachAsync(1, async seed =>
    {
        await using Subtask subtask = await FilledAsync();
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        await comparison.AssertEqualAsync();
        var random = new Random(seed);
        List<string> expected = [];
        foreach ((string name, _, string value) in Tables)
        {
            expected.Add(await DamageAsync(comparison, name, value, random));
        }

        Assert.Equal(expected, (await comparison.AllAsync()).Select(Comparison.Brief));
        List<TableResult> repaired = await comparison.AllAsync(new VerifyOptions { Repairs = true });

        Assert.All(repaired, table => Assert.Equal((Verdict.Equal, true), (table.Verdict, table.Repaired > 0)));
        foreach (string name in Tables.Select(table => table.Name))
        {
            const string Select = "SELECT n, HEX(k), f + 0e0, d, QUOTE(s), a, b, JSON_EXTRACT(j, '$.n') FROM";
            string source = name is "merged" ? "(SELECT * FROM shard_1 UNION ALL SELECT * FROM shard_2) shards" : name;
            Assert.Equal(
                await subtask.ShowAsync(subtask.Upstream, $"{Select} {source} ORDER BY n, a"),
                await subtask.ShowAsync(subtask.Target, $"{Select} {name} ORDER BY n, a"));
        }

        Assert.Equal(
            "0", await subtask.ShowAsync(subtask.Target, "SELECT COUNT(*) FROM merged WHERE shard <> 1 + (n >= 150)"));
    });

    [Fact]
    public async Task A_double_is_compared_and_repaired_to_its_last_digit()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY, d DOUBLE);"
            + "INSERT t VALUES (1, -1.2345678912345677e-300), (2, -0.00035812345678912347), (3, 100), (4, 1e20)");
        await using (Comparison comparison = await Comparison.OfAsync(subtask))
        {
            await comparison.AssertEqualAsync();
            await comparison.DamageAsync("UPDATE t SET d = d * (1 + POW(2, -52))");
            Assert.Equal(4, Assert.Single(await comparison.AllAsync(new VerifyOptions { Repairs = true })).Repaired);
        }

        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task Each_value_of_each_common_type_is_compared_and_can_be_written_again()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{CommonTypes.Create}; {CommonTypes.Insert(1)}");
        await using (Comparison comparison = await Comparison.OfAsync(subtask))
        {
            await comparison.AssertEqualAsync();
            string columns = await subtask.ShowAsync(
                subtask.Target,
                "SELECT COLUMN_NAME FROM information_schema.COLUMNS "
                + "WHERE TABLE_SCHEMA = DATABASE() AND COLUMN_KEY = ''");
            foreach (string column in columns.Split(' '))
            {
                await comparison.DamageAsync(
                    $"UPDATE t low, t high SET low.{column} = high.{column} WHERE low.id = 1 AND high.id = 2; "
                    + $"UPDATE t SET {column} = NULL WHERE id = 2");
                TableResult result = Assert.Single(await comparison.AllAsync(new VerifyOptions { Repairs = true }));
                Assert.True(
                    result is { Repaired: 2, Verdict: Verdict.Equal },
                    $"{column}: {result.Repaired} {Comparison.Brief(result)} {string.Concat(result.Remarks)}");
            }
        }

        await subtask.AssertEqualAsync(CommonTypes.Select);
    }

    [Fact]
    public async Task A_key_that_no_comparison_by_value_finds_is_repaired_too()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers,
            "SET sql_mode = ''; CREATE TABLE t (k ENUM('a', '') PRIMARY KEY, v INT); "
            + "INSERT t VALUES ('a', 1), ('?', 1)");
        await using (Comparison comparison = await Comparison.OfAsync(subtask))
        {
            await comparison.DamageAsync("UPDATE t SET v = 2");
            await comparison.AllAsync(new VerifyOptions { Repairs = true });
        }

        await subtask.AssertEqualAsync("SELECT * FROM t ORDER BY CONCAT(k)");
    }

    [Theory]
    [InlineData("DATE", "'2020-02-30', '2020-02-31', '2020-03-01'")]
    [InlineData($"CHAR(9) COLLATE {TestServers.NoPadCollation}", @"'a\t', 'a', 'b'")]
    [InlineData("VARCHAR(9) COLLATE cp932_bin", "X'ED40', X'EE40', X'FA5C'")]
    public async Task No_row_falls_between_two_ranges(string type, string values)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers,
            $"SET sql_mode = 'ALLOW_INVALID_DATES'; CREATE TABLE t (k {type}, n INT, v INT, PRIMARY KEY (k, n));"
            + $"INSERT t SELECT ELT(1, {values}), n, 0 FROM {Subtask.Numbers(4)};"
            + $"INSERT t VALUES (ELT(2, {values}), 0, 0), (ELT(3, {values}), 0, 0)");
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        await comparison.DamageAsync("UPDATE t SET v = 1 WHERE n = 0");

        TableResult result = Assert.Single(await comparison.AllAsync(new VerifyOptions { Repairs = true }));

        Assert.Equal((10_002, 3), (result.Rows, result.Repaired));
    }

    [Theory]
    [InlineData("k VARCHAR(9) CHARSET ascii", "_ascii x'80'")]
    [InlineData("k VARCHAR(9) CHARSET cp1251", "x'98'")]
    [InlineData("k DATE", "'2020-00-00'")]
    [InlineData("k FLOAT(7, 4)", "0.1")]
    [InlineData("k SET('1', '2', '3')", "'3'")]
    [InlineData("k ENUM('2', '1')", "'?'")]
    [InlineData("k ENUM('a', '')", "'?'")]
    [InlineData("k YEAR", "0")]
    public async Task A_row_that_differs_is_never_equal_for_an_odd_key(string column, string key)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"SET sql_mode = ''; CREATE TABLE t ({column} PRIMARY KEY, v INT); INSERT t VALUES ({key}, 1)");
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        await comparison.DamageAsync("UPDATE t SET v = 2");

        Assert.Equal("t Differs -0 +0 ~1", Comparison.Brief(Assert.Single(await comparison.AllAsync())));
    }

    [Fact]
    public async Task Rows_differ_if_a_value_or_a_null_has_moved_to_the_next_column()
    {
        const string Columns = "a INT, b INT, s VARCHAR(9), t VARCHAR(9), l LONGTEXT, m LONGTEXT";
        (string Source, string Target)[] rows =
        [
            ("a = 1", "a = NULL, b = 1"), ("a = 1, b = 23", "a = 12, b = 3"), ("s = ''", "s = NULL"),
            ("s = ''", "s = NULL, t = ''"), ("s = 'x,', t = 'y'", "s = 'x', t = ',y'"),
            ("s = '1,x'", "s = '', t = 'x,'"), ("b = 0", "b = NULL, s = ''"), ("l = ''", "l = NULL"),
            ("l = 'x'", "l = NULL, m = 'x'"),
        ];
        await using Subtask subtask = await Subtask.OnAsync(
            servers,
            $"CREATE TABLE t (id INT PRIMARY KEY, {Columns})"
            + string.Concat(rows.Select((row, id) => $";INSERT t SET id = {id}, {row.Source}")));
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        await comparison.AssertEqualAsync();
        await comparison.DamageAsync(
            string.Join(';', rows.Select((row, id) => $"UPDATE t SET {row.Target} WHERE id = {id}")));

        Assert.Equal($"t Differs -0 +0 ~{rows.Length}", Comparison.Brief(Assert.Single(await comparison.AllAsync())));
    }

    [Fact]
    public async Task Of_long_values_the_part_that_differs_is_shown()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, "CREATE TABLE t (id INT PRIMARY KEY, v TEXT); INSERT t VALUES (1, CONCAT(REPEAT('a', 99), 'b'))");
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        await comparison.DamageAsync("UPDATE t SET v = REPLACE(v, 'b', 'c')");

        TableResult result = Assert.Single(await comparison.AllAsync(new VerifyOptions { ShowsValues = true }));

        string same = new('a', 30);
        Assert.Equal($"id=1 differs: v=…'{same}b' (target: …'{same}c')", Assert.Single(result.Samples));
    }

    [Fact]
    public async Task A_table_that_is_the_same_on_all_shards_is_to_be_excluded()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers,
            "CREATE TABLE t (id INT PRIMARY KEY); CREATE TABLE u LIKE t; INSERT t VALUES (1); INSERT u VALUES (1)");
        subtask.Config = subtask.Config with
        {
            Routes = [new RouteRule(subtask.Name, "u", subtask.Name, "t")],
            Settings = subtask.Config.Settings with { OnDuplicate = DuplicateRows.Ignore },
        };
        await using Comparison comparison = await Comparison.OfAsync(subtask);

        TableResult result = Assert.Single(await comparison.AllAsync());

        Assert.Contains("on all sources but one", VerifyText.Details(result).First(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("NOT NULL", true)]
    [InlineData("NULL", false)]
    public async Task A_merged_column_that_only_the_target_lets_be_null_is_remarked_on(string second, bool isRemarked)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers,
            "CREATE TABLE t (id INT PRIMARY KEY, v INT NOT NULL); "
            + $"CREATE TABLE u (id INT PRIMARY KEY, v INT {second})");
        subtask.Config = subtask.Config with { Routes = [new RouteRule(subtask.Name, "u", subtask.Name, "t")] };
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        await comparison.DamageAsync("ALTER TABLE t MODIFY v INT NULL");

        TableResult result = Assert.Single(await comparison.AllAsync());

        Assert.Equal(isRemarked, result.Remarks.Any(one => one.Contains("can be NULL", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(", ADD UNIQUE KEY other (v)", "Differs")]
    [InlineData("", "Equal")]
    public async Task A_merged_table_differs_without_a_unique_key_that_all_shards_have(string second, string verdict)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers,
            "CREATE TABLE t (id INT PRIMARY KEY, v INT, UNIQUE KEY k (v)); "
            + "CREATE TABLE u (id INT PRIMARY KEY, v INT, UNIQUE KEY k (v))");
        subtask.Config = subtask.Config with { Routes = [new RouteRule(subtask.Name, "u", subtask.Name, "t")] };
        await subtask.CatchUpAsync();
        await subtask.WriteAsync($"SET sql_log_bin = 0; ALTER TABLE u DROP KEY k{second}");
        await using Comparison comparison = await Comparison.OfAsync(subtask);
        await comparison.DamageAsync("ALTER TABLE t DROP KEY k");

        Assert.Equal(verdict, $"{Assert.Single(await comparison.AllAsync()).Verdict}");
    }

    [Theory]
    [InlineData("ALTER TABLE t DROP v", "Differs", "lacks the column `v`")]
    [InlineData("ALTER TABLE t MODIFY v TINYINT DEFAULT 1", "Differs", "`v` is TINYINT")]
    [InlineData("ALTER TABLE t ALTER v SET DEFAULT 2", "Differs", "the default '2'")]
    [InlineData("ALTER TABLE t DROP KEY u", "Differs", "lacks the unique key")]
    [InlineData("ALTER TABLE t MODIFY u CHAR(3) COLLATE utf8mb4_bin", "Differs", "the collation utf8mb4_bin")]
    [InlineData("ALTER TABLE t DROP FOREIGN KEY up", "Differs", "ON DELETE CASCADE")]
    [InlineData("ALTER TABLE t DROP KEY u, ADD UNIQUE u (u(2))", "Differs", "`u` has another definition")]
    [InlineData("ALTER TABLE t RENAME KEY u TO w", "Equal", "unique key `u` is called `w`")]
    [InlineData("ALTER TABLE t ADD KEY (v)", "Equal", "Only the target has the index `v`")]
    [InlineData("ALTER TABLE t ADD FOREIGN KEY (v) REFERENCES t (id)", "Differs", "Only the target has CONSTRAINT")]
    [InlineData("ALTER TABLE t ADD CONSTRAINT low CHECK (v <= 9)", "Differs", "check `low` has another text")]
    [InlineData("ALTER TABLE t ADD CONSTRAINT own CHECK (v > 0)", "Differs", "Only the target has the check `own`")]
    [InlineData("ALTER TABLE t ADD UNIQUE (v)", "Equal", "Only the target has the unique key `v`")]
    [InlineData("ALTER TABLE t MODIFY j JSON", "Differs", "`j` accepts only JSON")]
    [InlineData("DROP TABLE t", "Differs", "lacks the table")]
    [InlineData("ALTER TABLE t ADD w INT", "Incomplete", "Only the target has the column `w`")]
    [InlineData("ALTER TABLE t MODIFY v DECIMAL(20,2) DEFAULT 1", "Equal", "`v` is DECIMAL")]
    public async Task Definitions_are_compared(string damage, string verdict, string words)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, """
            CREATE TABLE t (id INT PRIMARY KEY, v INT DEFAULT 1, u CHAR(3) UNIQUE, p INT, CONSTRAINT low CHECK (v < 9),
                j LONGTEXT, CONSTRAINT up FOREIGN KEY (p) REFERENCES t (id) ON DELETE CASCADE) CHARSET utf8mb4;
            INSERT t VALUES (1, 2, 'a', NULL, NULL)
            """);
        await using Comparison comparison = await Comparison.OfAsync(subtask);

        await comparison.DamageAsync(damage);

        TableResult result = Assert.Single(await comparison.AllAsync());
        Assert.Equal($"t {verdict} -0 +0 ~0", Comparison.Brief(result));
        Assert.Contains(
            words, string.Concat([.. result.Mismatches, .. result.Gaps, .. result.Remarks]), StringComparison.Ordinal);
    }

    /// <returns>What a comparison has to say then.</returns>
    private static async Task<string> DamageAsync(Comparison comparison, string table, string key, Random random)
    {
        bool hasKey = table is not ("keyless" or "nullable");
        (int missing, int extra, int different) = (0, 0, 0);
        foreach ((int at, int n) in Enumerable.Range(0, 300).OrderBy(_ => random.Next()).Take(DamagesOfTable).Index())
        {
            string copy = $"f, d, s, a, b, j{(table is "merged" ? ", shard" : "")} FROM";
            (string sql, int less, int more, int other) = (at % 10) switch
            {
                6 => ($"DELETE FROM {table}", 1, 0, 0),
                7 when table is "keyless" => ($"INSERT keyless SELECT n, k, {copy} keyless", 0, 0, 1),
                7 or 8 => ($"INSERT {table} SELECT n, {key}, {copy} (SELECT n + 50000 n, {copy} {table}", 0, 1, 0),
                9 when table is "merged" => ("UPDATE merged SET shard = 3", 1, 1, 0),
                var kind => (
                    $"UPDATE {table} SET {Changes[kind < 6 ? kind : random.Next(6)]}", hasKey ? 0 : 1, hasKey ? 0 : 1,
                    hasKey ? 1 : 0),
            };
            await comparison.DamageAsync($"{sql} WHERE n = {n}{(more > less ? ") twin" : "")}");
            (missing, extra, different) = (missing + less, extra + more, different + other);
        }

        return $"{table} Differs -{missing} +{extra} ~{different}";
    }

    private async Task<Subtask> FilledAsync()
    {
        static string Fill(string table, string key, string value, string rows) => $$"""
            CREATE TABLE {{table}} (n INT NOT NULL, {{key}}, {{Values}});
            INSERT {{table}} SELECT n, {{value}}, 1.5, 0.25, '', n, n + 1, '{"n": 9007199254740993}' FROM {{rows}};
            """;

        string few = $"{Subtask.Numbers(3)} WHERE n < 300";
        Subtask subtask = await Subtask.OnAsync(servers, string.Concat(Tables.Select(table => table.Name switch
        {
            "big" => Fill("big", table.Key, "n", $"{Subtask.Numbers(5)} WHERE n < 45000"),
            "merged" => Fill("shard_1", table.Key, "n", $"{few} AND n < 150")
                + Fill("shard_2", table.Key, "n - 150", $"{few} AND n >= 150"),
            _ => Fill(table.Name, table.Key, table.Value, few),
        })));
        var route = new RouteRule(subtask.Name, "shard_*", subtask.Name, "merged")
        {
            ExtractTable = new NameColumn("shard_(.*)", "shard"),
        };
        subtask.Config = subtask.Config with { Routes = [route] };
        return subtask;
    }
}
