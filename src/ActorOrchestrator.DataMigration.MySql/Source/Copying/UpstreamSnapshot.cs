using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>Connections that all see the moved tables as they were at one place of the log.</summary>
internal sealed class UpstreamSnapshot(SourceScope scope, ServerProfile facts) : IAsyncDisposable
{
    private const string Start = "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ; "
        + "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY; SAVEPOINT chunk";

    /// <summary>In a transaction each, with the savepoint <c>chunk</c>.</summary>
    public List<ReaderSession> Readers { get; } = [];

    /// <summary>Holds read locks on the tables without snapshots, if there are any. It has to read them itself:
    /// another connection would queue behind a waiting writer.</summary>
    public ReaderSession? Locker { get; private set; }

    /// <summary>Null if the task does not need the log, and cannot read it.</summary>
    public BinlogCheckpoint? Place { get; private set; }

    /// <summary>False if the readers may also see transactions from behind <see cref="Place"/>.</summary>
    public bool IsExact { get; private set; } = true;

    /// <inheritdoc cref="WriterLock.Obstacle"/>
    public string? Obstacle { get; private set; }

    /// <summary>Whether a table stays locked against DDLs after it was read.</summary>
    public bool BlocksDdls { get; private set; }

    /// <summary>Whether earlier rows were loaded, so that the log has to lead up to it.</summary>
    public bool IsLater { get; init; }

    /// <summary>Whether MySQL's writers are not stopped, even if they could be.</summary>
    public bool AvoidsLock { get; init; }

    private bool NeedsPlace => scope.FollowsLog || IsLater;

    private DumpConsistency Consistency => scope.Config.Settings.Consistency;

    public async Task TakeAsync(
        MySqlConnection control, ImmutableArray<UpstreamTable> tables, int maxReaders, CancellationToken stop)
    {
        long chunks = tables.Where(table => table.HasSnapshots).Sum(table => 1 + (table.Rows / SourceLimits.ChunkRows));
        long wanted = Math.Min(chunks, maxReaders);
        while (Readers.Count < Math.Clamp(wanted, 1, SourceLimits.CopyConnectionsMax))
        {
            Readers.Add(await ReaderSession.OpenAsync(scope, stop).ConfigureAwait(false));
        }

        UpstreamTable[] unsteady = [.. tables.Where(table => !table.HasSnapshots)];
        Locker = unsteady is [] ? null : await ReaderSession.OpenAsync(scope, stop).ConfigureAwait(false);
        bool hasPlace = NeedsPlace || (facts.HasLog && await MayReadLogAsync(control, stop).ConfigureAwait(false));
        bool isLocked =
            !facts.IsMariaDb && !AvoidsLock && await StopWritersAsync(control, tables, stop).ConfigureAwait(false);
        if (Locker is not null && !await TryLockAsync(Locker, unsteady, stop).ConfigureAwait(false))
        {
            hasPlace = !NeedsPlace && Consistency is DumpConsistency.None
                ? false
                : throw NeedsLock(scope, $"{unsteady[0].Name} is not an InnoDB table");
        }

        if (facts.IsMariaDb && facts.HasLog)
        {
            BinlogPosition shared = await StartAtOnePlaceAsync(stop).ConfigureAwait(false);
            Place = hasPlace ? new BinlogCheckpoint(shared, null) : null;
            return;
        }

        // MySQL counts a GTID as executed after its commit, so later snapshots have all that is before this place.
        Place = hasPlace ? await facts.EndAsync(control.RunAsync, stop).ConfigureAwait(false) : null;
        IsExact = isLocked;
        await KeepReadersAsync(at => isLocked || at is 0).ConfigureAwait(false);
        await Task.WhenAll(Readers.Select(reader => reader.RunAsync(Start, stop))).ConfigureAwait(false);
        await control.RunAsync("UNLOCK TABLES", stop).ConfigureAwait(false);
    }

    public static RunnerException NeedsLock(SourceScope scope, string why) => new(
        WriterLock.Code,
        $"The full copy needs a lock on {scope.Server.Address}, because {why}. "
        + (scope.Config.Settings.Consistency is DumpConsistency.None
            ? "Remove --consistency none from the task's file, and start the task again."
            : $"Run GRANT RELOAD, LOCK TABLES ON *.* TO {Queries.Literal(scope.Server.User)}@'<host>' there, and "
                + scope.Resume));

