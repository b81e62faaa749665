namespace ActorOrchestrator.MySql;

/// <summary>Why the log cannot be read.</summary>
public enum BinlogErrorKind
{
    /// <summary>The options of the binlog client are invalid.</summary>
    InvalidOptions,

    /// <summary>The database server cannot be reached, or the connection was lost.</summary>
    ConnectionLost,

    /// <summary>The database server refused the login.</summary>
    AccessDenied,

    /// <summary>The user may not read the binary log.</summary>
    MissingPrivilege,

    /// <summary>TLS to the database server failed.</summary>
    TlsFailed,

    /// <summary>The login method cannot be used.</summary>
    LoginUnsupported,

    /// <summary>The server writes no binary log.</summary>
    BinlogOff,

    /// <summary>The server does not log rows.</summary>
    NotRowFormat,

    /// <summary>The server does not have the log that is needed.</summary>
    LogPurged,

    /// <summary>The log cannot be read from this position.</summary>
    InvalidStart,

    /// <summary>The server id is in use.</summary>
    ServerIdTaken,

    /// <summary>A change was logged as SQL, without its rows.</summary>
    StatementLogged,

    /// <summary>The database server sent invalid data.</summary>
    Corrupt,

    /// <summary>A packet, event or value exceeds a limit of the client.</summary>
    TooLarge,

    /// <summary>A feature of the server or the log is not supported.</summary>
    Unsupported,

    /// <summary>The number of columns in the log differs from the expected one.</summary>
    SchemaMismatch,

    /// <summary>A value cannot be decoded from the log alone.</summary>
    MetadataMissing,

    /// <summary>A text cannot be decoded in its character set.</summary>
    InvalidText,

    /// <summary>Another database server answers at the same address.</summary>
    ServerChanged,

    /// <summary>A half-read transaction came back differently after a reconnect.</summary>
    TransactionChanged,

    /// <summary>The database server refused a request.</summary>
    ServerError,
}
