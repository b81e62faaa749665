using System.Globalization;
using System.Text;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>A connection for queries, with the login of the replication client, in UTF-8 and UTC. Its failures are
/// <see cref="BinlogException"/>.</summary>
internal sealed class SqlSession : IDisposable
{
    // A server's own defaults could cut a result short or pad it. The log is not read while a query waits for a lock.
    private const string Settings = "SET NAMES utf8mb4, SESSION time_zone = '+00:00', sql_mode = '', autocommit = 1, "
        + "sql_select_limit = 18446744073709551615, sql_big_selects = 1, lock_wait_timeout = 1, wait_timeout = 86400";

    private const string Variables = "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('server_id', 'log_bin', "
        + "'binlog_format', 'binlog_row_image', 'binlog_row_metadata', 'gtid_mode', 'gtid_slave_pos', "
        + "'log_slave_updates', 'log_replica_updates', 'binlog_expire_logs_seconds', 'expire_logs_days')";

    private readonly PacketChannel _channel;
    private readonly Dictionary<string, string> _variables;

    private SqlSession(PacketChannel channel, BinlogOptions options, List<string?[]> variables)
    {
        (_channel, Options) = (channel, options);
        _variables = variables.ToDictionary(row => row[0] ?? "", row => row[^1] ?? "", StringComparer.Ordinal);
    }

    public BinlogOptions Options { get; }

    public bool IsMariaDb => _variables.ContainsKey("gtid_slave_pos");

    public long ServerId => long.Parse(this["server_id"], CultureInfo.InvariantCulture);

    /// <summary>Null for ever.</summary>
    public long? KeepsLogSeconds =>
        Number("binlog_expire_logs_seconds") is > 0 and var seconds ? (long)seconds
        : Number("expire_logs_days") is > 0 and var days ? (long)(days * TimeSpan.SecondsPerDay)
        : null;

    /// <summary>A global variable as it was at the login; empty if the server lacks it.</summary>
    public string this[string variable] => _variables.GetValueOrDefault(variable, "");

    /// <summary>A text that means the same in every mode, whatever it holds.</summary>
    public static string Literal(string text) => $"_utf8mb4 X'{Convert.ToHexString(Encoding.UTF8.GetBytes(text))}'";

    public static Task<SqlSession> OpenAsync(BinlogOptions options, CancellationToken stop) => Dialer.OpenAsync(
        options,
        async (channel, limit) =>
        {
            await channel.QueryAsync(Settings, limit).ConfigureAwait(false);
            await channel.QueryAsync("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED", limit)
                .ConfigureAwait(false);
            channel.SilenceMax = Limits.Query;
            return new SqlSession(channel, options, await channel.QueryAsync(Variables, limit).ConfigureAwait(false));
        },
        stop);

    public Task<List<string?[]>> QueryAsync(string sql, CancellationToken stop) => _channel.QueryAsync(sql, stop);

    public async Task<string> ScalarAsync(string sql, CancellationToken stop) =>
        (await QueryAsync(sql, stop).ConfigureAwait(false)).FirstOrDefault()?[0] ?? "";

    /// <summary>Hands over the rows one by one, in an array that is reused.</summary>
    public Task ScanAsync(string sql, Action<ReadOnlyMemory<byte>?[]> take, CancellationToken stop) =>
        _channel.ScanAsync(sql, Limits.RowBytes, take, stop);

    /// <summary>A place up to which later queries see every transaction: a file and offset on MariaDB, whose GTIDs run
    /// ahead of its tables, and GTIDs on MySQL.</summary>
    public async Task<BinlogCheckpoint> VisibleAsync(CancellationToken stop)
    {
        if (!IsMariaDb)
        {
            return new BinlogCheckpoint(null, await LoggedAsync(stop).ConfigureAwait(false));
        }

        List<string?[]> rows = await QueryAsync("SHOW STATUS LIKE 'binlog_snapshot_%'", stop).ConfigureAwait(false);
        return new BinlogCheckpoint(BinlogPosition.Parse($"{rows[0][1]}:{rows[1][1]}"), null);
    }

    /// <summary>The transactions that earlier queries can have seen.</summary>
    public async Task<GtidSet> LoggedAsync(CancellationToken stop) => GtidSet.Parse(
        IsMariaDb ? ServerFlavor.MariaDb : ServerFlavor.MySql,
        await ScalarAsync($"SELECT @@GLOBAL.{(IsMariaDb ? "gtid_binlog_pos" : "gtid_executed")}", stop)
            .ConfigureAwait(false));

    /// <summary>The tables that the account can see, with whether each is system-versioned.</summary>
    public async Task<List<(QualifiedName Name, bool IsVersioned)>> TablesAsync(
        Func<QualifiedName, bool> passes, CancellationToken stop)
    {
        List<(QualifiedName, bool)> tables = [];
        await ScanAsync(
            "SELECT TABLE_SCHEMA, TABLE_NAME, TABLE_TYPE = 'BASE TABLE' FROM information_schema.TABLES "
            + "WHERE TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED')",
            row =>
            {
                var name = new QualifiedName(TextOf(row[0]), TextOf(row[1]));
                tables.AddRange(passes(name) ? [(name, TextOf(row[2]) is "0")] : []);
            },
            stop).ConfigureAwait(false);
        return tables;
    }

    public void Dispose() => _channel.Dispose();

    private static string TextOf(ReadOnlyMemory<byte>? value) =>
        Encoding.UTF8.GetString(value.GetValueOrDefault().Span);

    private double Number(string variable) =>
        double.TryParse(this[variable], CultureInfo.InvariantCulture, out double number) ? number : 0;
}
