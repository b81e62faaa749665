using System.Globalization;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>What an upstream server is, and how it logs.</summary>
internal sealed class ServerFacts
{
    private readonly Dictionary<string, string> _variables;
    private readonly string _statusSql;

    private ServerFacts(MySqlConnection connection, List<string[]> variables)
    {
        Flavor = FlavorOf(connection);
        _variables = variables.ToDictionary(row => row[0], row => row[1], StringComparer.OrdinalIgnoreCase);
        long[] version = [.. connection.ServerVersion.Split('.').Take(2).Select(Queries.Number)];
        _statusSql = !IsMariaDb && version is [> 8, _] or [8, >= 2] ? "SHOW BINARY LOG STATUS" : "SHOW MASTER STATUS";
    }

    public ServerFlavor Flavor { get; }

    public bool IsMariaDb => Flavor is ServerFlavor.MariaDb;

    public long Id => Queries.Number(_variables["server_id"]);

    public bool HasLog => _variables["log_bin"] is "ON";

    public bool LogsRows => _variables["binlog_format"] is "ROW";

    public bool HasGtids => IsMariaDb || _variables["gtid_mode"] is "ON";

    public bool HasFullRows => _variables["binlog_row_image"] is "FULL";

    public static ServerFlavor FlavorOf(MySqlConnection connection) =>
        connection.ServerVersion.Contains("MariaDB", StringComparison.Ordinal)
            ? ServerFlavor.MariaDb
            : ServerFlavor.MySql;

    /// <exception cref="RunnerException">AO-SRC-4603: the task cannot follow this server's log.</exception>
    public static async Task<ServerFacts> ReadAsync(
        SourceScope scope, MySqlConnection connection, CancellationToken stop)
    {
        const string Sql = "SHOW GLOBAL VARIABLES WHERE Variable_name IN "
            + "('server_id', 'log_bin', 'binlog_format', 'binlog_row_image', 'gtid_mode')";
        var facts = new ServerFacts(connection, await connection.RunAsync(Sql, stop).ConfigureAwait(false));
        string? problem = !scope.FollowsLog ? null
            : !facts.HasLog ? "writes no binlog. Restart it with --log-bin"
            : facts._variables["binlog_format"] is not "ROW" and var format
                ? $"has binlog_format = {format}. Run SET GLOBAL binlog_format = 'ROW' there, reconnect its writers"
            : scope.Config.From.EnableGtid && !facts.HasGtids
                ? "has gtid_mode off, but its source says enable-gtid: true. Change one of them"
            : null;
        return problem is null
            ? facts
            : throw new RunnerException("AO-SRC-4603", $"{scope.Server.Address} {problem}, and {scope.Resume}");
    }

    /// <summary>The file and offset at which the log ends now.</summary>
    public async Task<BinlogPosition> OffsetAsync(MySqlConnection connection, CancellationToken stop) =>
        PositionOf((await connection.RunAsync(_statusSql, stop).ConfigureAwait(false))[0]);

    /// <summary>Where the log ends now, with GTIDs if the server has them.</summary>
    public async Task<BinlogCheckpoint> EndAsync(MySqlConnection connection, CancellationToken stop)
    {
        string[] status = (await connection.RunAsync(_statusSql, stop).ConfigureAwait(false))[0];
        return IsMariaDb || !HasGtids
            ? await AtAsync(connection, PositionOf(status), stop).ConfigureAwait(false)
            : new BinlogCheckpoint(PositionOf(status), GtidSet.Parse(Flavor, status[4]));
    }

    /// <summary>A place with the GTIDs before it, which only MariaDB can tell.</summary>
    public async Task<BinlogCheckpoint> AtAsync(
        MySqlConnection connection, BinlogPosition position, CancellationToken stop)
    {
        string sql = string.Create(
            CultureInfo.InvariantCulture,
            $"SELECT IFNULL(BINLOG_GTID_POS({Queries.Literal(position.File)}, {position.Offset}), '?')");
        string gtids = IsMariaDb ? (await connection.RunAsync(sql, stop).ConfigureAwait(false))[0][0] : "?";
        return new BinlogCheckpoint(position, gtids is "?" ? null : GtidSet.Parse(Flavor, gtids));
    }

    private static BinlogPosition PositionOf(string[] status) => new(status[0], Queries.Number(status[1]));
}
