using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: a feed that knows its tables answers each statement that changes keys or values, and no other.
/// Method: a written log.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class RowEffectTests
{
    private static readonly string[] Tables =
    [
        "t (id INT PRIMARY KEY, a INT NOT NULL, b INT, v VARCHAR(20), c CHAR(9), e ENUM('a', 'b'), s SET('x', 'y'), "
            + "bin BINARY(4), tx TEXT)",
        "serial (id INT PRIMARY KEY AUTO_INCREMENT)",
        "coded (id VARCHAR(20) PRIMARY KEY)",
        "unique_key (id INT NOT NULL, a INT NOT NULL, UNIQUE k (id))",
        "keyless (id INT)",
    ];

    [Theory]
    [InlineData("t", "DROP PRIMARY KEY, ADD PRIMARY KEY (a, id)")]
    [InlineData("t", "DROP PRIMARY KEY")]
    [InlineData("t", "DROP id, ADD PRIMARY KEY (a)")]
    [InlineData("t", "DROP id, ADD id INT PRIMARY KEY AUTO_INCREMENT")]
    [InlineData("t", "RENAME COLUMN id TO a, RENAME COLUMN a TO id")]
    [InlineData("t", "RENAME COLUMN id TO t_id")]
    [InlineData("t", "CHANGE id t_id INT")]
    [InlineData("t", "CHANGE id ID INT")]
    [InlineData("t", "MODIFY id VARCHAR(36)")]
    [InlineData("t", "MODIFY id DECIMAL(12, 2)")]
    [InlineData("t", "MODIFY id INT AUTO_INCREMENT")]
    [InlineData("coded", "CHANGE id code INT")]
    [InlineData("coded", "MODIFY id CHAR(20)")]
    [InlineData("unique_key", "ADD PRIMARY KEY (a)")]
    [InlineData("unique_key", "DROP KEY k")]
    public void A_table_whose_rows_get_other_keys_is_truncated_and_sent_again_or_stops_the_feed(
        string table, string change)
    {
        string sql = $"ALTER TABLE {table} {change}";

        WrittenLog repaired = LogOf("truncate: true").Run(sql);
        FeedException stop = Assert.Throws<FeedException>(() => LogOf("").Run(sql));

        Assert.Equal(($"Truncate {table}", $"shop.{table}"), (Assert.Single(repaired.Sent), repaired.Snapshots));
        Assert.EndsWith($"accept: {{ shop.{table}: [truncates] }}", stop.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void The_key_of_a_rule_counts_instead_of_the_primary_key()
    {
        const string Rule = "truncate: true\nrules: [{ table: shop.t, key: [a] }]";

        Assert.Empty(LogOf(Rule).Run("ALTER TABLE t DROP PRIMARY KEY, ADD PRIMARY KEY (a)").Sent);
        Assert.Equal(["Truncate t"], LogOf(Rule).Run("ALTER TABLE t MODIFY a VARCHAR(9)").Sent);
    }

    [Theory]
    [InlineData("MODIFY e ENUM('A', 'B')")]
    [InlineData("MODIFY s SET('y', 'x')")]
    [InlineData("MODIFY v CHAR(20)")]
    [InlineData("MODIFY v VARCHAR(5)")]
    [InlineData("MODIFY v ENUM('a', 'b')")]
    [InlineData("MODIFY b VARCHAR(20)")]
    [InlineData("MODIFY bin BINARY(8)")]
    [InlineData("MODIFY tx JSON")]
    [InlineData("MODIFY tx BLOB")]
    [InlineData("RENAME COLUMN a TO b, RENAME COLUMN b TO a")]
    [InlineData("CHANGE b old INT, ADD b INT")]
    [InlineData("DROP a, RENAME COLUMN b TO a")]
    public void A_table_is_sent_again_unless_its_values_certainly_stay(string change)
    {
        WrittenLog log = LogOf("").Run($"ALTER TABLE t {change}");

        Assert.Equal((0, "shop.t"), (log.Sent.Count, log.Snapshots));
    }

    [Theory]
    [InlineData("ALTER TABLE t MODIFY id BIGINT; ALTER TABLE t CHANGE a t_a BIGINT; ALTER TABLE t DROP b")]
    [InlineData("ALTER TABLE t DROP PRIMARY KEY, ADD PRIMARY KEY (id)")]
    [InlineData("ALTER TABLE serial MODIFY id BIGINT AUTO_INCREMENT NOT NULL; ALTER TABLE serial MODIFY id BIGINT")]
    [InlineData("ALTER TABLE coded MODIFY id VARCHAR(40) COLLATE utf8mb4_bin")]
    [InlineData("ALTER TABLE unique_key ADD PRIMARY KEY (id); ALTER TABLE keyless ADD PRIMARY KEY (id)")]
    [InlineData("ALTER TABLE t MODIFY e ENUM('a', 'new', 'b'), MODIFY s SET('x', 'y', 'z'), MODIFY b INT NOT NULL")]
    [InlineData("ALTER TABLE t MODIFY v TEXT, MODIFY c VARCHAR(9), MODIFY tx LONGTEXT, MODIFY e VARCHAR(9)")]
    [InlineData("ALTER TABLE t MODIFY c CHAR(12), MODIFY bin VARBINARY(8), MODIFY IF EXISTS missing INT")]
    [InlineData("RENAME TABLE view TO old, new TO view; RENAME TABLE view TO older, newer TO view")]
    [InlineData("CREATE TABLE tmp (id INT); DROP TABLE tmp; CREATE TABLE tmp LIKE t; RENAME TABLE tmp TO x")]
    [InlineData("CREATE TABLE n LIKE t; ALTER TABLE n MODIFY id CHAR(9); RENAME TABLE n TO m; DROP TABLE m")]
    public void A_statement_that_leaves_the_consumer_right_stops_nothing_and_sends_nothing(string sql)
    {
        Assert.Empty(LogOf("snapshot: none").Run(sql).Sent);
        Assert.Empty(LogOf("truncate: true").Run(sql).Sent);
    }

    [Fact]
    public void AUTO_INCREMENT_keeps_the_keys_in_a_session_that_does_not_renumber_zero()
    {
        WrittenLog log = LogOf("snapshot: none");
        const TextModes Modes = TextModes.StrictTransTables | TextModes.NoAutoValueOnZero;

        log.Commit(WrittenLog.Query("ALTER TABLE t MODIFY id INT AUTO_INCREMENT") with { SqlMode = (ulong)Modes });

        Assert.Empty(log.Sent);
    }

    [Theory]
    [InlineData("CREATE TABLE n (id INT)", true)]
    [InlineData("FLUSH TABLES", true)]
    [InlineData("RENAME TABLE etl.x TO n", false)]
    [InlineData("CREATE TABLE n LIKE t; RENAME TABLE n TO _n_del, _n_gho TO n", false)]
    [InlineData("CREATE TABLE n LIKE t; ALTER TABLE n IMPORT TABLESPACE", false)]
    public void A_new_table_that_has_got_rows_cannot_be_dropped_unnoticed(string sql, bool inserts)
    {
        WrittenLog log = LogOf("").Run(sql);
        if (inserts)
        {
            log.Insert("n", "");
        }

        Assert.Equal("AO-CAP-8119", Assert.Throws<FeedException>(() => log.Run("DROP TABLE n")).Code);
    }

    [Fact]
    public void A_new_table_whose_rows_came_with_a_snapshot_cannot_be_dropped_unnoticed()
    {
        WrittenLog log = LogOf("").Run("CREATE TABLE n (id INT)");
        var table = new ChangeTable("shop", "n", [new("id", ColumnKind.Integer)], [0]);

        log.Deliver(log.Open().Send(new Chunk(table.Id, [new(table, 1L)], null, at => at), default));

        Assert.Equal("AO-CAP-8119", Assert.Throws<FeedException>(() => log.Run("DROP TABLE n")).Code);
    }

    [Fact]
    public void A_database_whose_tables_are_unknown_cannot_be_dropped_unnoticed()
    {
        var log = new WrittenLog { Definitions = TableDefinitions.Empty.WithUnknown(new("shop", "")) };

        Assert.Equal("AO-CAP-8119", Assert.Throws<FeedException>(() => log.Run("DROP DATABASE shop")).Code);
    }

    [Theory]
    [InlineData("RENAME TABLE secret TO open")]
    [InlineData("RENAME TABLE secret TO etl.x, etl.x TO open")]
    [InlineData("ALTER TABLE secret RENAME open")]
    [InlineData("ALTER TABLE secret EXCHANGE PARTITION p WITH TABLE open")]
    [InlineData("ALTER TABLE secret CONVERT PARTITION p TO TABLE open")]
    public void The_rows_of_an_excluded_table_are_sent_under_another_name_only_if_the_file_has_that_name(string sql)
    {
        const string Rules = "tables: [shop.*, '!shop.secret'";

        FeedException stop = Assert.Throws<FeedException>(() => LogOf($"{Rules}]").Run(sql));

        Assert.Contains("add '!shop.open' at the end of tables", stop.Reason, StringComparison.Ordinal);
        Assert.Equal("", LogOf($"{Rules}, '!shop.open']").Run(sql).Snapshots);
        Assert.Equal("shop.open", LogOf($"{Rules}, shop.open]").Run(sql).Snapshots);
    }

    [Fact]
    public void An_exclusion_of_shadow_tables_does_not_stop_an_online_schema_change() => Assert.Equal(
        "shop.t",
        LogOf("truncate: true\ntables: [shop.*, '!shop._*']").Run("RENAME TABLE t TO _t_del, _t_gho TO t").Snapshots);

    private static WrittenLog LogOf(string file)
    {
        var log = new WrittenLog(file)
        {
            Definitions = Tables.Aggregate(
                TableDefinitions.Empty.WithCharset("shop", "utf8mb4"),
                (known, sql) =>
                    known.With(new("shop", sql.Split(' ')[0]), TableDefinitions.Parse($"CREATE TABLE {sql}"))),
        };
        log.Status = log.Status with { Tables = log.Spec.Tables };
        return log;
    }
}
