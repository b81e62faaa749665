using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>Writes the rows of a batch and its checkpoint, all or nothing (decision 0013).</summary>
/// <remarks>It tries the fastest way first. Whatever goes wrong there is rolled back and done again in a plainer way.
/// Only the plainest way reports a row.</remarks>
internal sealed class BatchWriter(ConnectorContext context, Lanes lanes, CheckpointStore store)
{
    private readonly RedoLog _redo = new(store, context.Config.Life);
    private readonly BatchPlanner _planner = new();
    private readonly TableCache _tables = new(context.Time);
    private bool _mayHaveRedo = true;
    private int _serialBatches;

    private enum Way
    {
        /// <summary>Many rows a statement, on several connections if there are enough rows.</summary>
        Split,

        /// <summary>Many rows a statement, on one connection.</summary>
        Merged,

        /// <summary>A statement for each row, in the order of the log.</summary>
        OneByOne,

        /// <summary>The same, waiting for each answer.</summary>
        Traced,
    }

    /// <summary>Changes that were committed although they found no row.</summary>
    public long UnmatchedRows { get; private set; }

    /// <summary>Completes the last batch, if its writer was lost between the commits of its lanes.</summary>
    public async Task RecoverAsync(CancellationToken stop)
    {
        _mayHaveRedo = true;
        foreach ((int lane, long number) in await _redo.OwedAsync(lanes[0], stop).ConfigureAwait(false))
        {
            (bool isSafe, ImmutableArray<RowChange> rows) =
                await _redo.ReadAsync(lanes[0], lane, stop).ConfigureAwait(false);
            var part = new DownstreamBatch(context.Task, context.Source, context.Epoch, number - 1)
            {
                Rows = rows,
                IsSafeMode = isSafe || context.Config.Settings.SafeMode,
            };
            Prepared prepared = await PrepareAsync(part, lane, [], Way.Merged, stop).ConfigureAwait(false);
            await lanes[0].ExecuteAsync("COMMIT", stop).ConfigureAwait(false);
            UnmatchedRows += prepared.Unmatched;
        }
    }

    /// <summary>Does all but commit.</summary>
    /// <param name="batch">Its DDLs are executed already.</param>
    /// <param name="others">More statements for the transaction of the checkpoint.</param>
    /// <param name="stop">Gives up.</param>
    public Task<Prepared> PrepareAsync(DownstreamBatch batch, IEnumerable<string> others, CancellationToken stop)
    {
        Way way = _serialBatches is 0 && LanesFor(batch) > 1 ? Way.Split : Way.Merged;
        _serialBatches = Math.Max(0, _serialBatches - 1);
        string[] clear = _mayHaveRedo ? [_redo.ClearSql] : [];
        return PrepareAsync(batch, 0, [.. clear, .. store.NoteStatements(batch), .. others], way, stop);
    }

    /// <summary>Lane 0 decides: the others commit only when its commit is confirmed.</summary>
    public async Task CommitAsync(Prepared prepared)
    {
        // A pause must not leave half a batch behind, so commits are not cancelled.
        await lanes[0].ExecuteAsync("COMMIT", CancellationToken.None).ConfigureAwait(false);
        await Task.WhenAll(Enumerable.Range(1, prepared.Lanes - 1)
            .Select(lane => lanes[lane].ExecuteAsync("COMMIT", CancellationToken.None))).ConfigureAwait(false);
        _mayHaveRedo = prepared.Lanes > 1;
        UnmatchedRows += prepared.Unmatched;
    }

    private int LanesFor(DownstreamBatch batch)
    {
        SubtaskSettings settings = context.Config.Settings;
        int wanted = (batch.IsLoad ? settings.LoadThreads : settings.SyncThreads) ?? TargetLimits.ConnectionsDefault;
        return Math.Clamp(
            Math.Min(wanted, batch.Rows.Length / TargetLimits.LaneRowsLeast), 1, TargetLimits.ConnectionsMost);
    }

