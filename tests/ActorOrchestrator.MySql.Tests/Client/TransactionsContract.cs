using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Tests.Support;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: both flavors tell the same story. Method: run SQL, and read what it logged.</summary>
public sealed class TransactionsContract(BinlogServer fixture) : BinlogRig(fixture)
{
    [Theory]
    [InlineData(true, false)]
    [InlineData(false, false)]
    [InlineData(false, true)]
    public async Task Every_checkpoint_resumes_exactly_there(bool byGtid, bool isCompressed)
    {
        await RunAsync($"SET GLOBAL {Compression} = {isCompressed}");
        BinlogCheckpoint start = await EndAsync(byGtid);
        await RunAsync("""
            BEGIN; INSERT t VALUES (1), (2); DELETE FROM t WHERE id = 2; COMMIT; SET GLOBAL binlog_checksum = NONE;
            CREATE TABLE a SELECT * FROM t; SET GLOBAL binlog_checksum = CRC32;
            CREATE TABLE m (id INT) ENGINE = MyISAM; INSERT m VALUES (3)
            """);

        List<BinlogEvent> log = await ReadAsync(start);

        Assert.Equal("[ >1 >2 2> ] [ CREATE >1 ] [ CREATE ] [ >3 ]", log.Story());
        Assert.Equal(await EndAsync(byGtid) with { Position = null },
            log.OfType<CommitEvent>().Last().Checkpoint with { Position = null });
        foreach ((int at, BinlogEvent next) in log.Index())
        {
            if (((next as BeginEvent)?.Checkpoint ?? (next as CommitEvent)?.Checkpoint) is { } checkpoint)
            {
                string rest = log.Skip(next is BeginEvent ? at : at + 1).Story();
                Assert.Equal(rest, (await ReadAsync(BinlogCheckpoint.Parse(checkpoint.ToString()))).Story());
                Assert.Equal(rest, (await ReadAsync(checkpoint with { Gtids = null })).Story());
            }
        }
    }

    [Fact]
    public async Task Tags_and_domains_are_tracked_and_resumed()
    {
        List<BinlogEvent> log = await LogOfAsync(ByFlavor(
            "SET gtid_domain_id = 9, gtid_seq_no = 5000000000; INSERT t VALUES (1); SET gtid_domain_id = 3;",
            "SET gtid_next = 'ff11fa47-71ca-11e1-9e33-c80aa9429562:My_Tag:5000000000'; INSERT t VALUES (1); "
                + "SET gtid_next = 'AUTOMATIC:b';") + "INSERT t VALUES (2)");

        BinlogCheckpoint[] after = [.. log.OfType<CommitEvent>().Select(commit => commit.Checkpoint)];
        string? executed = await Server.ScalarAsync($"SELECT @@global.{ByFlavor("gtid_binlog_pos", "gtid_executed")}");
        Assert.Equal(executed!.ReplaceLineEndings(""), after[1].Gtids!.ToString());
        Assert.Equal("[ >2 ]", (await ReadAsync(after[0] with { Position = null })).Story());
    }

    [Fact]
    public async Task A_statement_comes_with_its_session()
    {
        // The server takes the two bytes of the letter as two characters of latin1.
        List<BinlogEvent> log = await LogOfAsync("""
            SET NAMES latin1, sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES', time_zone = '+03:00',
                foreign_key_checks = 0, auto_increment_increment = 2, timestamp = 1700000000.25;
            INSERT t VALUES (1); ALTER TABLE t ADD "ü" DATETIME(6) DEFAULT NOW(6)
            """);

        QueryEvent query = log.OfType<QueryEvent>().Single();
        Assert.Equal(("d", "ALTER TABLE t ADD \"Ã¼\" DATETIME(6) DEFAULT NOW(6)"), (query.Schema, query.Sql));
        Assert.Equal(("ANSI_QUOTES,NO_BACKSLASH_ESCAPES", "+03:00"), (query.SqlModeNames, query.TimeZone));
        Assert.True(query is { AnsiQuotes: true, NoBackslashEscapes: true, ForeignKeyChecks: false, IsSqlExact: true });
        Assert.Equal(1_700_000_000_250, query.Timestamp.ToUnixTimeMilliseconds());
        Assert.False(log.OfType<RowsEvent>().Single().ForeignKeyChecks);
    }

