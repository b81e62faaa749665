using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.MySql.Target.Meta;

/// <summary>The connections of a subtask.</summary>
/// <remarks>Each holds a named lock while it lives. By these names a successor finds exactly the sessions of the
/// subtask's former worker and ends them, so that their transactions do not hold it up.</remarks>
internal sealed class Lanes(ConnectorContext context, DatabaseServer server, CheckpointStore store) : IAsyncDisposable
{
    private const int NoSuchThread = 1094;
    private const int KillDenied = 1095;

    private readonly List<TargetSession> _sessions = [];

    public int Count => _sessions.Count;

    public TargetSession this[int lane] => _sessions[lane];

    /// <summary>Opens lane 0. Afterwards no earlier worker can write, and none of its DDLs is running.</summary>
    public async Task TakeOverAsync(CancellationToken stop)
    {
        await ShrinkAsync(0).ConfigureAwait(false);
        TargetSession main = await TargetSession.OpenAsync(server, stop).ConfigureAwait(false);
        _sessions.Add(main);
        await OwnWrites.CheckTargetAsync(context.Config, main, stop).ConfigureAwait(false);
        if (!await store.Tables.ExistAsync(main, stop).ConfigureAwait(false))
        {
            await store.Tables.CreateAsync(main, stop).ConfigureAwait(false);
        }

        await store.ClaimAsync(main, stop).ConfigureAwait(false);
        await EvictAsync(Enumerable.Range(1, TargetLimits.ConnectionsMost - 1), stop).ConfigureAwait(false);
        await SeizeAsync(main, 0, stop).ConfigureAwait(false);
        await store.FenceAsync(main, stop).ConfigureAwait(false);
    }

    /// <summary>Opens lanes until there are so many. After a failure all but lane 0 have to be closed.</summary>
    public async Task GrowAsync(int count, CancellationToken stop)
    {
        int first = Count;
        await Task.WhenAll(Enumerable.Range(first, Math.Max(0, count - first)).Select(async _ =>
        {
            TargetSession session = await TargetSession.OpenAsync(server, stop).ConfigureAwait(false);
            lock (_sessions)
            {
                _sessions.Add(session);
            }

            // A lane that sees the lock of lane 0 leads to the server that has been checked.
            if (OwnWrites.CanLoop(context.Config) && !session.Server.IsTiDb
                && await session.NumberAsync($"SELECT IS_USED_LOCK({LockOf(0)})", stop).ConfigureAwait(false) is 0)
            {
                await OwnWrites.CheckTargetAsync(context.Config, session, stop).ConfigureAwait(false);
            }
        })).ConfigureAwait(false);
        for (int lane = first; lane < count; lane++)
        {
            if (await this[lane].NumberAsync($"SELECT GET_LOCK({LockOf(lane)},0)", stop).ConfigureAwait(false) is not 1)
            {
                await SeizeAsync(this[lane], lane, stop).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Closes lanes until so many are left, which rolls their transactions back.</summary>
    public async ValueTask ShrinkAsync(int count)
    {
        while (Count > count)
        {
            TargetSession last = _sessions[^1];
            _sessions.RemoveAt(Count - 1);
            await last.DisposeAsync().ConfigureAwait(false);
        }
    }

    public ValueTask DisposeAsync() => ShrinkAsync(0);

    /// <summary>The name of the lock that a connection holds, as an SQL literal.</summary>
    public static string LockOf(SubtaskConfig config, int lane) =>
        $"'ao:{SqlText.Digest(config.MetaSchema, config.Task, config.Source)}:{lane}'";

    private string LockOf(int lane) => LockOf(context.Config, lane);

    private async Task SeizeAsync(TargetSession session, int lane, CancellationToken stop)
    {
        for (int second = 0; second < TargetLimits.LockSeconds; second++)
        {
            await EvictAsync([lane], stop).ConfigureAwait(false);
            if (await session.NumberAsync($"SELECT GET_LOCK({LockOf(lane)},1)", stop).ConfigureAwait(false) is 1)
            {
                return;
            }
        }

        // TiDB got IS_USED_LOCK later than GET_LOCK, and its connection ids need not be unique.
        string holder = "a connection";
        if (!session.Server.IsTiDb)
        {
            long id = await session.NumberAsync($"SELECT IS_USED_LOCK({LockOf(lane)})", stop).ConfigureAwait(false);
            holder = $"connection {id}";
        }

        throw new RunnerException(
            "AO-TGT-4706",
            $"Waiting for {holder} of the previous worker on {server.Address}, which is still executing a "
            + "DDL or rolling back. SHOW PROCESSLIST there shows its progress; the task then continues by itself.",
            isPassing: true);
    }

    private async Task EvictAsync(IEnumerable<int> lanes, CancellationToken stop)
    {
        TargetSession main = this[0];

        // Connection ids of TiDB need not be unique in its cluster: there the idle time-out ends old sessions.
        string query = $"SELECT {string.Join(',', lanes.Select(lane => $"IS_USED_LOCK({LockOf(lane)})"))}";
        string[] holders = main.Server.IsTiDb ? [] : (await main.QueryAsync(query, stop).ConfigureAwait(false))[0];

        // A successor claims before it takes a lock. So if the claim is still ours, no holder above is a successor.
        await store.CheckClaimAsync(main, stop).ConfigureAwait(false);
        foreach (long holder in holders.Select(TargetSession.Number).Where(id => id > 0))
        {
            // Ending a DDL would be safe, but could throw away hours of work.
            long ddls = await main.NumberAsync(
                $"SELECT COUNT(*) FROM information_schema.PROCESSLIST p, {store.Tables.Ddl} d WHERE p.ID={holder} "
                + $"AND p.COMMAND='Query' AND d.state='intended' AND d.subtask={store.Id}",
                stop).ConfigureAwait(false);
            try
            {
                if (ddls is 0)
                {
                    await main.ExecuteAsync($"KILL {holder}", stop).ConfigureAwait(false);
                }
            }
            catch (BinlogException failure) when (failure.ServerError is NoSuchThread or KillDenied)
            {
                // It has ended, or belongs to another account and will time out. The caller waits for its locks.
            }
        }
    }
}
