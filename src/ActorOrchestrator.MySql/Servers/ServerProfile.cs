using System.Globalization;
using System.Text;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.MySql.Servers;

/// <summary>Runs a statement on a connection of either driver, and gives its rows as texts; NULL is empty.</summary>
internal delegate Task<List<string[]>> SqlQuery(string sql, CancellationToken stop);

/// <summary>What a server is and how it logs, by its global variables at one moment.</summary>
internal sealed class ServerProfile
{
    private const int QuickEndTries = 3;
    private const int MaxEndTries = 200;

    private const string Variables = "SHOW GLOBAL VARIABLES WHERE Variable_name LIKE 'replicate\\_%' "
        + "OR Variable_name IN ('version', 'basedir', 'aurora_version', 'server_id', 'server_uuid', 'read_only', "
        + "'log_bin', 'binlog_format', 'binlog_row_image', 'binlog_row_metadata', 'binlog_checksum', 'gtid_mode', "
        + "'gtid_domain_id', 'gtid_slave_pos', 'log_slave_updates', 'log_replica_updates', 'secure_timestamp', "
        + "'binlog_expire_logs_seconds', 'expire_logs_days', 'innodb_native_foreign_keys', "
        + "'show_gipk_in_create_table_and_information_schema', 'max_statement_time', 'max_execution_time', "
        + "'information_schema_stats_expiry', 'log_bin_trust_function_creators', 'pxc_strict_mode', "
        + "'sql_generate_invisible_primary_key', 'tidb_enable_check_constraint', 'tidb_enable_foreign_key', "
        + "'rpl_semi_sync_master_enabled', 'rpl_semi_sync_source_enabled', 'lower_case_table_names', "
        + "'event_scheduler')";

    private readonly Dictionary<string, string> _variables = new(StringComparer.OrdinalIgnoreCase);

    /// <param name="variables">Names and values, as SHOW VARIABLES has them; at least <c>version</c>.</param>
    public ServerProfile(IEnumerable<string[]> variables)
    {
        foreach (string[] row in variables)
        {
            _variables[row[0]] = row[^1];
        }

        // MariaDB can be told to show any version, but cannot hide its variables.
        bool isMariaDb = this["gtid_domain_id"] is not ""
            || this["version"].Contains("MariaDB", StringComparison.OrdinalIgnoreCase);
        Flavor = isMariaDb ? ServerFlavor.MariaDb : ServerFlavor.MySql;
        string digits = string.Concat(this["version"].TakeWhile(one => one is '.' or (>= '0' and <= '9')));
        Version = Version.TryParse(digits.TrimEnd('.'), out Version? version) ? version : new Version(0, 0);
        Id = (long)Number("server_id");
    }

    public ServerFlavor Flavor { get; }

    /// <summary>0.0 if the server shows none.</summary>
    public Version Version { get; }

    public long Id { get; }

    public bool IsMariaDb => Flavor is ServerFlavor.MariaDb;

    public bool IsTiDb => this["version"].Contains("TiDB", StringComparison.Ordinal);

    /// <summary>RDS and Aurora have parameter groups in place of SET GLOBAL, and a retention of their own.</summary>
    public bool IsRds =>
        this["aurora_version"] is not "" || this["basedir"].StartsWith("/rdsdbbin/", StringComparison.Ordinal);

    public bool HasSetPersist => !IsMariaDb && Version.Major >= 8;

    public bool HasLog => this["log_bin"] is "ON";

    /// <summary>A release without the variable has no other format.</summary>
    public bool LogsRows => this["binlog_format"] is "ROW" or "";

    public bool HasFullRows => this["binlog_row_image"] is "FULL";

    public bool HasGtids => IsMariaDb || this["gtid_mode"] is "ON";

    public bool LogsReplicated => this["log_slave_updates"] is not "OFF" && this["log_replica_updates"] is not "OFF";

    /// <summary>From MySQL 9.6 on, the rows that a foreign key changes are in the log. This holds for the server's own
    /// writes only, so a reader also has to ask each event.</summary>
    public bool LogsCascades => this["innodb_native_foreign_keys"] is "OFF";

    /// <summary>How long the variables say that the log is kept; null for ever.</summary>
    public TimeSpan? LogExpiry => this switch
    {
        _ when Number("binlog_expire_logs_seconds") is > 0 and var seconds => TimeSpan.FromSeconds(seconds),
        _ when Number("expire_logs_days") is > 0 and var days => TimeSpan.FromDays(days),
        _ => null,
    };

    /// <summary>A global variable; empty if the server lacks it.</summary>
    public string this[string variable] => _variables.GetValueOrDefault(variable, "");

    public static async Task<ServerProfile> ReadAsync(SqlQuery query, CancellationToken stop) =>
        new(await query(Variables, stop).ConfigureAwait(false));

    /// <summary>Flavor and release alone.</summary>
    public static ServerProfile OfVersion(string version) => new([["version", version]]);

