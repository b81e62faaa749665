using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Accounts for the rows of the feed's tables that are not sent: those from before a table joined the feed,
/// and those that cannot be decoded. Pure.</summary>
/// <param name="spec">The feed.</param>
/// <param name="start">Where the reader starts.</param>
/// <param name="server">The id of the server that it reads.</param>
internal sealed class SkippedRows(FeedSpec spec, Cursor start, long server)
{
    // Only the server on which the position was taken is known to show a snapshot all earlier changes.
    private readonly (BinlogPosition At, TableCache<QualifiedName, bool> Has)[] _joins =
    [
        .. from job in start.Snapshots
           where job.JoinedAt is not null && job.JoinedOn == server
           select (BinlogPosition.Parse(job.JoinedAt!), new TableCache<QualifiedName, bool>(SnapshotPlan.Takes(job))),
    ];

    public static string Undecodable(string tables) =>
        $"Changes of {tables} cannot be decoded: the binlog has no column names, and the table's definition at that "
        + "position is unknown.";

    public bool IsBeforeJoin(RowsEvent rows)
    {
        foreach ((BinlogPosition at, TableCache<QualifiedName, bool> has) in _joins)
        {
            if (rows.Position <= at && has[LogTables.NameOf(rows.Table)])
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>For rows that cannot be decoded.</summary>
    /// <param name="cursor">Before their transaction.</param>
    /// <param name="rows">Of a table of the feed.</param>
    /// <param name="isChangedLater">Whether a later DDL on the table is already executed. All rows that a snapshot
    /// reads from now on are then newer than these.</param>
    /// <param name="origin">Their transaction.</param>
    /// <exception cref="FeedException">AO-CAP-8119: no snapshot replaces them, and the file does not accept that.
    /// </exception>
    public void RequireDispensable(Cursor cursor, RowsEvent rows, bool isChangedLater, ChangeOrigin origin)
    {
        QualifiedName table = LogTables.NameOf(rows.Table);

        // A snapshot has neither deletes, nor the former keys of updates, nor the events that an outbox has deleted.
        bool isReplaced = rows.Change is RowsKind.Insert && isChangedLater && SnapshotPlan.Awaits(cursor, table)
            && !spec.IsOutboxTable(table);
        if (!isReplaced && Gap.In(spec, [table], GapKinds.UnloggedChanges) is [_, ..] gaps)
        {
            throw Gap.Stop(
                spec, gaps,
                $"{Undecodable(Gap.Names(gaps))} If the account lacks SELECT on the table, grant it and resume the "
                + $"feed. Otherwise: {SourceAdvice.StartOver}{SourceAdvice.Skip(spec.Name, origin)}");
        }
    }
}
