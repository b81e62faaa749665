using System.Text;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>A connection for queries, with the login of the replication client, in UTF-8 and UTC. Its failures are
/// <see cref="BinlogException"/>.</summary>
internal sealed class SqlSession : IDisposable
{
    /// <summary>The end of a SET for sessions that read tables: no time limit, and no hidden key. Each flavor skips the
    /// other's comments. For binlog sources only: a target may be TiDB, which executes them all.</summary>
    public const string FlavorSettings = "/*M!100102 , max_statement_time = 0 */ /*!50708 , max_execution_time = 0 */ "
        + "/*!80030 , show_gipk_in_create_table_and_information_schema = 1 */";

    // A server's own defaults could cut a result short, pad it, or refuse 31 February as the key before a chunk. The
    // log is not read while a query waits for a lock.
    private const string Settings = "SET NAMES utf8mb4, SESSION time_zone = '+00:00', autocommit = 1, "
        + "sql_mode = 'ALLOW_INVALID_DATES', sql_select_limit = 18446744073709551615, sql_big_selects = 1, "
        + "sql_quote_show_create = 1, lock_wait_timeout = 1, wait_timeout = 86400 " + FlavorSettings;

    /// <summary>How long a query may be silent.</summary>
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromMinutes(2);

    private readonly PacketChannel _channel;

    private SqlSession(PacketChannel channel, BinlogOptions options, ServerProfile server) =>
        (_channel, Options, Server) = (channel, options, server);

    public BinlogOptions Options { get; }

    /// <summary>As it was at the login.</summary>
    public ServerProfile Server { get; }

    public static Task<SqlSession> OpenAsync(BinlogOptions options, CancellationToken stop) => Dialer.OpenAsync(
        options,
        async (channel, limit) =>
        {
            await channel.QueryAsync(Settings, limit).ConfigureAwait(false);
            await channel.QueryAsync("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED", limit)
                .ConfigureAwait(false);
            channel.SilenceMax = QueryTimeout;
            ServerProfile server = await ServerProfile.ReadAsync(channel.TextsAsync, limit).ConfigureAwait(false);
            return new SqlSession(channel, options, server);
        },
        stop);

    public static bool IsDenied(BinlogException failure) => failure.ServerError is 1044 or 1142 or 1143 or 1227;

    public static bool IsNoSuchTable(BinlogException failure) => failure.ServerError is 1146 or 1049;

    /// <summary>A lock did not come in time, a deadlock, or the table was being rebuilt.</summary>
    public static bool IsLocked(BinlogException failure) => failure.ServerError is 1205 or 1213 or 1412;

    public Task<List<string?[]>> QueryAsync(string sql, CancellationToken stop) => _channel.QueryAsync(sql, stop);

    /// <summary>As a <see cref="SqlQuery"/>.</summary>
    public Task<List<string[]>> TextsAsync(string sql, CancellationToken stop) => _channel.TextsAsync(sql, stop);

    /// <summary>Each row by the names of its columns.</summary>
    public Task<List<Dictionary<string, string>>> RecordsAsync(string sql, CancellationToken stop) =>
        _channel.RecordsAsync(sql, stop);

    public async Task<string> ScalarAsync(string sql, CancellationToken stop) =>
        (await QueryAsync(sql, stop).ConfigureAwait(false)).FirstOrDefault()?[0] ?? "";

    /// <summary>Hands over the rows one by one, in an array that is reused.</summary>
    public Task ScanAsync(string sql, Action<ReadOnlyMemory<byte>?[]> take, CancellationToken stop) =>
        _channel.ScanAsync(sql, Limits.EventBytesMax, take, stop);

    /// <summary>The same at the pace of the caller, who takes all rows or disposes of the session.</summary>
    public IAsyncEnumerable<ReadOnlyMemory<byte>?[]> StreamAsync(string sql, CancellationToken stop) =>
        _channel.StreamAsync(sql, Limits.EventBytesMax, null, stop);

    /// <summary>A place up to which later queries see every transaction: a file and offset on MariaDB, whose GTIDs run
    /// ahead of its tables, and GTIDs on MySQL.</summary>
    public async Task<BinlogCheckpoint> VisibleAsync(CancellationToken stop)
    {
        if (!Server.IsMariaDb)
        {
            return new BinlogCheckpoint(null, await LoggedAsync(stop).ConfigureAwait(false));
        }

        List<string?[]> rows = await QueryAsync("SHOW STATUS LIKE 'binlog_snapshot_%'", stop).ConfigureAwait(false);
        return new BinlogCheckpoint(BinlogPosition.Parse($"{rows[0][1]}:{rows[1][1]}"), null);
    }

    /// <summary>The transactions that earlier queries can have seen.</summary>
    public async Task<GtidSet> LoggedAsync(CancellationToken stop) => GtidSet.Parse(
        Server.Flavor,
        await ScalarAsync($"SELECT @@GLOBAL.{(Server.IsMariaDb ? "gtid_binlog_pos" : "gtid_executed")}", stop)
            .ConfigureAwait(false));

    /// <summary>The tables that the account can see, with whether each is system-versioned.</summary>
    /// <param name="passes">Which ones.</param>
    /// <param name="stop">Gives up.</param>
    /// <param name="only">Spares the server the others; see <see cref="Restricted"/>.</param>
    public async Task<List<(QualifiedName Name, bool IsVersioned)>> TablesAsync(
        Func<QualifiedName, bool> passes, CancellationToken stop, IEnumerable<QualifiedName>? only = null)
    {
        const string Select = "SELECT TABLE_SCHEMA, TABLE_NAME, TABLE_TYPE = 'BASE TABLE' "
            + "FROM information_schema.TABLES WHERE TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED')";
        List<(QualifiedName, bool)> tables = [];
        await ScanAsync(
            only is null ? Select : Restricted(Select, only),
            row =>
            {
                var name = new QualifiedName(TextOf(row[0]), TextOf(row[1]));
                if (passes(name))
                {
                    tables.Add((name, TextOf(row[2]) is "0"));
                }
            },
            stop).ConfigureAwait(false);
        return tables;
    }

    /// <summary>The condition for a table, or a whole schema, in information_schema.</summary>
    public static string About(QualifiedName name) => $"TABLE_SCHEMA = {Quoted.Text(name.Schema)}"
        + (name.Table is "" ? "" : $" AND TABLE_NAME = {Quoted.Text(name.Table)}");

    /// <summary>A query of information_schema that ends with a condition, for some tables or one schema.</summary>
    /// <remarks>Each schema gets a SELECT of its own: unless a condition names exactly one, MariaDB and MySQL 5.7 list
    /// the files of all.</remarks>
    public static string Restricted(string query, IEnumerable<QualifiedName> names)
    {
        static string Condition(QualifiedName[] ofSchema) => ofSchema is [var single]
            ? About(single)
            : $"TABLE_SCHEMA = {Quoted.Text(ofSchema[0].Schema)} "
                + $"AND TABLE_NAME IN ({string.Join(", ", ofSchema.Select(name => Quoted.Text(name.Table)))})";

        IEnumerable<string> selects = names.GroupBy(name => name.Schema, StringComparer.Ordinal)
            .Select(ofSchema => $"{query} AND {Condition([.. ofSchema])}");
        return string.Join(" UNION ALL ", selects);
    }

    public void Dispose() => _channel.Dispose();

    private static string TextOf(ReadOnlyMemory<byte>? value) =>
        Encoding.UTF8.GetString(value.GetValueOrDefault().Span);
}
