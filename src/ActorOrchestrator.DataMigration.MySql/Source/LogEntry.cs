using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Finds the place to enter a server's log at, and makes sure that a position means the same there.</summary>
internal sealed class LogEntry(SourceScope scope, SourceMonitor source)
{
    private ServerProfile Server => source.Server;

    private SqlQuery Query => source.Session.TextsAsync;

    /// <summary>Where the log of a task begins whose full copy was taken at a place of a server.</summary>
    public static async Task<LogPosition> FirstAtAsync(
        SourceScope scope, BinlogCheckpoint place, long serverId, CancellationToken stop)
    {
        using SqlSession session =
            await SqlSession.OpenAsync(scope.LogOptions(isScan: true), stop).ConfigureAwait(false);
        if (session.Server.Id != serverId)
        {
            throw AnotherServer(scope);
        }

        if (place is { Gtids: null, Position: { } position })
        {
            place = await LogHistory.PlaceAsync(session, position, stop).ConfigureAwait(false);
        }

        return await FirstAtAsync(session, place, stop).ConfigureAwait(false);
    }

    public static RunnerException AnotherServer(SourceScope scope) =>
        new("AO-SRC-4600", $"Another server now answers at {scope.Server.Address}.", isPassing: true);

    /// <summary>Where an incremental task begins: at its meta, or else now.</summary>
    public async Task<LogPosition> FirstAsync(CancellationToken stop)
    {
        if (scope.Config.Settings.Meta is not { } meta || meta is { BinlogName: "", BinlogGtid: "" })
        {
            BinlogCheckpoint end = await Server.EndAsync(Query, stop).ConfigureAwait(false);
            return await FirstAtAsync(source.Session, end, stop).ConfigureAwait(false);
        }

        if (meta.BinlogGtid is not "" && (scope.Config.From.EnableGtid || meta.BinlogName is ""))
        {
            return GtidSet.TryParse(Server.Flavor, meta.BinlogGtid, out GtidSet? gtids)
                ? await FirstAtAsync(source.Session, new BinlogCheckpoint(null, gtids), stop).ConfigureAwait(false)
                : throw WrongMeta($"binlog-gtid \"{meta.BinlogGtid}\" is not a GTID set of {scope.Server.Address}");
        }

        // By GTID an offset within a transaction would skip its rest; by file the client refuses it.
        var offset = new BinlogPosition(meta.BinlogName, meta.BinlogPos);
        await scope.ScanAsync(new BinlogCheckpoint(offset, null), stop).AnyAsync(next => next is BeginEvent, stop)
            .ConfigureAwait(false);
        BinlogCheckpoint place = await LogHistory.PlaceAsync(source.Session, offset, stop).ConfigureAwait(false);
        return place.Gtids is null && scope.Config.From.EnableGtid
            ? throw WrongMeta("binlog-gtid is missing, and the source has enable-gtid: true")
            : await FirstAtAsync(source.Session, place, stop).ConfigureAwait(false);
    }

    /// <summary>The start of the transaction that a position lies in.</summary>
    /// <exception cref="RunnerException">AO-SRC-4611: this server cannot continue there.</exception>
    public async Task<Resumption.Continues> FindAsync(LogPosition position, CancellationToken stop)
    {
        var note = ResumeNote.Of(position, scope);
        GtidSet? gtids = null;
        if (note.ByGtid && !GtidSet.TryParse(Server.Flavor, position.Gtid, out gtids))
        {
            throw Diverged(scope, position, "it is a different kind of server");
        }

        var stored = new BinlogCheckpoint(position.File is "" ? null : new(position.File, position.Offset), gtids);
        Resumption.Continues from = await new LogHistory(source).ResumeAsync(stored, note.ServerId, note.Proof, stop)
            .ConfigureAwait(false) switch
        {
            Resumption.Behind behind => throw new RunnerException(
                "AO-SRC-4612",
                $"{scope.Server.Address} lacks transactions of {behind.Lacking} that the target has. Wait until it has "
                + $"caught up. If they were lost in a failover, {scope.StartOver}",
                isPassing: true),
            Resumption.Lost lost => throw Diverged(scope, position, lost.Why),
            var continues => (Resumption.Continues)continues,
        };
        if (await new ErrantSearch(source.Session).WarningAsync(from, note.ServerId, stop).ConfigureAwait(false)
            is { } errant)
        {
            scope.Errant = $"{scope.Server.Address}: {errant}";
            scope.Gaps |= LogGaps.Errant;
        }

        await CheckMarksAsync(from.Start, position, stop).ConfigureAwait(false);
        return from;
    }

    public static RunnerException Diverged(SourceScope scope, LogPosition position, string why) => new(
        "AO-SRC-4611",
        $"{scope.Server.Address} cannot continue at {position with { Note = "" }}: {why}. Point the source at a server "
        + $"that has the original binlog with ao source update FILE, or {scope.StartOver}");

    private static async Task<LogPosition> FirstAtAsync(
        SqlSession session, BinlogCheckpoint place, CancellationToken stop) =>
        ResumeNote.First(place, await LogHistory.ProveAsync(session, place.Position, stop).ConfigureAwait(false));

    /// <summary>Tables that are ahead count transactions in the order of the server they were read from. In another
    /// order, going back would repeat or skip their rows.</summary>
    private async Task CheckMarksAsync(BinlogCheckpoint place, LogPosition position, CancellationToken stop)
    {
        var marks = new Queue<LogPosition>(scope.Tracker.Marks
            .Where(mark => mark > position && ResumeNote.Of(mark, scope).ServerId != Server.Id).Order());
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
        $"In meta of source {scope.Config.Source}, {problem}. Correct the task's file, run ao task stop "
        + $"{ShellWord.Of(scope.Config.Task)}, then ao task start FILE.");
}
