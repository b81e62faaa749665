using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Tests.Support;

namespace ActorOrchestrator.MySqlServer.Tests;

/// <summary>Goal: the client reads what only MySQL logs. Method: compare the log with the server's SELECT.</summary>
public sealed class MySqlFeatureTests(BinlogServer fixture) : BinlogRig(fixture)
{
    private const string Documents = """
        CREATE TABLE a (id INT PRIMARY KEY, other JSON, j JSON);
        INSERT a VALUES (1, '1', JSON_OBJECT('pad', REPEAT('x', 900), 'a b', JSON_ARRAY(1, 2, 3), 'ü', 1.50, 'z', 'zz'))
        """;

    [Fact]
    public async Task Binary_json_reads_as_select_shows_it()
    {
        const string Scalars = """
            1, -40000, 70000, -5000000000, ~0, CAST(7 AS UNSIGNED), 1e0, -1.5e300, 1e15, 1e-7, TRUE, FALSE, NULL, -0.50,
            DATE '2024-02-29', TIME '-100:02:03.4', TIMESTAMP '2024-02-29 01:02:03', CAST(REPEAT('b', 99) AS BINARY),
            CONCAT('"\\/\n\t\b\r😀', CHAR(1, 11, 12, 31, 127 USING utf8mb4)), JSON_OBJECT('', JSON_ARRAY())
            """;

        List<BinlogEvent> log = await LogOfAsync($"""
            CREATE TABLE a (j JSON); INSERT a VALUES (JSON_ARRAY({Scalars})), ('"a"'), ('1.5'),
                (JSON_OBJECT('n', 70000, 'large', JSON_ARRAY({Scalars}, REPEAT('x', 70000))))
            """);

        Assert.Equal(
            (await Server.QueryAsync("SELECT j FROM d.a")).Select(row => row[0]),
            log.Images().Select(row => row.After[0].GetString()));
    }

    [Theory]
    [InlineData("JSON_SET(j, '$.z', 'y', '$.\"a b\"[last]', 9, '$.\"a b\"[last-2]', 8)")]
    [InlineData("JSON_REMOVE(j, '$.\"a b\"[1]', '$.\"ü\"')")]
    [InlineData("JSON_SET(j, '$.zz', JSON_OBJECT(), '$.zz.\"q\\\\\"\"', 2.50, '$.a', 0, '$.\"a b\"[7]', 4)")]
    [InlineData("JSON_SET(j, '$.z[0]', 'y', '$.\"ü\"[1]', 2, '$[0].\"a b\"[0]', 5, '$.\"a b\"[last-9]', 6)")]
    public async Task A_partial_update_is_applied_to_the_old_document(string change)
    {
        await RunAsync(Documents);

        List<BinlogEvent> log =
            await LogOfAsync($"SET binlog_row_value_options = PARTIAL_JSON; UPDATE a SET j = {change}");

        Assert.InRange(log.OfType<RowsEvent>().Single().SizeBytes, 900, 1800);
        Assert.Equal(await Server.ScalarAsync("SELECT j FROM d.a"), log.Images().Single().After[2].GetString());
    }

    [Fact]
    public async Task Without_the_old_document_a_partial_update_gives_its_steps()
    {
        await RunAsync(Documents);

        List<BinlogEvent> log = await LogOfAsync("""
            SET binlog_row_value_options = PARTIAL_JSON, binlog_row_image = MINIMAL;
            UPDATE a SET j = JSON_REMOVE(JSON_SET(j, '$.z', 'y'), '$."a b"')
            """);

        Assert.Equal<JsonChange>(
            [new(JsonOperation.Replace, "$.z", "\"y\""), new(JsonOperation.Remove, "$.\"a b\"", null)],
            log.Images().Single().After[2].GetJsonChanges().ToList());
    }

    [Fact]
    public async Task The_password_is_encrypted_only_with_a_key_that_the_caller_accepts()
    {
        await RunAsync("FLUSH PRIVILEGES");
        BinlogOptions strict = Options() with { AllowPublicKeyRetrieval = false };
        string? key = (await Server.QueryAsync("SHOW STATUS LIKE 'Caching_sha2_password_rsa_public_key'"))[0][1];

        await FailsAsync(BinlogErrorKind.LoginUnsupported, "Turn on TLS", ReadAsync(null, strict));
        Assert.Empty((await ReadAsync(null, strict with { ServerPublicKeyPem = key })).Story());
        Assert.Empty((await ReadAsync(null, strict)).Story());
    }

    [Fact]
    public async Task Without_gtids_the_log_is_read_by_position()
    {
        BinlogCheckpoint byGtid = await EndAsync();
        await RunAsync("SET GLOBAL gtid_mode = ON_PERMISSIVE; SET GLOBAL gtid_mode = OFF_PERMISSIVE");
        try
        {
            List<BinlogEvent> log = await LogOfAsync("INSERT t VALUES (1); DROP TABLE t");

            Assert.Equal("[ >1 ] [ DROP ]", log.Story());
            Assert.All(log.OfType<BeginEvent>(), begin => Assert.True(begin is { Gtid: null, Checkpoint.Gtids: null }));
            await FailsAsync(BinlogErrorKind.InvalidStart, "gtid_mode", ReadAsync(byGtid));
        }
        finally
        {
            await RunAsync("SET GLOBAL gtid_mode = ON_PERMISSIVE; SET GLOBAL gtid_mode = ON");
        }
    }
}
