using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Sources;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Turns failures of the driver and the replication client into one message each.</summary>
internal static class SourceFailures
{
    private const int DeniedWithoutPassword = 1698;
    private const int ConnectionKilled = 1927;

    public static bool IsDenied(MySqlException failure) => IsDenied(failure.ErrorCode);

    public static bool IsDenied(MySqlErrorCode error) => error is MySqlErrorCode.AccessDenied
        or MySqlErrorCode.DatabaseAccessDenied or MySqlErrorCode.TableAccessDenied or MySqlErrorCode.ColumnAccessDenied
        or MySqlErrorCode.SpecifiedAccessDeniedError or MySqlErrorCode.XAERRemoveError;

    public static bool IsKnown(Exception failure) =>
        failure is MySqlException or BinlogException or IOException or System.Net.Sockets.SocketException;

    public static RunnerException OfLogin(SourceScope scope, MySqlException failure) =>
        IsDenied(failure) || failure.Number is DeniedWithoutPassword
            ? Login(scope, Connections.Explain(scope.Server, failure), failure)
            : new RunnerException("AO-SRC-4600", Connections.Explain(scope.Server, failure), isPassing: true, failure);

    public static RunnerException Of(SourceScope scope, Exception failure)
    {
        string server = scope.Server.Address;
        return failure switch
        {
            BinlogException { IsTlsRefusal: true } refusal => OfTls(scope, refusal),
            BinlogException { Kind: BinlogErrorKind.AccessDenied or BinlogErrorKind.LoginUnsupported } log =>
                Login(scope, log.Detail, log),
            BinlogException { Kind: BinlogErrorKind.MissingPrivilege } =>
                Denied(scope, "may not read the binlog", "REPLICATION SLAVE, REPLICATION CLIENT", failure),
            BinlogException { Kind: BinlogErrorKind.LogPurged } => new RunnerException(
                "AO-SRC-4604",
                $"{server} no longer has the binlog that the task needs: it was purged, or a dump was loaded with "
                + "gtid_purged. To prevent purges, raise binlog_expire_logs_seconds (on RDS and Aurora: binlog "
                + $"retention hours). Then {scope.StartOver}",
                cause: failure),
            BinlogException log => new RunnerException(log.Code, log.Detail, log.IsTransient, log),
            MySqlException sql => OfQuery(scope, sql.ErrorCode, IsPassing(sql), sql.Message, sql),
            _ => OfQuery(scope, MySqlErrorCode.None, isTransient: true, failure.Message, failure),
        };
    }

    /// <summary>For a connection that does not read the log.</summary>
    public static RunnerException OfQuery(SourceScope scope, BinlogException failure)
    {
        if (failure.IsTlsRefusal)
        {
            return OfTls(scope, failure);
        }

        bool isTransient = failure.IsTransient || SqlSession.IsLocked(failure);
        return OfQuery(
            scope, (MySqlErrorCode)failure.ServerError, isTransient, failure.ServerText ?? failure.Detail, failure);
    }

    public static RunnerException Denied(SourceScope scope, string what, string privileges, Exception? cause = null) =>
        new(
            "AO-SRC-4602",
            $"The account on {scope.Server.Address} {what}. Run GRANT {privileges} ON *.* TO "
            + $"{Queries.Literal(scope.Server.User)}@'<host>' there, and {scope.Resume}",
            cause: cause);

    private static RunnerException OfQuery(
        SourceScope scope, MySqlErrorCode error, bool isTransient, string message, Exception failure)
    {
        (string server, string said) = (scope.Server.Address, message.TrimEnd('.'));
        if (IsDenied(error))
        {
            return Denied(
                scope, $"lacks a privilege ({said})", "SELECT, REPLICATION SLAVE, REPLICATION CLIENT", failure);
        }

        return isTransient
            ? new("AO-SRC-4600", $"Reading from {server} was interrupted: {said}.", isPassing: true, failure)
            : new(
                "AO-SRC-4605", $"{server} refused a query: {said}. Fix the cause, and {scope.Resume}", cause: failure);
    }

    private static RunnerException OfTls(SourceScope scope, BinlogException refusal) => new(
        "AO-SRC-4601",
        $"{Connections.Explain(scope.Server, refusal)} Pause the source's tasks, run ao source update FILE, then "
        + scope.Resume,
        cause: refusal);

    // An account can be limited to some hosts.
    private static RunnerException Login(SourceScope scope, string sentence, Exception cause) =>
        new("AO-SRC-4601", $"{sentence} Run ao source update FILE, then {scope.Resume}", cause: cause)
        {
            IsWorkerSpecific = true,
        };

    private static bool IsPassing(MySqlException failure) => failure.IsTransient
        || failure.Number is <= 0 or ConnectionKilled
        || failure.SqlState is ['0', '8', ..]
        || failure.ErrorCode is MySqlErrorCode.QueryInterrupted;
}
