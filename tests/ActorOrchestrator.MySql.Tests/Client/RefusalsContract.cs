using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Tests.Support;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: what prevents reading has a kind and a remedy. Method: bring a server into that state.</summary>
public sealed class RefusalsContract(BinlogServer fixture) : BinlogRig(fixture)
{
    [Fact]
    public async Task A_server_without_a_log_or_tls_or_process_is_refused()
    {
        await using LocalServer plain =
            await TestServers.StartAsync("--skip-log-bin", ByFlavor("--skip-ssl", "--tls-version="));
        BinlogOptions options = Options() with { Port = plain.Port };

        await FailsAsync(BinlogErrorKind.BinlogOff, "--log-bin", ReadAsync(null, options));
        await FailsAsync(BinlogErrorKind.TlsFailed, "not offer TLS", ReadAsync(null, options with { Tls = new() }));
        await plain.KillAsync();
        await FailsAsync(BinlogErrorKind.ConnectionLost, "Cannot connect to", ReadAsync(null, options));
    }

    [Fact]
    public async Task Another_format_is_refused()
    {
        await RunAsync("SET GLOBAL binlog_format = MIXED");

        string advice = $"SET {ByFlavor("GLOBAL", "PERSIST")} binlog_format = 'ROW'";
        await FailsAsync(BinlogErrorKind.NotRowFormat, advice, ReadAsync(null));
    }

    [Fact]
    public async Task A_change_logged_as_sql_stops_for_good_unless_it_is_allowed()
    {
        BinlogCheckpoint start = await EndAsync();
        await RunAsync("SET binlog_format = STATEMENT, @a = 5; /* why */ insert t VALUES (@a + RAND())");
        await using BinlogClient client = await BinlogClient.ConnectAsync(Options(), start);

        await FailsAsync(BinlogErrorKind.StatementLogged, "every session", UntilAsync<CommitEvent>(client));
        await FailsAsync(BinlogErrorKind.StatementLogged, "every session", UntilAsync<CommitEvent>(client));

        Assert.Equal(start.Gtids, client.Checkpoint.Gtids);
        List<BinlogEvent> log = await ReadAsync(start, Options() with { AllowStatements = true });
        Assert.True(log.OfType<QueryEvent>().Single().ChangesRows);
    }

    [Fact]
    public async Task A_purged_log_needs_a_new_copy()
    {
        BinlogCheckpoint start = await EndAsync();
        await RunAsync("INSERT t VALUES (1); FLUSH BINARY LOGS");

        // The server keeps a file until its transactions are durable.
        while ((await Server.QueryAsync("SHOW BINARY LOGS")) is [_, .., var last])
        {
            await RunAsync($"FLUSH LOCAL ENGINE LOGS; PURGE BINARY LOGS TO '{last[0]}'");
        }

        await FailsAsync(BinlogErrorKind.LogPurged, "new full copy", BinlogClient.ConnectAsync(Options(), start));
        await FailsAsync(
            BinlogErrorKind.LogPurged, "(1236)", BinlogClient.ConnectAsync(Options(), start with { Gtids = null }));
    }

    [Fact]
    public async Task A_start_that_is_not_a_checkpoint_of_this_server_is_refused()
    {
        List<BinlogEvent> log = await LogOfAsync("BEGIN; INSERT t VALUES (1); INSERT t VALUES (2); COMMIT");
        BinlogPosition inside = log.OfType<RowsEvent>().First().Position;
        BeginEvent begin = log.OfType<BeginEvent>().Single();
        Gtid future = begin.Gtid is MySqlGtid gtid
            ? gtid with { Number = 999_999 }
            : (MariaDbGtid)begin.Gtid! with { Sequence = 999_999 };
        Task RefusesAsync(BinlogCheckpoint start, string why) =>
            FailsAsync(BinlogErrorKind.InvalidStart, why, ReadAsync(start));

        await RefusesAsync(new(inside, null), "inside a transaction");
        await RefusesAsync(new(inside with { Offset = 1 << 30 }, null), "this server");
        await RefusesAsync(new(inside with { Offset = (1L << 32) + 4 }, null), "4 GiB");
        await RefusesAsync(new(null, begin.Checkpoint.Gtids!.Add(future)), "this server");
        await RefusesAsync(new(null, GtidSet.Empty(ByFlavor(ServerFlavor.MySql, ServerFlavor.MariaDb))), "is for");
    }

    [Fact]
    public async Task A_client_that_has_stopped_reading_is_replaced_and_another_one_is_left_alone()
    {
        BinlogOptions options = Following() with { ReconnectsMax = 0 };
        await RunAsync("CREATE TABLE wide (v LONGTEXT)");
        await using BinlogClient frozen = await BinlogClient.ConnectAsync(options);
        await using BinlogClient slow =
            await BinlogClient.ConnectAsync(options with { ServerId = options.ServerId + 1_000 });

        // More than the sockets hold, so that the server blocks.
        const int Rows = 24;
        await RunAsync(string.Concat(Enumerable.Repeat("INSERT wide VALUES (REPEAT('x', 1000000));", Rows)));
        await using BinlogClient successor = await BinlogClient.ConnectAsync(options);
        await RunAsync("INSERT t VALUES (1)");

        await UntilAsync<CommitEvent>(successor);
        for (int commit = 0; commit <= Rows; commit++)
        {
            await UntilAsync<CommitEvent>(slow);
        }

        Assert.Equal(successor.Checkpoint.Position, slow.Checkpoint.Position);
    }

    [Fact]
    public async Task A_client_whose_id_is_taken_stops_instead_of_fighting()
    {
        BinlogOptions options = Following();
        await using BinlogClient first = await BinlogClient.ConnectAsync(options);

        await using BinlogClient second = await BinlogClient.ConnectAsync(options);

        await FailsAsync(BinlogErrorKind.ServerIdTaken, "id of its own", UntilAsync<CommitEvent>(first));
        await FailsAsync(
            BinlogErrorKind.ServerIdTaken,
            "server's own",
            BinlogClient.ConnectAsync(options with { ServerId = first.Server.ServerId }));
    }
}