    private async Task<Prepared> PrepareAsync(
        DownstreamBatch batch, int lane, string[] meta, Way way, CancellationToken stop)
    {
        for (int deadlocks = 0; ;)
        {
            int seconds = way is Way.Split ? TargetLimits.LaneLockSeconds : TargetLimits.LockSeconds;
            await store.BeginAsync(lanes[0], lane, batch.Follows, seconds, stop).ConfigureAwait(false);
            try
            {
                await lanes[0].ExecuteAsync(meta, stop).ConfigureAwait(false);
                return await WriteAsync(batch, way, stop).ConfigureAwait(false);
            }
            catch (Exception failure) when (lanes[0].IsOpen && Next(way, failure, deadlocks) is { } next)
            {
                if (way is Way.Split && !ServerErrors.IsLost(failure))
                {
                    _serialBatches = TargetLimits.SerialBatches;
                }

                (deadlocks, way) = (next == way ? deadlocks + 1 : deadlocks, next);
                await lanes.ShrinkAsync(1).ConfigureAwait(false);
                await lanes[0].ExecuteAsync("ROLLBACK", stop).ConfigureAwait(false);
            }
        }
    }

    /// <returns>Null if another attempt would not help.</returns>
    private static Way? Next(Way way, Exception failure, int deadlocks) => failure switch
    {
        MySqlException or RunnerException when way is Way.Split => Way.Merged,
        MySqlException error when ServerErrors.Classify(error) is Trouble.Deadlock =>
            deadlocks < TargetLimits.Retries ? way : null,
        MySqlException error when !ServerErrors.IsRefusal(error) => null,
        MySqlException or RunnerException when way is not Way.Traced => way + 1,
        _ => null,
    };

    private async Task<Prepared> WriteAsync(DownstreamBatch batch, Way way, CancellationToken stop)
    {
        IReadOnlyList<ShapedRow> rows =
            await _tables.ShapeAsync(lanes[0], batch.Rows, batch.IsSafeMode, stop).ConfigureAwait(false);
        if (way is Way.OneByOne or Way.Traced)
        {
            var sender = new RowSender(lanes[0], batch);
            Task<long> sent = way is Way.Traced
                ? sender.TraceAsync(rows, stop)
                : sender.SendAsync(BatchPlanner.OneByOne(rows), stop);
            return new Prepared(1, await sent.ConfigureAwait(false));
        }

        List<List<RowGroup>> plan = _planner.Plan(rows, way is Way.Split ? LanesFor(batch) : 1);
        await lanes.GrowAsync(plan.Count, stop).ConfigureAwait(false);
        long[] unmatched = await Task.WhenAll(
            Enumerable.Range(0, plan.Count).Reverse().Select(lane => WriteLaneAsync(batch, plan, lane, stop)))
            .ConfigureAwait(false);
        return new Prepared(plan.Count, unmatched.Sum());
    }

    private async Task<long> WriteLaneAsync(
        DownstreamBatch batch, List<List<RowGroup>> plan, int lane, CancellationToken stop)
    {
        if (lane > 0)
        {
            await store.BeginAsync(lanes[lane], lane, batch.Follows, TargetLimits.LaneLockSeconds, stop)
                .ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        }

        for (int other = 1; lane is 0 && other < plan.Count; other++)
        {
            ReadOnlyMemory<byte> changes = RedoCodec.Encode(plan[other], batch.Rows[^1].Position);
            await _redo.WriteAsync(lanes[0], other, batch.Follows + 1, changes, stop).ConfigureAwait(false);
        }

        return await new RowSender(lanes[lane], batch).SendAsync(plan[lane], stop).ConfigureAwait(false);
    }

    /// <summary>A batch that only has to be committed.</summary>
    /// <param name="Lanes">How many have an open transaction.</param>
    /// <param name="Unmatched">Changes that found no row.</param>
    internal readonly record struct Prepared(int Lanes, long Unmatched);
}
