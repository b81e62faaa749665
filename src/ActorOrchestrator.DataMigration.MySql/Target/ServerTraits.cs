using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>What a server can do: the one description that check, writer, verify and cutover use (decision 0048).
/// </summary>
/// <param name="Profile">Its release and its global variables.</param>
/// <param name="PacketBytes">The largest packet that may be sent.</param>
internal sealed record ServerTraits(ServerProfile Profile, long PacketBytes = 0)
{
    /// <summary>Takes what an upstream table can hold: zero dates, 30 February, 0 in an AUTO_INCREMENT column.
    /// </summary>
    public const string LenientMode = "'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES,NO_ENGINE_SUBSTITUTION'";

    /// <summary>The same, and refuses what does not fit.</summary>
    public const string StrictMode =
        "'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES,NO_ENGINE_SUBSTITUTION'";

    /// <summary>What each transaction begins with. Some statements change it.</summary>
    public const string RowSettings = $"sql_mode={StrictMode},foreign_key_checks=0,sql_notes=1";

    public bool IsMariaDb => Profile.IsMariaDb;

    public bool IsTiDb => Profile.IsTiDb;

    /// <summary>Whether it is a TiDB before 7.5, the first long-term release with foreign keys and checks.</summary>
    public bool IsOldTiDb => IsTiDbBefore(new Version(7, 5));

    /// <summary>Percona XtraDB Cluster in strict mode, which refuses LOCK TABLES and GET_LOCK.</summary>
    public bool IsStrictCluster => Profile["pxc_strict_mode"] is "ENFORCING" or "MASTER";

    /// <summary>Why it accepts a foreign key without acting on it; null if foreign keys work.</summary>
    public string? WhyNoForeignKeys => this switch
    {
        _ when IsTiDbBefore(new Version(6, 6)) => "TiDB ignores them before 6.6",
        _ when Profile["tidb_enable_foreign_key"] is "OFF" => "tidb_enable_foreign_key is OFF",
        _ => null,
    };

    /// <summary>Why it accepts a CHECK constraint and discards it; null if they work.</summary>
    public string? WhyNoChecks => this switch
    {
        { IsTiDb: true } when Profile["tidb_enable_check_constraint"] is not "ON" =>
            "tidb_enable_check_constraint is not ON",
        { IsTiDb: false } when !Profile.IsAtLeast(new Version(8, 0, 16), new Version(10, 2)) =>
            "they need MySQL 8.0.16 or MariaDB 10.2",
        _ => null,
    };

    /// <summary>Whether it has triggers, events, functions and procedures.</summary>
    public bool HasStoredPrograms => !IsTiDb;

    /// <summary>Whether only SUPER may create triggers and functions.</summary>
    public bool RestrictsFunctionCreators => Profile.HasLog && Profile["log_bin_trust_function_creators"] is "OFF";

    /// <summary>TiDB never converts latin1: a UTF-8 client reads the bytes that were written.</summary>
    public bool StoresLatin1AsUtf8 => IsTiDb;

    /// <summary>MariaDB's JSON is another name for LONGTEXT.</summary>
    public bool HasJsonType => !IsMariaDb;

    /// <summary>Whether a document can hold a DECIMAL. TiDB would round it.</summary>
    public bool HasJsonDecimals => !IsTiDb;

    /// <summary>Whether information_schema shows counters that can be a day old.</summary>
    public bool CachesStatistics => Has("information_schema_stats_expiry");

    /// <summary>Whether it knows <c>VALUES (…) AS n</c>. Such a server warns about VALUES(column).</summary>
    public bool HasRowAlias => !IsMariaDb && !IsTiDb && Profile.Version >= new Version(8, 0, 19);

    /// <summary>Whether it has <c>sql_generate_invisible_primary_key</c>.</summary>
    public bool CanGenerateKeys => Has("sql_generate_invisible_primary_key");

    public bool LacksVectors => !IsTiDb && !Profile.IsAtLeast(new Version(9, 0), new Version(11, 7));

    public ServerDialect Dialect => new(IsMariaDb, LacksVectors)
    {
        DropsImpliedIndexes = !IsTiDb,
        LacksRenameColumn = !IsTiDb && !Profile.IsAtLeast(new Version(8, 0), new Version(10, 5, 2)),
    };

    /// <summary>Whether it has MariaDB's COM_STMT_BULK_EXECUTE.</summary>
    public bool HasBulk { get; init; }

    public bool HasLocalInfile { get; init; }

