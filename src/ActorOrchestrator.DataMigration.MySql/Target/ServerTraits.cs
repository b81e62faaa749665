using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>What differs between target servers.</summary>
/// <param name="VersionText">What VERSION() answers.</param>
/// <param name="PacketBytes">The largest packet that may be sent.</param>
internal sealed record ServerTraits(string VersionText, long PacketBytes)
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

    /// <summary>Whether it has GET_LOCK, which TiDB has from 6.1 on. Its text is <c>8.0.11-TiDB-v7.5.0</c>.</summary>
    public bool HasNamedLocks => VersionText.Split('-') is not [_, "TiDB", ['v', .. var own], ..]
        || !Version.TryParse(own, out Version? version) || version >= new Version(6, 1);

    /// <summary>Whether it knows <c>VALUES (…) AS n</c>. Such a server warns about VALUES(column).</summary>
    public bool HasRowAlias => !IsMariaDb && !IsTiDb && Profile.Version >= new Version(8, 0, 19);

    /// <summary>Whether it has <c>sql_generate_invisible_primary_key</c>.</summary>
    public bool CanGenerateKeys => !IsMariaDb && !IsTiDb && Profile.Version >= new Version(8, 0, 30);

    public bool LacksVectors => !IsTiDb && !Profile.IsAtLeast(new Version(9, 0), new Version(11, 7));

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
        + (IsMariaDb ? ",max_statement_time=0" : ",max_execution_time=0")
        + ";SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED";

    private bool HasFractionMode => !IsTiDb && Profile.IsAtLeast(new Version(8, 0), new Version(10, 4));

    private ServerProfile Profile { get; } = ServerProfile.OfVersion(VersionText);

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
}