    [Fact]
    public async Task Xa_transactions_are_reported_with_one_id()
    {
        const string Xid = "'zz','k',7";

        List<BinlogEvent> log = await LogOfAsync($"""
            XA START {Xid}; INSERT t VALUES (1); XA END {Xid}; XA PREPARE {Xid}; XA ROLLBACK {Xid};
            XA START {Xid}; INSERT t VALUES (2); XA END {Xid}; XA PREPARE {Xid}; XA COMMIT {Xid};
            XA START {Xid}; INSERT t VALUES (3); XA END {Xid}; XA COMMIT {Xid} ONE PHASE
            """);

        Assert.Equal(
            "[ Start >1 End Prepare Prepared] [ Rollback ] [ Start >2 End Prepare Prepared] [ Commit ] "
                + ByFlavor("[ >3 ]", "[ Start >3 End Commit ]"),
            log.Story());
        Assert.All(log.OfType<XaEvent>(), xa => Assert.Equal("X'7a7a',X'6b',7", xa.Xid));
    }

    [Fact]
    public async Task Rows_that_a_savepoint_takes_back_are_marked_or_absent()
    {
        // MariaDB logs such rows if the transaction did something that cannot be undone; MySQL leaves them out.
        List<BinlogEvent> log = await LogOfAsync("""
            BEGIN; INSERT t VALUES (1); SAVEPOINT `a``b`; INSERT t VALUES (2); CREATE TEMPORARY TABLE m (id INT);
            ROLLBACK TO `a``b`; COMMIT
            """);

        Assert.Equal(ByFlavor("[ >1 save:a`b >2 back:a`b ]", "[ >1 save:a`b ]"), log.Story());
    }

    [Fact]
    public async Task A_change_that_could_not_be_logged_is_an_incident()
    {
        await RunAsync("CREATE TABLE m (b TEXT) ENGINE = MyISAM; SET GLOBAL max_binlog_stmt_cache_size = 32768");
        BinlogCheckpoint start = await EndAsync();
        await Assert.ThrowsAsync<MySqlConnector.MySqlException>(
            () => RunAsync($"INSERT m SELECT REPEAT('x', 1000) FROM {Numbers} x"));
        await RunAsync("SET GLOBAL max_binlog_stmt_cache_size = DEFAULT; INSERT t VALUES (1)");

        List<BinlogEvent> log = await ReadAsync(start);

        Assert.Matches(@"incident:1 .*\[ >1 \]$", log.Story());
        CommitEvent? before = log.TakeWhile(next => next is not IncidentEvent).OfType<CommitEvent>().LastOrDefault();
        Assert.Contains(await ReadAsync(before?.Checkpoint ?? start), next => next is IncidentEvent);
        Assert.Equal("[ >2 ]", (await LogOfAsync("INSERT t VALUES (2)")).Story());
    }

    [Fact]
    public async Task File_999999_is_followed_by_1000000()
    {
        await RunAsync($"RESET {ByFlavor("MASTER", "BINARY LOGS AND GTIDS")} TO 999999");

        List<BinlogEvent> log = await LogOfAsync("INSERT t VALUES (1); FLUSH BINARY LOGS; INSERT t VALUES (2)");

        BinlogPosition[] ends = [.. log.OfType<CommitEvent>().Select(commit => commit.Position)];
        Assert.Equal(["binlog.999999", "binlog.1000000"], ends.Select(end => end.File));
        Assert.True(ends[0] < ends[1]);
        Assert.Equal(new BinlogPosition("binlog.1000000", 4), log.OfType<RotateEvent>().Single().Checkpoint.Position);
        Assert.Equal("[ >2 ]", (await ReadAsync(new(ends[0], null))).Story());
    }
}
