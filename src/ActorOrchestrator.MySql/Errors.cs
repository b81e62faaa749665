namespace ActorOrchestrator.MySql;

/// <summary>Explains the code of each <see cref="BinlogErrorKind"/>.</summary>
internal static class Errors
{
    /// <summary>The lines of the catalogue.</summary>
    public static ImmutableArray<Line> All { get; } =
    [
        new(
            "AO-MYS-4500",
            "The options of the binlog client are invalid.",
            "A value is missing or out of range.",
            "Correct the values that the message names; it lists all errors at once."),
        new(
            "AO-MYS-4501",
            "The database server cannot be reached, or the connection was lost.",
            "The server is down, the network failed, or three heartbeats did not arrive.",
            "Check the address and the server. Reading can resume at the last checkpoint."),
        new(
            "AO-MYS-4502",
            "The database server refused the login.",
            "The user or password is wrong, or the account is locked or needs a client certificate.",
            "Check the credentials, and the account with SHOW CREATE USER."),
        new(
            "AO-MYS-4503",
            "The user may not read the binary log.",
            "A replication privilege is missing.",
            "Grant REPLICATION SLAVE and REPLICATION CLIENT on all databases to the user."),
        new(
            "AO-MYS-4504",
            "TLS to the database server failed.",
            "A certificate is unreadable, untrusted, not pinned or for another name, or only one side uses TLS.",
            "Add the line that the message prints, or check the CA, the host name, and the client's certificate."),
        new(
            "AO-MYS-4505",
            "The login method cannot be used.",
            "The method is unknown, or it would expose the password.",
            "Turn on TLS, give the server's public key, or change the user's method."),
        new(
            "AO-MYS-4506",
            "The server writes no binary log.",
            "log_bin is OFF.",
            "Restart the server with --log-bin --binlog-format=ROW."),
        new(
            "AO-MYS-4507",
            "The server does not log rows.",
            "binlog_format is STATEMENT or MIXED.",
            "Set binlog_format to ROW, and reconnect the applications that write."),
        new(
            "AO-MYS-4508",
            "The server does not have the log that is needed.",
            "The file was purged, or its name is wrong.",
            "Make a new full copy, and raise binlog_expire_logs_seconds."),
        new(
            "AO-MYS-4509",
            "The log cannot be read from this position.",
            "The position is inside a transaction, beyond the log or from another server, or the file is damaged.",
            "Start at a checkpoint of this server; SHOW BINLOG EVENTS lists its transactions."),
        new(
            "AO-MYS-4510",
            "The server id is in use.",
            "The server or another replica has the same id; two such replicas disconnect each other.",
            "Give every replica an id of its own."),
        new(
            "AO-MYS-4511",
            "A change was logged as SQL, without its rows.",
            "A session wrote with binlog_format STATEMENT or MIXED.",
            "Use ROW in every session, then copy the changed tables again."),
        new(
            "AO-MYS-4512",
            "The database server sent invalid data.",
            "A checksum or length is wrong: the log is damaged, or the port is not that of MySQL or MariaDB.",
            "Check the address, and the file with mysqlbinlog --verify-binlog-checksum."),
        new(
            "AO-MYS-4513",
            "A packet, event or value exceeds a limit of the client.",
            "A row is larger than EventBytesMax, or the port is not that of MySQL or MariaDB.",
            "Check the address, or raise EventBytesMax."),
        new(
            "AO-MYS-4514",
            "A feature of the server or the log is not supported.",
            "An event, column type or character set is unknown, or semi-synchronous replication is off.",
            "Change the setting or column that the message names."),
        new(
            "AO-MYS-4515",
            "The number of columns in the log differs from the expected one.",
            "The table's definition is from another position, or a schema change was not logged.",
            "Use the definition that the table had at that position."),
        new(
            "AO-MYS-4516",
            "A value cannot be decoded from the log alone.",
            "The log lacks a column's sign or fraction digits.",
            "Pass column hints, or set binlog_row_metadata to FULL for later changes."),
        new(
            "AO-MYS-4517",
            "A text cannot be decoded in its character set.",
            "The column holds bytes without a Unicode character, or the character set given for it is wrong.",
            "Correct the value or the character set, or read the bytes."),
        new(
            "AO-MYS-4518",
            "Another database server answers at the same address.",
            "A failover happened while reading by file and offset, which are valid on one server only.",
            "Connect to the first server, or read by GTID."),
        new(
            "AO-MYS-4519",
            "A half-read transaction came back differently after a reconnect.",
            "After a failover, the new server orders or splits its events differently.",
            "Discard the open transaction, and connect again at the last checkpoint."),
        new(
            "AO-MYS-4520",
            "The database server refused a request.",
            "The message has the server's error number and text.",
            "Look up that number in the server's manual."),
    ];

    internal sealed record Line(string Code, string Message, string Cause, string Workaround);
}
