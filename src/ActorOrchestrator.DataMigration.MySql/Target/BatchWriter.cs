using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>Writes the rows of a batch and its checkpoint, all or nothing (decisions 0013 and 0033).</summary>
/// <remarks>It tries the fastest way first. Whatever goes wrong there is rolled back and done again in a plainer way.
/// Only the plainest way reports a row.</remarks>
internal sealed class BatchWriter(ConnectorContext context, Lanes lanes, CheckpointStore store)
{
    public const string Commit = "COMMIT;SET autocommit=1";

    /// <summary>A batch with a larger row takes one connection: the redo record would copy it several times.</summary>
    private const int MaxRedoRowBytes = 1 << 20;

    private readonly RedoLog _redo = new(store, context.Config.Life);
    private readonly BatchPlanner _planner = new();
    private readonly TableCache _tables = new(context.Time);

    private readonly LaneWriter[] _writers =
        [.. Enumerable.Range(0, TargetLimits.ConnectionsMost).Select(_ => new LaneWriter(store))];

    private bool _mayHaveRedo = true;
    private bool _takesOnlyText;
    private volatile int _serialBatches;

    private enum Way
    {
        /// <summary>In the server's own form for many rows, on several connections if there are enough rows.</summary>
        Fast,

        /// <summary>Many rows a statement, as text, on one connection.</summary>
        Merged,

        /// <summary>A statement for each row, in the order of the log.</summary>
        OneByOne,

        /// <summary>The same, with the warnings of each.</summary>
        Traced,
    }

    /// <summary>Changes that were committed although they found no row.</summary>
    public long UnmatchedRows { get; private set; }

    /// <summary>Takes over, and completes the last batch if it was lost between the commits of its lanes.</summary>
    public async Task ConnectAsync(CancellationToken stop)
    {
        await lanes.TakeOverAsync(stop).ConfigureAwait(false);
        _mayHaveRedo = true;
        while (await _redo.OwedAsync(lanes[0], stop).ConfigureAwait(false) is [var (lane, number), ..])
        {
            (bool isSafe, ImmutableArray<RowChange> rows) =
                await _redo.ReadAsync(lanes[0], lane, stop).ConfigureAwait(false);
            var part = new DownstreamBatch(context.Task, context.Source, context.Epoch, number - 1)
            {
                Rows = rows,
                IsSafeMode = isSafe || context.Config.Settings.SafeMode,
            };
            Prepared prepared = await PrepareAsync(part, lane, [], Way.Merged, stop).ConfigureAwait(false);
            await lanes[0].ExecuteAsync(Commit, stop).ConfigureAwait(false);
            UnmatchedRows += prepared.Unmatched;
        }
    }

    /// <summary>May be called while another batch is written.</summary>
    /// <returns>Null if the server has to be asked first.</returns>
    public BatchPlan? PlanAhead(DownstreamBatch batch) =>
        _serialBatches is 0 && _tables.TryShape(batch) is { } rows ? _planner.Plan(rows, LanesFor(batch)) : null;

    /// <summary>Does all but commit.</summary>
    /// <param name="batch">Its DDLs are executed already.</param>
    /// <param name="others">More statements for the transaction of the checkpoint.</param>
    /// <param name="stop">Gives up.</param>
    public Task<Prepared> PrepareAsync(DownstreamBatch batch, IEnumerable<string> others, CancellationToken stop)
    {
        Way way = _serialBatches is 0 ? Way.Fast : Way.Merged;
        _serialBatches = Math.Max(0, _serialBatches - 1);
        _tables.Forget(batch.Ddls.Select(ddl => ddl.Target));
        string[] clear = _mayHaveRedo ? [_redo.ClearSql] : [];
        return PrepareAsync(batch, 0, [.. clear, .. store.NoteStatements(batch), .. others], way, stop);
    }

    /// <summary>Lane 0 decides: the others commit only when its commit is confirmed.</summary>
    public async Task CommitAsync(Prepared prepared)
    {
        // A pause must not leave half a batch behind, so commits are not cancelled.
        await lanes[0].ExecuteAsync(Commit, CancellationToken.None).ConfigureAwait(false);
        await Task.WhenAll(Enumerable.Range(1, prepared.Lanes - 1)
            .Select(lane => lanes[lane].ExecuteAsync(Commit, CancellationToken.None))).ConfigureAwait(false);
        _mayHaveRedo = prepared.Lanes > 1;
        UnmatchedRows += prepared.Unmatched;
    }