    /// <summary>TiDB commits a LOAD DATA by itself. On MariaDB it locks AUTO_INCREMENT, for which the other connections
    /// would wait.</summary>
    public bool CanLoad => HasLocalInfile && !IsTiDb && !IsMariaDb;

    /// <summary>Of the values in one statement. It leaves room for their escapes and conversions.</summary>
    public int StatementBytes => (int)Math.Min(TargetLimits.StatementBytes, PacketBytes / 8);

    /// <summary>The same for the statements of one packet. A server that answers each before it gets the next one gets
    /// a lane's whole part of a batch, as a rule.</summary>
    public int QueryBytes => HasBulk ? StatementBytes : (int)Math.Min(3 << 20, PacketBytes / 8);

    /// <summary>Sets what the statements of the target rely on, whatever the defaults of the server are.</summary>
    public string SessionSql =>
        $"SET NAMES utf8mb4;SET sql_mode={StrictMode},time_zone='+00:00',autocommit=1,unique_checks=1,"
        + "sql_safe_updates=0,sql_auto_is_null=0,sql_quote_show_create=1,"
        + $"foreign_key_checks=0,wait_timeout={TargetLimits.IdleSeconds},{LockWaits(TargetLimits.LockSeconds)}"
        + (IsTiDb ? ",tidb_txn_mode='pessimistic',allow_auto_random_explicit_insert=1" : ",completion_type=0")
        + (!IsTiDb && Profile.IsAtLeast(new Version(8, 0), new Version(10, 10))
            ? ",explicit_defaults_for_timestamp=1"
            : "")
        + (!IsTiDb && !IsMariaDb && Profile.Version >= new Version(8, 4) ? ",restrict_fk_on_non_standard_key=0" : "")
        + NoTimeLimit
        + ";SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED";

    /// <summary>The end of a SET for sessions that read tables: no time limit, and no hidden key.</summary>
    public string ReadSettings => NoTimeLimit + SetIfKnown("show_gipk_in_create_table_and_information_schema", "1");

    private string NoTimeLimit => SetIfKnown("max_statement_time", "0") + SetIfKnown("max_execution_time", "0");

    private bool HasFractionMode => !IsTiDb && Profile.IsAtLeast(new Version(8, 0), new Version(10, 4));

    /// <summary>SQL for a FLOAT or DOUBLE that keeps all its digits as a text. MySQL 8 would shorten it to 22
    /// characters, except in JSON.</summary>
    public string Digits(string real) => HasJsonType && Profile.Version.Major >= 8
        ? $"TRIM(TRAILING '.0' FROM CAST({real}+0e0 AS JSON))"
        : $"{real}+0e0";

    /// <summary>A sentence that tells the operator how to change a global variable.</summary>
    public string AdviseGlobal(string variable, string value) => Profile.IsRds
        ? $"Set {variable} to {value} in its parameter group."
        : $"Run there: SET GLOBAL {variable} = {value};";

    /// <summary>MariaDB cuts the digits that a time loses, and MySQL rounds them. Newer releases can do both.</summary>
    /// <param name="truncates">What the source did; null if that is not known.</param>
    public bool CanShortenTimes(bool? truncates) => truncates != !IsMariaDb || HasFractionMode;

    /// <summary>The sql_mode in which a DDL treats values as it did at the source.</summary>
    public string ModeOf(TextModes modes, bool? truncates)
    {
        string mode = (modes & TextModes.Strict) is TextModes.None ? LenientMode : StrictMode;
        mode = modes.HasFlag(TextModes.NoAutoValueOnZero)
            ? mode
            : mode.Replace("NO_AUTO_VALUE_ON_ZERO,", "", StringComparison.Ordinal);
        return truncates == !IsMariaDb && HasFractionMode
            ? $"{mode[..^1]},{(IsMariaDb ? "TIME_ROUND_FRACTIONAL" : "TIME_TRUNCATE_FRACTIONAL")}'"
            : mode;
    }

    /// <summary>A server drops the connection on a larger command.</summary>
    public bool Takes(long bytes) => bytes + 1 < PacketBytes;

    public static string LockWaits(int seconds) => $"innodb_lock_wait_timeout={seconds},lock_wait_timeout={seconds}";

    private bool Has(string variable) => Profile[variable] is not "";

    private string SetIfKnown(string variable, string value) => Has(variable) ? $",{variable}={value}" : "";

    // TiDB's version is such as 8.0.11-TiDB-v7.5.0.
    private bool IsTiDbBefore(Version release) => IsTiDb
        && Profile["version"].Split('-') is [_, _, ['v', .. var digits], ..]
        && Version.TryParse(digits, out Version? own) && own < release;
}
