using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>Ends a dump whose log has changed under it, which servers often do not. It only raises the doubt:
/// <see cref="LogHistory"/> decides at the next connect.</summary>
internal sealed class DumpWatch(SourceMonitor source)
{
    private readonly long _firstLiveFile = source.State.Log?.End.FileNumber ?? long.MaxValue;
    private bool _hasFlowed;
    private bool _hadHeartbeat;

    public static BinlogException Reconnect(string why, Exception? cause = null) =>
        new(BinlogErrorKind.ConnectionLost, why, cause);

    /// <param name="next">What the server has sent; null for silence.</param>
    /// <param name="received">The end of the last transaction before it.</param>
    public void See(BinlogEvent? next, BinlogCheckpoint received)
    {
        // A restart would have ended this connection, so it is a reset that has cut the file off.
        if (next is RotateEvent { BrokenOffAt: { } left } rotate && left.FileNumber >= _firstLiveFile)
        {
            throw rotate.Checkpoint is { Gtids: null, Position: { } first } && !HaveSameBaseName(left, first)
                ? Renamed(left, first)
                : Reconnect("Its log was reset.");
        }

        if (next is not null)
        {
            _hadHeartbeat = next is HeartbeatEvent;
            _hasFlowed |= next is HeartbeatEvent or CommitEvent;
        }
        else if (_hadHeartbeat && source.State.Purged is { } purged && received.Gtids?.Contains(purged) is false)
        {
            // Such as those of a dump that was loaded with gtid_purged.
            throw Reconnect("It has transactions that are not in its binlog.");
        }
    }

    /// <summary>Servers say "purged" after a reset too. At the start of a dump, that has been ruled out.</summary>
    public bool Doubts(BinlogException failure) => _hasFlowed && failure.Kind is BinlogErrorKind.LogPurged;

    private static bool HaveSameBaseName(BinlogPosition one, BinlogPosition other) =>
        Path.GetFileNameWithoutExtension(one.File)
            .Equals(Path.GetFileNameWithoutExtension(other.File), StringComparison.Ordinal);

    /// <summary>Readers order positions by the numbers of their files, so they cannot cross this by themselves.
    /// </summary>
    private static BinlogException Renamed(BinlogPosition left, BinlogPosition first) =>
        new(
            BinlogErrorKind.ConnectionLost,
            $"Its binlog has a new base name, and the numbers start again: {first.File} follows {left.File}.")
        {
            ContinuesAt = first,
        };
}