    private int LanesFor(DownstreamBatch batch)
    {
        SubtaskSettings settings = context.Config.Settings;
        int wanted = (batch.IsLoad ? settings.LoadThreads : settings.SyncThreads) ?? TargetLimits.ConnectionsDefault;
        int count = Math.Clamp(
            Math.Min(wanted, batch.RowCount / TargetLimits.LaneRowsLeast), 1, TargetLimits.ConnectionsMost);
        return count > 1 && batch.Rows.Any(row => row.Bytes > MaxRedoRowBytes) ? 1 : count;
    }

    private async Task<Prepared> PrepareAsync(
        DownstreamBatch batch, int lane, string[] meta, Way way, CancellationToken stop)
    {
        for (int repeats = 0; ;)
        {
            try
            {
                return await WriteAsync(batch, lane, meta, way, stop).ConfigureAwait(false);
            }
            catch (Exception failure) when (Next(way, failure, repeats, LanesFor(batch)) is { } next)
            {
                Learn(batch, way, failure);
                (repeats, way) = (next == way ? repeats + 1 : repeats, next);
                await lanes.ShrinkAsync(1).ConfigureAwait(false);
                if (lanes[0].IsOpen)
                {
                    await lanes[0].ExecuteAsync("ROLLBACK;SET autocommit=1", stop).ConfigureAwait(false);
                }
                else
                {
                    await (lane is 0 ? ConnectAsync(stop) : lanes.TakeOverAsync(stop)).ConfigureAwait(false);
                }
            }
        }
    }

    /// <returns>Null if another attempt would not help.</returns>
    private static Way? Next(Way way, Exception failure, int repeats, int laneCount) => failure switch
    {
        BinlogException { InnerException: OperationCanceledException } => null,
        BinlogException when laneCount is 1 && ServerErrors.Classify(failure) is Trouble.Locked => null,
        BinlogException or RunnerException when way is Way.Fast => Way.Merged,
        BinlogException when ServerErrors.Classify(failure) is Trouble.Deadlock =>
            repeats < TargetLimits.Retries ? way : null,
        BinlogException when !ServerErrors.IsRefusal(failure) => null,
        RunnerException { Code: Checkpoint.FencedCode or Checkpoint.OutdatedCode } => null,
        BinlogException or RunnerException when way is not Way.Traced => way + 1,
        _ => null,
    };

    private void Learn(DownstreamBatch batch, Way way, Exception failure)
    {
        // LOAD DATA LOCAL is not allowed after all, or the server has no prepared statement to spare.
        if (failure is BinlogException { ServerError: 1148 or 3948 or 1295 or 1461 })
        {
            _takesOnlyText = true;
        }
        else if (way is Way.Fast && !ServerErrors.IsLost(failure))
        {
            _serialBatches = TargetLimits.SerialBatches;
        }

        // Rows are missed only after the definitions have been compared. Any other failure may come from a new one.
        if (failure is not RunnerException { Code: RowErrors.MissingCode })
        {
            _tables.Forget(batch.Rows.Select(row => row.Kind.Target));
        }
    }

    private async Task<Prepared> WriteAsync(
        DownstreamBatch batch, int first, string[] meta, Way way, CancellationToken stop)
    {
        if (way is not Way.Fast || batch.Plan is not BatchPlan plan || !_tables.AreCurrent(plan.Tables))
        {
            ShapedRun[] rows = await _tables.ShapeAsync(lanes[0], batch, stop).ConfigureAwait(false);
            plan = way is Way.OneByOne or Way.Traced
                ? BatchPlanner.OneByOne(rows)
                : _planner.Plan(rows, way is Way.Fast ? LanesFor(batch) : 1);
        }

        await lanes.GrowAsync(plan.Lanes.Count, stop).ConfigureAwait(false);
        int seconds = plan.Lanes.Count > 1 ? TargetLimits.LaneLockSeconds : TargetLimits.LockSeconds;
        long[] unmatched = await Task.WhenAll(plan.Lanes.Select((groups, lane) =>
        {
            var work = new LaneWork(
                lanes[lane], batch, store.FenceStatements(first + lane, batch.Follows, seconds), groups)
            {
                IsText = way is not Way.Fast || _takesOnlyText,
                IsTraced = way is Way.Traced,
                Meta = lane > 0
                    ? []
                    : meta.Select(sql => new MetaStatement(sql)).Concat(_redo.Statements(plan, batch, lanes[0].Server)),
            };
            return way is Way.Traced
                ? new SkippingWriter(context.Config, store, _writers[lane]).WriteAsync(work, stop)
                : Task.Run(() => _writers[lane].WriteAsync(work, stop), stop);
        })).ConfigureAwait(false);
        return new Prepared(plan.Lanes.Count, unmatched.Sum());
    }

    /// <summary>A batch that only has to be committed.</summary>
    /// <param name="Lanes">How many have an open transaction.</param>
    /// <param name="Unmatched">Changes that found no row.</param>
    internal readonly record struct Prepared(int Lanes, long Unmatched);
}
