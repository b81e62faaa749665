using System.Globalization;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Connecting;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>Stops the writers of the moved tables on MySQL while a copy starts its snapshots.</summary>
/// <remarks>
/// <para>It locks only these tables if it can: no reader and no other table waits for that.</para>
/// <para>FLUSH TABLES WITH READ LOCK is the second choice. It closes every table of the server, so it waits for every
/// running statement, and all writers wait behind it. Worse, a table that a long statement uses stays closed to new
/// readers until that statement ends, even after the FLUSH has timed out or was killed. So it is not tried while there
/// is such a statement.</para>
/// </remarks>
internal sealed class WriterLock(SourceScope scope, MySqlConnection control)
{
    public const string Code = "AO-SRC-4630";

    /// <summary>Writers queue behind a lock that is being waited for, so the copy gives up soon.</summary>
    private const int WaitSeconds = 3;

    /// <summary>LOCK TABLES waits for each table anew, and holds those that it has.</summary>
    private static readonly TimeSpan AllTablesTime = TimeSpan.FromSeconds(10);

    /// <summary>What is running at each of these samples counts as long.</summary>
    private const int Samples = 40;
    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>What has kept it from a lock that the account may take; null for nothing.</summary>
    public string? Obstacle { get; private set; }

    public static string LockSql(IEnumerable<UpstreamTable> tables) =>
        $"LOCK TABLES {string.Join(", ", tables.Select(table => $"{table.Name} READ"))}";

    /// <summary>A statement that waits for its lock for so long at most.</summary>
    public static string Limited(string sql, int seconds) => string.Create(
        CultureInfo.InvariantCulture,
        $"SET lock_wait_timeout = CAST(LEAST(@@lock_wait_timeout, {seconds}) AS SIGNED); {sql}");

    /// <summary>The error of a copy that cannot do without the lock.</summary>
    public static RunnerException Blocked(SourceScope scope, string obstacle, Exception? cause = null) => new(
        Code,
        $"The full copy needs a lock on {scope.Server.Address}, but {obstacle}. Find the long statement or "
        + $"transaction with SHOW PROCESSLIST, let it end, and {scope.Resume}",
        cause: cause);

    /// <returns>Whether the connection holds a lock, until UNLOCK TABLES.</returns>
    public async Task<bool> TakeAsync(ImmutableArray<UpstreamTable> tables, CancellationToken stop) =>
        scope.Config.Settings.Consistency switch
        {
            DumpConsistency.None => false,
            DumpConsistency.Flush => await LockServerAsync(stop).ConfigureAwait(false),
            _ => await LockTablesAsync(tables, stop).ConfigureAwait(false)
                || await LockServerAsync(stop).ConfigureAwait(false),
        };

    private async Task<bool> LockTablesAsync(ImmutableArray<UpstreamTable> tables, CancellationToken stop)
    {
        if (tables.IsEmpty)
        {
            return true;
        }

        using var late = new CancellationTokenSource(AllTablesTime, scope.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, stop);
        try
        {
            // The other tables are locked by the connection that reads them.
            string sql = LockSql(tables.Where(table => table.HasSnapshots).DefaultIfEmpty(tables[0]));
            return await TryLockAsync(sql, either.Token).ConfigureAwait(false);
        }
        catch (MySqlException refusal) when (refusal.ErrorCode is MySqlErrorCode.UnknownError
            && refusal.Message.Contains("pxc_strict_mode", StringComparison.Ordinal))
        {
            // Percona XtraDB Cluster has no error number for this. It still allows the global lock.
            return false;
        }
        catch (Exception failure) when (IsLate(failure)
            || (failure is OperationCanceledException && !stop.IsCancellationRequested))
        {
            // New writers pass a waiting LOCK TABLES, so on busy tables only the global lock gets through.
            Obstacle = "transactions kept the migrated tables open";
            await control.RunAsync("UNLOCK TABLES", stop).ConfigureAwait(false);
            return false;
        }
    }

    private async Task<bool> LockServerAsync(CancellationToken stop)
    {
        List<string[]> lines = await control.RunAsync("SHOW GRANTS", stop).ConfigureAwait(false);
        var grants = new Grants(lines.Select(row => row[0]));
        if (!grants.Has("RELOAD") && !grants.Has("FLUSH_TABLES"))
        {
            return false;
        }

        if (await FindLongStatementAsync(grants.Has("PROCESS"), stop).ConfigureAwait(false) is { } found)
        {
            Obstacle = $"{found}, and a global lock would make the server's other users wait for it";
            return false;
        }

        try
        {
            return await TryLockAsync("FLUSH TABLES WITH READ LOCK", stop).ConfigureAwait(false);
        }
        catch (MySqlException failure) when (IsLate(failure))
        {
            Obstacle = $"the global lock was not granted within {WaitSeconds} seconds";
            return false;
        }
    }

    /// <returns>False if the account may not.</returns>
    private async Task<bool> TryLockAsync(string sql, CancellationToken stop) =>
        await control.RunIfAllowedAsync(Limited(sql, WaitSeconds), stop).ConfigureAwait(false) is not null;

    private static bool IsLate(Exception failure) =>
        failure is MySqlException { ErrorCode: MySqlErrorCode.LockWaitTimeout or MySqlErrorCode.LockDeadlock };

    /// <summary>Without PROCESS the statements of others are hidden, but the tables that they use are not. A table that
    /// is never idle then looks like one with a long statement.</summary>
    private async Task<string?> FindLongStatementAsync(bool seesSessions, CancellationToken stop)
    {
        string sql = seesSessions
            ? "SELECT ID, TIME FROM information_schema.PROCESSLIST WHERE COMMAND IN ('Query', 'Execute') "
                + "AND USER <> 'system user' AND ID <> CONNECTION_ID()"
            : "SHOW OPEN TABLES WHERE In_use > 0";
        List<string[]> busy = await control.RunAsync(sql, stop).ConfigureAwait(false);
        for (int sample = 1; sample < Samples && busy.Count > 0; sample++)
        {
            await Task.Delay(SampleInterval, scope.Time, stop).ConfigureAwait(false);
            HashSet<string> before = new(busy.Select(NameOf), StringComparer.Ordinal);
            busy = await control.RunAsync(sql, stop).ConfigureAwait(false);
            busy.RemoveAll(row => !before.Contains(NameOf(row)));
        }

        // A session that is never idle may be running one short statement after the other.
        return busy.Where(row => !seesSessions || Queries.Number(row[1]) > 1)
            .Select(row => $"a long statement is running {NameOf(row)}").FirstOrDefault();

        string NameOf(string[] row) => seesSessions ? $"in connection {row[0]}" : $"on {new TableName(row[0], row[1])}";
    }
}
