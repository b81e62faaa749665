namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: a DDL gives a TIMESTAMP the same instant in the target, or stops before it changes anything.
/// <b>Method</b>: sessions upstream use the zone of its machine, which has summer time.</summary>
[Collection(nameof(SourceServers))]
public sealed class SourceTimesContract(SourceServers servers)
{
    private const string Local = "SET time_zone = 'SYSTEM'; SET timestamp = UNIX_TIMESTAMP('2021-01-20 12:00:00');";
    private const string Summer = "'2021-07-15 12:00:00'";
    private const string Winter = "'2021-01-15 12:00:00'";

    [Fact]
    public async Task Timestamps_get_what_the_server_implies_without_explicit_defaults()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Timestamps.Create);

        await Timestamps.MoveAsync(subtask, ", explicit_defaults_for_timestamp = OFF");
    }

    [Theory]
    [InlineData("TIMESTAMP NULL", "CHANGE v w DATETIME")]
    [InlineData("DATETIME", "CHANGE v w TIMESTAMP NULL")]
    [InlineData("TIMESTAMP NULL", "ADD w DATETIME AS (v) STORED")]
    public async Task A_conversion_of_another_season_stops_and_the_advice_gives_equal_rows(string type, string change)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"{Local} CREATE TABLE t (id INT KEY, v {type}); INSERT INTO t VALUES (1, {Winter})");
        await subtask.CatchUpAsync();
        await subtask.WriteAsync(
            $"{Local} INSERT INTO t VALUES (2, {Summer}); ALTER TABLE t {change}, ADD at DATETIME DEFAULT NOW()");

        string advice = (await subtask.FailsAsync("AO-DDL-5154", "summer time")).Message;
        await subtask.Target.ExecuteAsync(advice.Split("Run there: ")[1].Split("; then")[0]
            .Replace("<zone>", "SYSTEM", StringComparison.Ordinal));

        await subtask.AssertEqualAsync("SELECT id, CONCAT(w), CONCAT(at) FROM t ORDER BY id");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Times_are_cut_or_rounded_as_in_the_session_of_the_source(bool isOtherWay)
    {
        const string Late = "'2020-12-31 23:59:59.999999'";
        await using Subtask subtask = await Subtask.OnAsync(
            servers,
            "CREATE TABLE t (id INT KEY, a DATETIME(6), b DATETIME(6), c TIME(6));"
            + $"INSERT INTO t VALUES (1, {Late}, {Late}, '10:00:00.56')");
        await subtask.CatchUpAsync();

        string mode = !isOtherWay ? "" : TestServers.IsMariaDb ? "TIME_ROUND_FRACTIONAL" : "TIME_TRUNCATE_FRACTIONAL";
        await subtask.WriteAsync(
            $"SET sql_mode = '{mode}'; ALTER TABLE t MODIFY a DATETIME, MODIFY b DATE, MODIFY c TIME(1)");

        await subtask.AssertEqualAsync("SELECT CONCAT_WS(',', a, b, c) FROM t");
    }

    [Fact]
    public async Task A_conversion_of_rows_from_the_present_season_does_not_stop()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"""
            {Local} SET sql_mode = ''; CREATE TABLE t (id INT KEY, v TIMESTAMP NULL, d DATETIME);
            INSERT INTO t VALUES (1, {Winter}, {Winter}), (2, NULL, NULL), (3, 0, 0)
            """);
        await subtask.CatchUpAsync();

        await subtask.WriteAsync($"{Local} SET sql_mode = '';ALTER TABLE t MODIFY v DATETIME, MODIFY d TIMESTAMP NULL");

        await subtask.AssertEqualAsync("SELECT id, CONCAT(v), CONCAT(d) FROM t ORDER BY id");
    }

    [Fact]
    public async Task A_conversion_by_a_tool_has_the_zone_of_the_server_although_the_ghost_table_was_empty()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"CREATE TABLE t (id INT KEY, v TIMESTAMP NULL); INSERT INTO t VALUES (1, {Summer})");
        subtask.Config = subtask.Config with { Settings = new() { OnlineDdl = true } };
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("CREATE TABLE _t_gho LIKE t; ALTER TABLE _t_gho MODIFY v DATETIME;"
            + "INSERT INTO _t_gho SELECT * FROM t; RENAME TABLE t TO _t_del, _t_gho TO t");

        await subtask.AssertEqualAsync("SELECT CONCAT(v) FROM t");
    }

    [Theory]
    [InlineData(Local)]
    [InlineData("")]
    public async Task Literal_defaults_and_bounds_of_partitions_are_the_same_instants(string session)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, "CREATE TABLE t (id INT KEY, s TIMESTAMP NULL, m TIMESTAMP NULL); INSERT INTO t (id) VALUES (1)");
        await subtask.SetGlobalAsync("binlog_row_image", "MINIMAL");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync($"""
            {session}
            ALTER TABLE t ADD a TIMESTAMP(2) NULL DEFAULT '2021-07-15 12:00:00.25',
                ADD b TIMESTAMP NULL DEFAULT {Winter}, ADD timestamp DATETIME DEFAULT {Summer};
            ALTER TABLE t ALTER s SET DEFAULT {Summer}, MODIFY m TIMESTAMP NULL DEFAULT 20210715120000;
            INSERT INTO t (id) VALUES (2);
            ALTER TABLE t ADD c TIMESTAMP NULL DEFAULT {Summer}, ADD at DATETIME DEFAULT NOW();
            CREATE TABLE u LIKE t; INSERT INTO u (id) VALUES (3);
            CREATE TABLE p (v TIMESTAMP NOT NULL DEFAULT {Summer}) PARTITION BY RANGE (UNIX_TIMESTAMP(v))
                (PARTITION a VALUES LESS THAN (UNIX_TIMESTAMP({Summer})), PARTITION b VALUES LESS THAN MAXVALUE);
            INSERT INTO p VALUES ('2021-07-15 11:59:59'), (DEFAULT); ALTER TABLE p DROP PARTITION a
            """);

        await subtask.AssertEqualAsync(
            "SELECT CONCAT_WS(',', id, s, m, a, b, timestamp, c, at) FROM (SELECT * FROM t UNION SELECT * FROM u) x "
            + "UNION ALL SELECT CONCAT(v) FROM p ORDER BY 1");
        await subtask.AssertEqualAsync("SHOW CREATE TABLE u");
    }
}
