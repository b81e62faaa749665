namespace ActorOrchestrator.MySql;

/// <summary>Bounds on what a server may claim. Beyond one, reading stops with an error.</summary>
internal static class Limits
{
    /// <summary>The servers' largest <c>max_allowed_packet</c>.</summary>
    public const int EventBytesMax = 1 << 30;

    /// <summary>The largest packet of a login is an RSA key.</summary>
    public const int LoginBytesMax = 1 << 16;

    /// <summary>A login with a switch of method and a key exchange takes four rounds.</summary>
    public const int LoginRoundsMax = 8;

    /// <summary>The largest answers are the list of collations and a GTID set.</summary>
    public const int AnswerBytesMax = 1 << 23;

    /// <summary>The servers' own limit for a table.</summary>
    public const int ColumnsMax = 4096;

    /// <summary>The servers' own limit for an ENUM.</summary>
    public const int ElementsMax = 65535;

    /// <summary>Table maps beyond this size are forgotten between statements; the server repeats them.</summary>
    public const int TableMapBytesKept = 1 << 19;

    /// <summary>The table maps of one statement, which joins at most 61 tables and their triggers.</summary>
    public const int TableMapBytesMax = 1 << 24;

    /// <summary>MySQL nests JSON 100 levels deep.</summary>
    public const int JsonDepthMax = 128;

    /// <summary>A byte of binary JSON prints as at most six characters; more means overlapping values.</summary>
    public const int JsonGrowthMax = 8;

    /// <summary>Sources, domains or gaps of a GTID set; far more than years of failovers leave.</summary>
    public const int GtidRangesMax = 100_000;

    /// <summary>An error's text is cut here, since it may quote the server.</summary>
    public const int MessageCharsMax = 2000;

    /// <summary>One late heartbeat is load; three are a lost connection.</summary>
    public const int SilentHeartbeatsMax = 3;

    /// <summary>Events kept while their outcome is open; beyond that they are read a second time.</summary>
    public const int HeldBytes = 8 * 1024 * 1024;

    /// <summary>Savepoints and rollbacks that are remembered at once.</summary>
    public const int SavepointsMax = 1_000_000;

    /// <summary>How long a new connection may be silent before its reader counts as caught up.</summary>
    public static readonly TimeSpan FirstWait = TimeSpan.FromSeconds(2);

    /// <summary>A server that is back is found within this time.</summary>
    public static readonly TimeSpan ReconnectDelayMax = TimeSpan.FromSeconds(10);
}
