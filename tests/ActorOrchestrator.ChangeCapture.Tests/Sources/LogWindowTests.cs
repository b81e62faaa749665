using ActorOrchestrator.ChangeCapture.Commands;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: whatever moves rows is answered, and one transaction can be left out. Method: a written log.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class LogWindowTests
{
    private const string AcceptAll = "accept: { shop.*: [truncates, unlogged-changes] }";

    [Theory]
    [InlineData("TRUNCATE t", "", "shop.t by TRUNCATE", "t")]
    [InlineData("DROP TABLE IF EXISTS `a`,etl.b,`c` /* generated */", "", "shop.a, shop.c by DROP TABLE", "a c")]
    [InlineData("CREATE OR REPLACE TABLE t (id INT)", "", "shop.t by DROP TABLE", "t")]
    [InlineData("DROP SCHEMA shop", "", "shop.* by DROP DATABASE", "")]
    [InlineData("RENAME TABLE t TO etl.t", "", "shop.t by RENAME", "t")]
    [InlineData("RENAME TABLE etl.t TO `a.b`", "shop.`a.b`", "", "")]
    [InlineData("ALTER TABLE etl.t RENAME TO t", "shop.t", "", "")]
    [InlineData("RENAME TABLE a TO x, b TO a, x TO b", "shop.b shop.a", "shop.a, shop.b by RENAME", "a b")]
    [InlineData("RENAME TABLE t TO _t_old", "", "shop.t by RENAME", "t")]
    [InlineData("RENAME TABLE t TO etl.old, _t_new TO t", "shop.t", "shop.t by RENAME", "t")]
    [InlineData("ALTER TABLE t ALGORITHM = INPLACE, DROP PARTITION p0, p1", "", "shop.t by DROP PARTITION", "")]
    [InlineData("ALTER TABLE t TRUNCATE PARTITION ALL", "", "shop.t by TRUNCATE PARTITION", "")]
    [InlineData("ALTER TABLE t EXCHANGE PARTITION p WITH TABLE etl.x", "shop.t", "shop.t by EXCHANGE PARTITION", "")]
    [InlineData("ALTER TABLE etl.x EXCHANGE PARTITION p WITH TABLE t", "shop.t", "shop.t by EXCHANGE PARTITION", "")]
    [InlineData("ALTER TABLE t CONVERT PARTITION p TO TABLE u", "shop.u", "shop.t by CONVERT PARTITION", "")]
    [InlineData("ALTER TABLE t CONVERT TABLE u TO PARTITION p VALUES IN (1)", "shop.t", "shop.u by DROP TABLE", "u")]
    [InlineData("ALTER TABLE t DISCARD TABLESPACE", "", "shop.t by DISCARD TABLESPACE", "t")]
    [InlineData("ALTER TABLE t IMPORT PARTITION p TABLESPACE", "shop.t", "", "")]
    [InlineData("ALTER TABLE t COMMENT 'x' ENGINE=blackhole", "", "shop.t by ENGINE=BLACKHOLE", "t")]
    [InlineData("ALTER IGNORE TABLE t ADD UNIQUE (a)", "shop.t", "shop.t by ALTER IGNORE TABLE", "")]
    public void Rows_that_move_are_repaired_as_far_as_the_file_allows_or_stop_the_feed(
        string sql, string snapshots, string left, string truncates)
    {
        string plain = StopOf(new WrittenLog(), sql);
        WrittenLog accepting = new WrittenLog("accept: { shop.*: [truncates] }").Run(sql);
        WrittenLog asking = new WrittenLog($"truncate: true\nsnapshot: none\n{AcceptAll}").Run(sql);

        Assert.Equal(left, plain is "" ? "" : plain.Split("removed from ")[1].Split(". ")[0]);
        Assert.Equal((snapshots, 0), (accepting.Snapshots, accepting.Sent.Count));
        Assert.Equal(truncates, string.Join(' ', asking.Sent.Select(one => one["Truncate ".Length..])));
        Assert.Equal(
            (left is not "" && truncates is "") || snapshots is not "",
            StopOf(new WrittenLog("truncate: true\nsnapshot: none"), sql) is not "");
    }

    [Theory]
    [InlineData("RENAME TABLE t TO _t_del, _t_gho TO t; DROP TABLE _t_del, _t_ghc")]
    [InlineData("RENAME TABLE `shop`.`t` TO `shop`.`_t_old`, `shop`.`_t_new` TO `shop`.`t`")]
    [InlineData("ALTER IGNORE TABLE t ADD CHECK (v > 1)")]
    [InlineData("ALTER TABLE t REORGANIZE PARTITION a, b INTO (PARTITION a VALUES IN (3))")]
    [InlineData("ALTER TABLE t DROP PARTITION p")]
    [InlineData("ALTER TABLE t MODIFY perhaps_the_key CHAR(1)")]
    public void A_table_that_may_have_lost_some_rows_is_truncated_and_sent_again_unless_that_is_accepted(string sql)
    {
        WrittenLog repaired = new WrittenLog("truncate: true").Run(sql);
        WrittenLog accepted = new WrittenLog($"truncate: true\n{AcceptAll}").Run(sql);

        Assert.Equal(("Truncate t", "shop.t"), (Assert.Single(repaired.Sent), repaired.Snapshots));
        Assert.Equal((0, ""), (accepted.Sent.Count, accepted.Snapshots));
        Assert.EndsWith("accept: { shop.t: [truncates] }", StopOf(new WrittenLog(), sql), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ALTER TABLE t ADD a INT, CHANGE v w CHAR(1)", false)]
    [InlineData("ALTER TABLE t CONVERT TO CHARACTER SET ascii", false)]
    [InlineData("ALTER TABLE t MODIFY v DECIMAL(9, 1)", true)]
    [InlineData("ALTER TABLE t MODIFY v CHAR(9) AS (CONCAT('new', id)) STORED", true)]
    [InlineData("ALTER TABLE t DROP v, ADD v CHAR(9) AS (CONCAT('new', id))", true)]
    public void Values_that_a_statement_may_change_are_sent_again_or_stop_the_feed(string sql, bool isStrict)
    {
        TableDefinitions known = TableDefinitions.Empty.With(
            new("shop", "t"), TableDefinitions.Parse("CREATE TABLE t (id INT PRIMARY KEY, v CHAR(1))"));

        WrittenLog log = new WrittenLog { IsStrict = isStrict, Definitions = known }.Run(sql);

        Assert.Equal((0, "shop.t"), (log.Sent.Count, log.Snapshots));
        Assert.EndsWith(
            "accept: { shop.t: [unlogged-changes] }",
            StopOf(new WrittenLog("snapshot: none") { IsStrict = isStrict, Definitions = known }, sql),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ALTER TABLE t MODIFY i BIGINT, MODIFY d DECIMAL(12, 3), MODIFY at DATETIME(6)", "")]
    [InlineData("ALTER TABLE t MODIFY g INT AS (i + 1) COMMENT 'x'; DROP TABLE IF EXISTS missing", "")]
    [InlineData("ALTER TABLE t MODIFY d DECIMAL(12, 1)", "shop.t")]
    [InlineData("ALTER TABLE t MODIFY d INT", "shop.t")]
    [InlineData("ALTER TABLE t MODIFY at DATETIME", "shop.t")]
    [InlineData("ALTER TABLE t MODIFY g INT AS (i + 2)", "shop.t")]
    public void A_feed_that_knows_the_former_definition_sends_a_table_again_only_if_values_change(
        string sql, string snapshots)
    {
        var log = new WrittenLog();
        LogWindow window = log.Open();
        window.Tables.Definitions = TableDefinitions.Empty.With(
            new("shop", "t"),
            TableDefinitions.Parse("CREATE TABLE t (i INT, d DECIMAL(9, 2), at DATETIME(3), g INT AS (i + 1))"));

        foreach (string statement in sql.Split("; "))
        {
            log.Commit(window, WrittenLog.Query(statement) with { SqlMode = (ulong)TextModes.StrictTransTables });
        }

        Assert.Equal(snapshots, log.Snapshots);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("accept: { shop.t: [unlogged-changes] }", false)]
    public void A_gap_that_release_0_5_has_stored_stays_until_it_is_accepted(string file, bool stays)
    {
        ReadOnlySpan<byte> stored = """
            {"v":1,"checkpoint":{"position":"mariadb=0-1-5","gaps":{"since":"0-1-2","tables":["shop.t"]}},
             "tables":["shop.*"],"notesDropped":2}
            """u8;
        var log = new WrittenLog(file) { Status = StoredJson.Read<StatusRecord>(stored).Value! };

        Cursor start = log.Open().Cursor;

        Assert.Equal(("mariadb=0-1-5", stays), (start.Position, start.Gaps is not null));
    }

    [Fact]
    public void A_snapshot_of_one_table_does_not_end_its_gap_because_it_has_no_deletes()
    {
        var log = new WrittenLog();
        log.Status = log.Status with { Checkpoint = log.Status.Checkpoint with { Gaps = new("0-1-0", ["shop.t"]) } };
        log.Feed = log.Feed with { Requests = [new() { Number = 1, Snapshot = ["shop.t"] }] };

        Assert.NotNull(log.Open().Cursor.Gaps);
    }

    [Fact]
    public void A_consumer_that_gets_no_deletes_does_not_miss_those_of_a_truncate() =>
        Assert.Equal("", StopOf(new WrittenLog("rules: [{ table: shop.t, operations: [insert] }]"), "TRUNCATE t"));

    [Theory]
    [InlineData("ALTER TABLE t ADD v CHAR(1), ENGINE = InnoDB; ALTER IGNORE TABLE etl.t MODIFY v CHAR(1)")]
    [InlineData("RENAME TABLE t TO x, x TO t; TRUNCATE etl.t; DROP DATABASE etl; DROP TEMPORARY TABLE t")]
    [InlineData("ALTER TABLE t CONVERT TO CHARACTER SET utf8mb4, DROP KEY k, COMMENT 'x, DROP PARTITION p'")]
    [InlineData("ALTER TABLE t REORGANIZE PARTITION p INTO (PARTITION q VALUES LESS THAN (1)); OPTIMIZE TABLE t")]
    [InlineData("INSERT INTO mysql.rds_heartbeat2(id, value) values (1,1) ON DUPLICATE KEY UPDATE value = 1")]
    [InlineData("REPLACE INTO `percona`.`checksums` (db, tbl) SELECT 'shop', COUNT(*) FROM `shop`.`t`")]
    public void A_harmless_statement_leaves_nothing(string sql)
    {
        WrittenLog log = new WrittenLog("truncate: true").Run(sql);

        Assert.Equal((0, 0, ""), (log.Sent.Count, log.Status.Notes.Length, log.Snapshots));
    }

    [Fact]
    public void A_truncate_names_its_table_as_the_rows_do() => Assert.Equal(
        ["Truncate t"], new WrittenLog("truncate: true") { LowersNames = true }.Run("TRUNCATE T").Sent);

    [Fact]
    public void A_statement_on_another_table_stops_the_feed_unless_that_table_is_accepted()
    {
        var log = new WrittenLog("accept: { etl.a: [unlogged-changes] }");

        Assert.EndsWith(
            "accept: { etl.a: [unlogged-changes], etl.v: [unlogged-changes] }",
            StopOf(log, "INSERT INTO etl.a VALUES (1); UPDATE etl.v SET a = 1"),
            StringComparison.Ordinal);
        Assert.Equal("mariadb=0-1-1", log.Status.Checkpoint.Position);
    }

    [Theory]
    [InlineData("RENAME TABLE etl.x TO t", false)]
    [InlineData("ALTER TABLE etl.x NOWAIT EXCHANGE PARTITION p WITH TABLE t", false)]
    [InlineData("ALTER TABLE t ADD a INT", false)]
    [InlineData("ALTER TABLE etl.x ADD a INT", true)]
    public void A_chunk_is_read_again_after_a_statement_that_concerns_the_feed(string sql, bool stays)
    {
        var log = new WrittenLog(AcceptAll);
        LogWindow window = log.Open();
        window.Chunks.Add(new Chunk(new("shop", "t"), [], null, at => at));

        log.Commit(window, WrittenLog.Query(sql));

        Assert.Equal(stays, window.Chunks.First is not null);
    }

    [Theory]
    [InlineData("drop", "1")]
    [InlineData("mask", "1,****")]
    public void A_value_that_is_not_sent_is_not_decoded(string rule, string sent)
    {
        var log = new WrittenLog($"columns: [{{ table: shop.t, {rule}: [a] }}]");

        log.Commit(WrittenLog.Row("t", "a", [0xff]));

        Assert.Equal([$"Insert t {sent}"], log.Sent);
    }

    [Theory]
    [InlineData("", "(id = 1)")]
    [InlineData("columns: [{ table: shop.t, hash: [id] }]", "(id = ?)")]
    public void An_unreadable_value_names_its_row_and_only_its_transaction_is_skipped(string file, string key)
    {
        var log = new WrittenLog(file);
        void Write() => log.Commit(WrittenLog.Row("u", "a"), WrittenLog.Row("t", "a", [0xe9], "ascii"));

        FeedException stop = Assert.Throws<FeedException>(Write);
        Assert.Contains($"in the row {key}", stop.Reason, StringComparison.Ordinal);
        Assert.EndsWith("`ao feed resume f --skip 0-1-1`.", stop.Reason, StringComparison.Ordinal);
        log.Feed = FeedEdits.Resume(log.Feed, log.Status, FeedStart.Skipping("0-1-1"));
        Write();
        log.Insert("v", "a");

        Assert.Equal(["Insert v 1,secret"], log.Sent);
        Assert.True(Has(log, "AO-CAP-8124"));
        Assert.Empty(log.Status.Checkpoint.Skips);
    }

    [Fact]
    public void A_skipped_rename_is_followed_all_the_same()
    {
        var log = new WrittenLog("columns: [{ table: shop.t, drop: [a] }]");
        log.Feed = FeedEdits.Resume(log.Feed, log.Status, FeedStart.Skipping("0-1-1"));

        log.Run("RENAME TABLE t TO u");

        Assert.Equal("AO-CAP-8120", Assert.Throws<FeedException>(() => log.Insert("u", "a")).Code);
    }

    [Theory]
    [InlineData("mariadb=0-1-5", "0-1-5")]
    [InlineData("mariadb=0-1-5", "0-1-6,1-1-1")]
    [InlineData("mariadb=0-1-5", "")]
    [InlineData("mariadb=0-1-5", "3e11fa47-71ca-11e1-9e33-c80aa9429562:6")]
    [InlineData("mysql=3e11fa47-71ca-11e1-9e33-c80aa9429562:1-5", "3e11fa47-71ca-11e1-9e33-c80aa9429562:6-7")]
    [InlineData(null, "0-1-6")]
    public void Only_one_transaction_that_is_still_to_come_can_be_skipped(string? position, string gtid)
    {
        void Skip() => FeedEdits.Resume(
            new WrittenLog().Feed, new() { Checkpoint = new() { Position = position } }, FeedStart.Skipping(gtid));

        Assert.Equal("AO-CAP-8302", Assert.Throws<FeedException>(Skip).Code);
    }

    /// <returns>The reason for which the feed stops at a gap; empty if it does not.</returns>
    private static string StopOf(WrittenLog log, string sql) => Record.Exception(() => log.Run(sql)) switch
    {
        null => "",
        FeedException { Code: "AO-CAP-8119" } gap => gap.Reason,
        var other => throw new InvalidOperationException("The feed has failed for another reason.", other),
    };

    private static bool Has(WrittenLog log, string code) =>
        log.Status.Notes.Any(note => note.StartsWith(code, StringComparison.Ordinal));
}
