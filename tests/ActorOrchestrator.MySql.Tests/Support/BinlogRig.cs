using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.MySql.Tests.Support;

/// <summary>Gives each test the usual settings and a new database <c>d</c> with the table <c>t (id)</c>.</summary>
[Collection(nameof(BinlogServer))]
public abstract class BinlogRig(BinlogServer fixture) : IAsyncLifetime
{
    private readonly CancellationTokenSource _patience = new(2 * RealTime.Patience);
    private uint _lastId;

    internal LocalServer Server => fixture.Server;

    protected BinlogServer Fixture => fixture;

    protected CancellationToken Patience => _patience.Token;

    protected static string Compression => ByFlavor("log_bin_compress", "binlog_transaction_compression");

    public Task InitializeAsync() => Server.ExecuteAsync($"""
        SET GLOBAL binlog_format = ROW, GLOBAL binlog_row_metadata = FULL, GLOBAL {Compression} = OFF;
        DROP USER IF EXISTS u; DROP DATABASE IF EXISTS d; CREATE DATABASE d; CREATE TABLE d.t (id INT PRIMARY KEY)
        """);

    public Task DisposeAsync()
    {
        _patience.Dispose();
        return Task.CompletedTask;
    }

    protected static T ByFlavor<T>(T mariaDb, T mySql) => TestServers.IsMariaDb ? mariaDb : mySql;

    /// <summary>A table expression with the numbers <c>n</c> from 0 to 255.</summary>
    protected static string Numbers =>
        "(WITH RECURSIVE s (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM s WHERE n < 255) SELECT n FROM s)";

    protected BinlogOptions Options() => new()
    {
        Host = Server.Host,
        Port = Server.Port,
        User = Server.User,
        Password = Server.Password,
        ServerId = ++_lastId,
        AllowPublicKeyRetrieval = true,
        StopAtEnd = true,
        ReconnectsMax = 0,
    };

    protected BinlogOptions Following() => Options() with
    {
        StopAtEnd = false,
        HeartbeatPeriod = TimeSpan.FromSeconds(1),
        ReconnectDelay = TimeSpan.FromMilliseconds(10),
        ReconnectsMax = 20,
    };

    protected async Task<BinlogCheckpoint> EndAsync(bool byGtid = true)
    {
        await using BinlogClient client = await BinlogClient.ConnectAsync(Options(), null, Patience);
        return byGtid ? client.Checkpoint : client.Checkpoint with { Gtids = null };
    }

    protected Task RunAsync(string sql) => Server.ExecuteAsync("USE d; " + sql, Patience);

    internal async Task<List<BinlogEvent>> ReadAsync(BinlogCheckpoint? start, BinlogOptions? options = null)
    {
        await using BinlogClient client = await BinlogClient.ConnectAsync(options ?? Options(), start, Patience);
        List<BinlogEvent> events = [];
        await foreach (BinlogEvent next in client.ReadAllAsync(Patience))
        {
            events.Add(next);
        }

        return events;
    }

    internal async Task<List<BinlogEvent>> LogOfAsync(string sql, BinlogOptions? options = null)
    {
        BinlogCheckpoint start = await EndAsync();
        await RunAsync(sql);
        return await ReadAsync(start, options);
    }

    internal async Task<List<BinlogEvent>> UntilAsync<T>(BinlogClient client)
    {
        List<BinlogEvent> events = [];
        while (events is not [.., T])
        {
            events.Add((await client.ReadAsync(Patience))!);
        }

        return events;
    }

    protected async Task FailsAsync(BinlogErrorKind kind, string advice, Task reading)
    {
        BinlogException error = await Assert.ThrowsAsync<BinlogException>(() => reading);
        Assert.True(error.Kind == kind && error.Message.Contains(advice, StringComparison.Ordinal), error.ToString());
        Assert.DoesNotContain(Server.Password, error.ToString(), StringComparison.Ordinal);
    }
}