    public async ValueTask DisposeAsync()
    {
        foreach (ReaderSession session in Readers.Append(Locker).OfType<ReaderSession>())
        {
            await session.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>The server keeps these two values in memory that all sessions share, so one reading can show the
    /// position of another session that asks for its status at that moment.</summary>
    private static async Task<BinlogPosition> PlaceOfAsync(ReaderSession reader, CancellationToken stop)
    {
        List<BinlogPosition> seen = [];
        while (seen.Count < SourceLimits.StatusReadingsMax)
        {
            List<string[]> status = await reader.RunAsync("SHOW STATUS LIKE 'binlog_snapshot_%'", stop)
                .ConfigureAwait(false);
            seen.Add(new BinlogPosition(status[0][1], Queries.Number(status[1][1])));
            if (seen is [.., var first, var second, var third] && first == second && second == third)
            {
                return third;
            }
        }

        throw CopyJob.Restart("the server reported changing positions for one snapshot");
    }

    /// <summary>MariaDB tells each snapshot its place. Those that a commit has come between are given up.</summary>
    private async Task<BinlogPosition> StartAtOnePlaceAsync(CancellationToken stop)
    {
        foreach (ReaderSession reader in Readers)
        {
            // In a session that may write to the binlog, rolling back to a savepoint keeps the locks on definitions.
            BlocksDdls |= !await reader.TryRunAsync("SET sql_log_bin = 0", stop).ConfigureAwait(false);
        }

        await Task.WhenAll(Readers.Select(reader => reader.RunAsync(Start, stop))).ConfigureAwait(false);
        List<BinlogPosition> places = [];
        foreach (ReaderSession reader in Readers)
        {
            places.Add(await PlaceOfAsync(reader, stop).ConfigureAwait(false));
        }

        BinlogPosition shared = places.CountBy(place => place).MaxBy(count => count.Value).Key;
        await KeepReadersAsync(at => places[at] == shared).ConfigureAwait(false);
        return shared;
    }

    private async Task<bool> MayReadLogAsync(MySqlConnection control, CancellationToken stop)
    {
        try
        {
            BinlogCheckpoint end = await facts.EndAsync(control.RunAsync, stop).ConfigureAwait(false);
            await scope.ScanAsync(end, stop).AnyAsync(stop).ConfigureAwait(false);
            return facts.LogsRows;
        }
        catch (Exception refusal) when ((refusal is MySqlException sql && SourceFailures.IsDenied(sql))
            || refusal is BinlogException { IsTransient: false })
        {
            return false;
        }
    }

    private async Task<bool> StopWritersAsync(
        MySqlConnection control, ImmutableArray<UpstreamTable> tables, CancellationToken stop)
    {
        var writers = new WriterLock(scope, control);
        if (await writers.TakeAsync(tables, stop).ConfigureAwait(false))
        {
            return true;
        }

        Obstacle = writers.Obstacle;
        if (Consistency is DumpConsistency.Flush)
        {
            throw Obstacle is null
                ? NeedsLock(scope, "the task sets --consistency flush")
                : WriterLock.Blocked(scope, Obstacle);
        }

        return false;
    }

    private async Task<bool> TryLockAsync(ReaderSession connection, UpstreamTable[] tables, CancellationToken stop)
    {
        try
        {
            return Consistency is not DumpConsistency.None && await connection
                .TryRunAsync(WriterLock.Limited(WriterLock.LockSql(tables), SourceLimits.LockWaitSeconds), stop)
                .ConfigureAwait(false);
        }
        catch (RunnerException late) when (ReaderSession.ErrorOf(late) is MySqlErrorCode.LockWaitTimeout)
        {
            // Each attempt stalls the writers of these tables, so a person decides on the next one.
            throw WriterLock.Blocked(scope, "the tables that are not InnoDB are in use", late);
        }
    }

    private async Task KeepReadersAsync(Func<int, bool> keeps)
    {
        foreach (int at in Enumerable.Range(0, Readers.Count).Reverse().Where(at => !keeps(at)))
        {
            await Readers[at].DisposeAsync().ConfigureAwait(false);
            Readers.RemoveAt(at);
        }
    }
}
