namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>The bounds of the target, each with its reason.</summary>
internal static class TargetLimits
{
    /// <summary>Rows of a batch before it grows: enough that commits cost little, also with several connections.
    /// </summary>
    public const int BatchRows = 4_000;

    /// <summary>Bytes of a batch; two batches are in memory at a time.</summary>
    public const int BatchBytes = 16 << 20;

    /// <summary>Keys of a statement. From 1,000 on MariaDB turns an IN list into a subquery, which may scan.</summary>
    public const int StatementRows = 999;

    /// <summary>Bytes of a statement with several rows: the server begins while the next ones are made.</summary>
    public const int StatementBytes = 128 << 10;

    /// <summary>Connections of a subtask whose task names no number.</summary>
    public const int ConnectionsDefault = 4;

    /// <summary>Connections of a subtask; a higher number is cut to this one.</summary>
    public const int ConnectionsMost = 16;

    /// <summary>Rows that pay for one more connection's commit and redo record.</summary>
    public const int LaneRowsLeast = 250;

    /// <summary>Batches that take one connection after several have failed, since that tends to repeat.</summary>
    public const int SerialBatches = 10;

    /// <summary>Repetitions of a batch after deadlocks. Then the subtask reports it, and backs off.</summary>
    public const int Retries = 5;

    /// <summary>Seconds that a statement waits for a lock before the wait is reported.</summary>
    public const int LockSeconds = 10;

    /// <summary>The same with several connections, whose waits for each other no server can detect.</summary>
    public const int LaneLockSeconds = 1;

    /// <summary>The same for a DDL, which may lose hours of work when it gives up.</summary>
    public const int DdlLockSeconds = 3_600;

    /// <summary>Seconds after which the server drops a silent session: a frozen worker then loses its locks, even if
    /// its successor may not end its sessions.</summary>
    public const int IdleSeconds = 60;

    /// <summary>Seconds for anything but a DDL. A server with a full disk may never answer.</summary>
    public const int AnswerSeconds = 300;

    /// <summary>Bytes of one row of a redo record; well below TiDB's limit for a row.</summary>
    public const int RedoPieceBytes = 1 << 20;

    /// <summary>DDLs that are kept for people to read; older ones are deleted.</summary>
    public const int DdlHistory = 10_000;

    /// <summary>DDLs between two searches for older ones, since each search reads the whole history.</summary>
    public const int DdlsPerPruning = 100;

    /// <summary>Kinds of changes that are remembered; beyond it all are worked out again.</summary>
    public const int Shapes = 10_000;

    /// <summary>Characters of a statement or a server's message that an error quotes.</summary>
    public const int QuotedCharacters = 400;

    /// <summary>How often triggers are looked for: a new one does not show in the definition of its table.</summary>
    public static readonly TimeSpan TriggerAge = TimeSpan.FromMinutes(1);

    /// <summary>For how long the marks of repairs are not read again: warnings are asked for after each DDL.</summary>
    public static readonly TimeSpan RepairMarksAge = TimeSpan.FromSeconds(10);
}