    /// <summary>A text that means the same in every mode, whatever it holds.</summary>
    public static string Literal(string text) => $"_utf8mb4 X'{Convert.ToHexString(Encoding.UTF8.GetBytes(text))}'";

    /// <summary>Whether it is at least this release of MySQL, or that one of MariaDB.</summary>
    public bool IsAtLeast(Version mySql, Version mariaDb) => Version >= (IsMariaDb ? mariaDb : mySql);

    /// <summary>How a variable gets another value for good. Sessions keep the old one, and pools keep sessions.
    /// </summary>
    public string AdviseChange(string variable, string value) => $"{variable} is {this[variable]}. " + this switch
    {
        { IsRds: true } => $"Set it to {value} in the parameter group,",
        { HasSetPersist: true } => $"Run: SET PERSIST {variable} = '{value}';",
        _ => $"Run: SET GLOBAL {variable} = '{value}'; write it into the option file too,",
    } + " and reconnect the applications.";

    /// <summary>Where the log ends now, and which schemas it takes.</summary>
    public async Task<LogStatus> LogStatusAsync(SqlQuery query, CancellationToken stop)
    {
        string sql = !IsMariaDb && Version >= new Version(8, 2) ? "SHOW BINARY LOG STATUS" : "SHOW MASTER STATUS";
        if (await query(sql, stop).ConfigureAwait(false) is not [[var file, var end, var only, var ignored, ..] row]
            || !long.TryParse(end, NumberStyles.None, CultureInfo.InvariantCulture, out long offset))
        {
            throw BinlogException.Corrupt("the status of the log is empty");
        }

        return new LogStatus(new BinlogPosition(file, offset), row.ElementAtOrDefault(4) ?? "", only, ignored);
    }

    /// <summary>Where the log ends now, with GTIDs if the server has them.</summary>
    public async Task<BinlogCheckpoint> EndAsync(SqlQuery query, CancellationToken stop)
    {
        LogStatus status = await LogStatusAsync(query, stop).ConfigureAwait(false);
        BinlogCheckpoint end = IsMariaDb
            ? await MariaDbEndAsync(query, status.End, stop).ConfigureAwait(false)
            : new(status.End, HasGtids && GtidSet.TryParse(Flavor, status.Executed, out GtidSet? set) ? set : null);
        return HasGtids && end.Gtids is null
            ? throw BinlogException.Corrupt($"the GTID set at {status.End} cannot be read"
                + (IsMariaDb ? "; behind an event larger than max_allowed_packet, FLUSH BINARY LOGS helps" : ""))
            : end;
    }

    /// <summary>A place with the GTIDs before it, which only MariaDB can tell, and only for the start of an event.
    /// </summary>
    public async Task<BinlogCheckpoint> AtAsync(SqlQuery query, BinlogPosition position, CancellationToken stop)
    {
        if (!IsMariaDb)
        {
            return new BinlogCheckpoint(position, null);
        }

        string sql = string.Create(
            CultureInfo.InvariantCulture,
            $"SELECT IFNULL(BINLOG_GTID_POS({Literal(position.File)}, {position.Offset}), '?')");
        string? text = (await query(sql, stop).ConfigureAwait(false)).FirstOrDefault()?[0];
        return new BinlogCheckpoint(position, GtidSet.TryParse(Flavor, text, out GtidSet? gtids) ? gtids : null);
    }

    /// <summary>Its variable belongs to an end that has not moved meanwhile. Its function is right under writes too,
    /// but reads the whole file, and gives up at an event that is larger than max_allowed_packet.</summary>
    private async Task<BinlogCheckpoint> MariaDbEndAsync(SqlQuery query, BinlogPosition end, CancellationToken stop)
    {
        for (int tries = 1; tries <= MaxEndTries; tries++)
        {
            List<string[]> gtids = await query("SELECT @@GLOBAL.gtid_binlog_pos", stop).ConfigureAwait(false);
            (BinlogPosition before, end) = (end, (await LogStatusAsync(query, stop).ConfigureAwait(false)).End);
            if (end == before && GtidSet.TryParse(Flavor, gtids.FirstOrDefault()?[0], out GtidSet? all))
            {
                return new BinlogCheckpoint(end, all);
            }

            if (tries is QuickEndTries
                && await AtAsync(query, end, stop).ConfigureAwait(false) is { Gtids: not null } at)
            {
                return at;
            }
        }

        return new BinlogCheckpoint(end, null);
    }

    private double Number(string variable) =>
        double.TryParse(this[variable], CultureInfo.InvariantCulture, out double number) ? number : 0;
}

/// <summary>The answer to SHOW BINARY LOG STATUS.</summary>
/// <param name="End">Where the next event goes.</param>
/// <param name="Executed">MySQL's GTIDs.</param>
/// <param name="DoDb">The schemas of <c>binlog-do-db</c>, with commas.</param>
/// <param name="IgnoreDb">Those of <c>binlog-ignore-db</c>.</param>
internal sealed record LogStatus(BinlogPosition End, string Executed, string DoDb, string IgnoreDb);
