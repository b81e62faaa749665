using System.Net.Sockets;
using System.Security.Authentication;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.MySql;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>Sorts the errors of a server, and says what to do about them.</summary>
internal static class ServerErrors
{
    public const string Resume = "then run ao task resume <task>.";

    /// <summary>By the numbers of MySQL and MariaDB; those from 8000 on are TiDB's.</summary>
    public static Trouble Classify(int number, string message) => number switch
    {
        <= 0 or 1040 or 1042 or 1043 or 1053 or (>= 1158 and <= 1161) or 1203 or 1226 or 1317 or 1927 or 2006 or 2013
            or 3169 or 4031 or 1047 or (>= 9001 and <= 9005) or 9008 => Trouble.Unreachable,
        1213 or 1020 or 1412 or 3058 or 3101 or 8002 or 8005 or 8022 or 8027 or 8028 or 9007 => Trouble.Deadlock,
        1197 or 8001 or 8004 or 8025 or 8175 => Trouble.TooLarge,
        1205 => Trouble.Locked,
        1044 or 1045 or 1142 or 1143 or 1227 or 8121 => Trouble.Denied,
        1021 or 1114 or 3675 => Trouble.Full,
        3 or 1004 or 1005 or 1006 or 1026 or 1030 or 1180
            when message.Contains("No space left", StringComparison.Ordinal) => Trouble.Full,
        1036 or 1290 or 1792 or 1836 or 1874 => Trouble.ReadOnly,
        1049 or 1146 => Trouble.NoTable,
        1022 or 1062 or 1586 => Trouble.Duplicate,
        1665 => Trouble.StatementLog,
        _ => Trouble.Refused,
    };

    public static Trouble Classify(Exception failure) => Classify(NumberOf(failure), TextOf(failure));

    /// <summary>What the server has said, without values of rows, or else what went wrong on the way.</summary>
    public static string TextOf(Exception failure) => RowValues.OfStatement(
        NumberOf(failure), failure is BinlogException own ? own.ServerText ?? own.Detail : failure.Message);

    /// <summary>Whether the statement is at fault, and not the state of the server.</summary>
    public static bool IsRefusal(Exception failure) =>
        Classify(failure) is Trouble.Refused or Trouble.Duplicate or Trouble.NoTable;

    /// <summary>Whether the connection has ended, so that a new one may succeed at once.</summary>
    public static bool IsLost(Exception failure) => failure is IOException or SocketException
        || (failure is BinlogException { InnerException: not OperationCanceledException }
            && Classify(failure) is Trouble.Unreachable);

    public static RunnerException OfLogin(DatabaseServer server, BinlogException failure)
    {
        string why = Connections.Explain(server, failure);
        bool isTransient = failure.ServerError > 0
            ? Classify(failure) is Trouble.Unreachable
            : failure.Kind is BinlogErrorKind.ConnectionLost or BinlogErrorKind.Corrupt
                || failure is { InnerException: AuthenticationException, IsTlsRefusal: false };
        string fix = failure.IsTlsRefusal ? "Change target-database" : "Correct the account, or target-database";
        return isTransient
            ? new("AO-TGT-4701", why, isPassing: true, failure)
            : new("AO-TGT-4702", $"{why} {fix} with ao task update FILE, {Resume}", cause: failure)
            {
                // An account can be limited to some hosts.
                IsWorkerSpecific = !failure.IsTlsRefusal,
            };
    }

    public static RunnerException TooLarge(string subject, long bytes, ServerTraits server) => new(
        "AO-TGT-4712",
        $"{subject} needs {bytes} bytes, but the target accepts only {server.PacketBytes}. "
        + server.AdviseGlobal("max_allowed_packet", $"{(((bytes + 1) >> 20) + 1) << 20}")
        + $" Raise max-allowed-packet too if the task file sets it, {Resume}");

    public static RunnerException Explain(DatabaseServer server, Exception failure)
    {
        (string target, string said) = ($"The target {server.Address}", Quote(TextOf(failure)));
        int number = NumberOf(failure);
        (string code, string text, bool isPassing) = Classify(failure) switch
        {
            Trouble.Unreachable => ("AO-TGT-4701", $"{target} has stopped answering: {said}. Retrying from the "
                + "checkpoint. If this persists, check that the server runs and has disk space.", true),
            Trouble.Denied => ("AO-TGT-4703", $"{target} denies a privilege: {said}. Run GRANT SELECT, INSERT, "
                + "UPDATE, DELETE, CREATE, ALTER, DROP, INDEX, REFERENCES ON SCHEMA_NAME.* TO "
                + $"{Quoted.Text(server.User)} there, {Resume}", false),
            Trouble.Full => ("AO-TGT-4704", $"{target} is out of disk space: {said}. Free or add space there; the "
                + "task then continues by itself.", true),
            Trouble.ReadOnly => ("AO-TGT-4705", $"{target} is read-only: {said}. If it is the right server, run SET "
                + "GLOBAL read_only = 0 there; the task then continues by itself.", true),
            Trouble.Deadlock or Trouble.Locked => ("AO-TGT-4706", $"{target} has a lock conflict: {said}. Retrying. "
                + "If this persists, run SHOW PROCESSLIST there to find the session that holds them.", true),
            Trouble.StatementLog => ("AO-TGT-4707", $"{target} logs statements, which is unsafe for these writes. "
                + $"Run SET GLOBAL binlog_format = 'ROW' there, {Resume}", false),
            Trouble.TooLarge => ("AO-TGT-4730", $"{target} cannot take a row or a transaction of this size: {said}. "
                + $"Raise {SizeLimitOf(number)} there, {Resume}", false),
            _ => ("AO-TGT-4707", $"{target} answered with error {number}: {said}. Remove the cause, {Resume}",
                false),
        };
        return new RunnerException(code, text, isPassing, failure);
    }

    /// <summary>Foreign text for a message: short, and on one line.</summary>
    public static string Quote(string text) =>
        string.Concat(text.TrimEnd('.').Take(TargetLimits.QuotedCharacters)).ReplaceLineEndings(" ")
        + (text.Length > TargetLimits.QuotedCharacters ? "…" : "");

    private static int NumberOf(Exception failure) => failure switch
    {
        MySqlException driver => driver.Number,
        BinlogException own => own.ServerError,
        _ => 0,
    };

    private static string SizeLimitOf(int number) => number switch
    {
        1197 => "max_binlog_cache_size",
        8004 => "txn-total-size-limit",
        8025 => "txn-entry-size-limit of TiDB and raft-entry-max-size of TiKV",
        _ => "tidb_mem_quota_query",
    };
}

/// <summary>What an error of the server means for the target.</summary>
internal enum Trouble
{
    Refused,
    Duplicate,
    NoTable,
    Unreachable,
    Deadlock,
    Locked,
    Denied,
    Full,
    ReadOnly,
    StatementLog,
    TooLarge,
}
