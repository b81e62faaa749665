namespace ActorOrchestrator.MySql.Positions;

/// <summary>A position between two transactions, where reading can start. Store its text to resume later.</summary>
/// <param name="Position">File and offset. Always set in events; only informative where there are GTIDs.</param>
/// <param name="Gtids">The transactions before it. If set, the client starts and resumes by GTID, also on another
/// server. If null, it uses the position, and later checkpoints have no GTIDs either.</param>
public sealed record BinlogCheckpoint(BinlogPosition? Position, GtidSet? Gtids)
{
    /// <summary>Reads what <see cref="ToString"/> wrote.</summary>
    /// <exception cref="FormatException">The text has another form.</exception>
    public static BinlogCheckpoint Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        int cut = text.LastIndexOf(';');
        GtidSet? gtids = text[(cut + 1)..].Split('=') switch
        {
            ["mysql", string set] => GtidSet.Parse(ServerFlavor.MySql, set),
            ["mariadb", string set] => GtidSet.Parse(ServerFlavor.MariaDb, set),
            _ => null,
        };
        return gtids is null
            ? new(BinlogPosition.Parse(text), null)
            : new(cut < 0 ? null : BinlogPosition.Parse(text[..cut]), gtids);
    }

    /// <summary>Returns a text such as <c>binlog.000001:4;mariadb=0-1-5</c>; either part may be missing.</summary>
    public override string ToString() => Gtids is null
        ? $"{Position}"
        : $"{Position}{(Position is null ? "" : ";")}{Gtids.Flavor.ToString().ToLowerInvariant()}={Gtids}";
}
