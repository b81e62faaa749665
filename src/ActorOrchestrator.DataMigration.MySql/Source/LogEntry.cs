using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Finds the place to enter a server's log at, and makes sure that a position means the same there.</summary>
internal sealed class LogEntry(SourceScope scope, ServerFacts facts, MySqlConnection connection)
{
    /// <summary>Where an incremental task begins: at its meta, or else now.</summary>
    public async Task<LogPosition> FirstAsync(CancellationToken stop)
    {
        if (scope.Config.Settings.Meta is not { } meta || meta is { BinlogName: "", BinlogGtid: "" })
        {
            return ResumeNote.First(await facts.EndAsync(connection, stop).ConfigureAwait(false), facts.Id);
        }

        if (meta.BinlogGtid is not "" && (scope.Config.From.EnableGtid || meta.BinlogName is ""))
        {
            return GtidSet.TryParse(facts.Flavor, meta.BinlogGtid, out GtidSet? gtids)
                ? ResumeNote.First(new BinlogCheckpoint(null, gtids), facts.Id)
                : throw WrongMeta($"binlog-gtid \"{meta.BinlogGtid}\" is not a GTID set of {scope.Server.Address}");
        }

        // By GTID an offset within a transaction would skip its rest; by file the client refuses it.
        var offset = new BinlogPosition(meta.BinlogName, meta.BinlogPos);
        await scope.ScanAsync(new BinlogCheckpoint(offset, null), stop).AnyAsync(next => next is BeginEvent, stop)
            .ConfigureAwait(false);
        BinlogCheckpoint place = await facts.AtAsync(connection, offset, stop).ConfigureAwait(false);
        return place.Gtids is null && scope.Config.From.EnableGtid
            ? throw WrongMeta("binlog-gtid is missing, and the source says enable-gtid: true")
            : ResumeNote.First(place, facts.Id);
    }

    /// <summary>The start of the transaction that a position lies in.</summary>
    /// <exception cref="RunnerException">AO-SRC-4611: this server cannot continue there.</exception>
    public async Task<BinlogCheckpoint> FindAsync(LogPosition position, CancellationToken stop)
    {
        var note = ResumeNote.Of(position, scope);
        bool isSame = note.ServerId == facts.Id;
        BinlogPosition? offset = isSame && position.File is not "" ? new(position.File, position.Offset) : null;
        if (!note.ByGtid)
        {
            return isSame
                ? new BinlogCheckpoint(offset, null)
                : throw Diverged(scope, position, "it has another server_id, and the position has no GTIDs");
        }

        if (!GtidSet.TryParse(facts.Flavor, position.Gtid, out GtidSet? gtids))
        {
            throw Diverged(scope, position, "it is a different kind of server");
        }

        if (!isSame && (await facts.EndAsync(connection, stop).ConfigureAwait(false)).Gtids?.Contains(gtids) is false)
        {
            throw new RunnerException(
                "AO-SRC-4612",
                $"{scope.Server.Address} lacks transactions of {gtids} that the target has. Wait until it has caught "
                + $"up. If they were lost in a failover, {scope.StartOver}",
                isPassing: true);
        }

        var place = new BinlogCheckpoint(offset, gtids);
        await CheckMarksAsync(place, position, stop).ConfigureAwait(false);
        return place;
    }

    public static RunnerException Diverged(SourceScope scope, LogPosition position, string why) => new(
        "AO-SRC-4611",
        $"{scope.Server.Address} cannot continue at {position}: {why}. Point the source at the former server with "
        + $"ao source update <file>, or {scope.StartOver}");

    /// <summary>Tables that are ahead count transactions in the order of the server they were read from. In another
    /// order, going back would repeat or skip their rows.</summary>
    private async Task CheckMarksAsync(BinlogCheckpoint place, LogPosition position, CancellationToken stop)
    {
        var marks = new Queue<LogPosition>(scope.Tracker.Marks
            .Where(mark => mark > position && ResumeNote.Of(mark, scope).ServerId != facts.Id).Order());
        if (marks.Count is 0)
        {
            return;
        }

        long transaction = position.Transaction;
        await foreach (BinlogEvent next in scope.ScanAsync(place, stop).ConfigureAwait(false))
        {
            transaction += next is CommitEvent ? 1 : 0;
            while (marks.TryPeek(out LogPosition mark) && mark.Transaction == transaction && Matches(mark, next))
            {
                marks.Dequeue();
            }

            if (marks.Count is 0)
            {
                return;
            }
        }

        throw Diverged(scope, marks.Peek(), "it has other transactions before that position");
    }

    private bool Matches(LogPosition mark, BinlogEvent next) => next switch
    {
        CommitEvent commit =>
            mark.Step is 0 && mark.Gtid.Equals($"{commit.Checkpoint.Gtids}", StringComparison.Ordinal),
        BeginEvent begin => mark.Gtid.Equals($"{begin.Checkpoint.Gtids}", StringComparison.Ordinal)
            && ResumeNote.Of(mark, scope).Open.Equals(ResumeNote.Digest($"{begin.Gtid}"), StringComparison.Ordinal),
        _ => false,
    };

    private RunnerException WrongMeta(string problem) => new(
        "AO-SRC-4610",
        $"In meta of source {scope.Config.Source}, {problem}. Correct the task's file, type ao task stop "
        + $"{ShellWord.Of(scope.Config.Task)}, then ao task start <file>.");
}
