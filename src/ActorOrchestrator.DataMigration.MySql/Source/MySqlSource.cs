using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source.Copying;
using ActorOrchestrator.DataMigration.MySql.Source.Following;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>A MySQL or MariaDB server as the source of one subtask.</summary>
/// <param name="context">The subtask.</param>
/// <param name="tracker">What it knows of its tables.</param>
/// <param name="wrap">Stands between the copy and its files, so that tests can slow or fill the disk.</param>
/// <param name="flush">For tests, one that fails.</param>
internal sealed class MySqlSource(
    ConnectorContext context, ISourceTracker tracker, Func<Stream, Stream>? wrap = null, DiskFlush? flush = null)
    : IServerSource
{
    /// <summary>Each attempt may hold the source's writers up for some seconds.</summary>
    private static readonly TimeSpan LockRetryInterval = TimeSpan.FromMinutes(1);

    private readonly SourceScope _scope = new(context, tracker);
    private CopyJob? _job;
    private CopyReader? _copy;
    private LogFollower? _log;
    private Validator? _validator;
    private SourceProgress _stored = new();

    /// <summary>Where the log ended when a round was first asked for.</summary>
    private BinlogPosition? _awaited;

    /// <summary>Why a late round has not got its lock, and when.</summary>
    private (string[] Warnings, long At)? _blocked;
    private bool _hasTotal;

    public CopyRound? Round => _job?.Plan is { HasRounds: true } plan ? plan.Round : null;

    public ImmutableArray<TableName> Redefined { get; private set; } = [];

    public ImmutableArray<string> Databases => _scope.Databases;

    private CopyFolder Folder =>
        field ??= new CopyFolder(_scope, Path.Combine(context.Folder, "dump"), wrap, flush ?? DiskFlush.Default);

    private PresentDefinitions Present => field ??= new PresentDefinitions(_scope);

    public SourceProgress GetProgress() => CopyProgress() with
    {
        Hindrance = _log?.Hindrance ?? "",
        BinlogRetention = _scope.BinlogRetention,
        Unlogged = _log is null ? null : _scope.UnloggedAt(_log.Position),
        UntrackedCascades = _scope.UntrackedCascades,
        DifferingTargets = _validator?.Differing ?? [],
        Warnings =
        [
            .. _blocked?.Warnings ?? [], .. _validator?.Warnings ?? [], .. _scope.Warnings,
            .. _job?.Progress.Warnings ?? [],
        ],
    };

    public ValueTask<LogPosition> FindStartAsync(CancellationToken cancellationToken) =>
        CheckedAsync(entry => entry.FirstAsync(cancellationToken), cancellationToken);

    public ValueTask<IReadOnlyDictionary<TableName, TableDefinition>> GetTablesAsync(
        LogPosition position, CancellationToken cancellationToken) =>
        CheckedAsync<IReadOnlyDictionary<TableName, TableDefinition>>(
            async entry =>
            {
                Resumption.Continues from = await entry.FindAsync(position, cancellationToken).ConfigureAwait(false);
                using MySqlConnection connection = await _scope.OpenAsync(cancellationToken).ConfigureAwait(false);
                var upstream = new UpstreamTables(_scope, connection);
                Dictionary<TableName, TableDefinition> tables =
                    await upstream.AtAsync(from.Start, cancellationToken).ConfigureAwait(false);
                Redefined = [.. upstream.Redefined];
                return tables;
            },
            cancellationToken);

    public ValueTask<List<TableName>> ListAsync(CancellationToken stop)
    {
        return ExplainAsync(RunAsync());

        async ValueTask<List<TableName>> RunAsync()
        {
            using MySqlConnection connection = await _scope.OpenAsync(stop).ConfigureAwait(false);
            return await new UpstreamTables(_scope, connection).NamesAsync(stop).ConfigureAwait(false);
        }
    }

    public async ValueTask<IReadOnlyDictionary<TableName, TableDefinition>> BeginCopyAsync(
        CancellationToken cancellationToken)
    {
        await CloseAsync().ConfigureAwait(false);
        if (_scope.FollowsLog)
        {
            await CheckedAsync(Task.FromResult, cancellationToken).ConfigureAwait(false);
        }

        CopyPlan plan =
            await ExplainAsync<CopyPlan>(new(CopyPlanner.FirstAsync(_scope, cancellationToken))).ConfigureAwait(false);
        _job = new CopyJob(_scope, Folder, plan);
        return plan.Round.Tables;
    }

    public async ValueTask BeginRoundAsync(IReadOnlyList<LoadUnit> units, bool isAtEnd, CancellationToken stop)
    {
        LogFollower log = _log ?? throw new InvalidOperationException("The log is not being read.");
        _awaited ??= await ExplainAsync<BinlogPosition>(new(LogEndAsync(log, stop))).ConfigureAwait(false);
        if (!(isAtEnd || (log.Place.Gtids is null && log.Place.Position >= _awaited))
            || (_blocked is { At: var at } && context.Time.GetElapsedTime(at) < LockRetryInterval))
        {
            return;
        }

        try
        {
            Folder.Delete();
            CopyPlan plan = await ExplainAsync<CopyPlan>(
                new(CopyPlanner.NextAsync(_scope, units, log, countsAll: !_hasTotal, stop))).ConfigureAwait(false);
            (_job, _awaited, _blocked, _hasTotal) = (new CopyJob(_scope, Folder, plan), null, null, true);
            log.EndAt(plan.Round.Position.Transaction, plan.Reached);
        }
        catch (RunnerException refusal) when (refusal.Code is WriterLock.Code && _scope.IsLate(units))
        {
            // The other tables go on.
            string text = refusal.Reason.Replace(_scope.Resume, "wait for a minute.", StringComparison.Ordinal);
            _blocked = ([text], context.Time.GetTimestamp());
        }
    }

    public ValueTask<Dictionary<TableName, TableSchema>> ShowAsync(
        IEnumerable<TableName> tables, CancellationToken stop) => ExplainAsync(Present.ReadAsync(tables, _log!, stop));

    public ValueTask<bool> HasReachedShownAsync(bool isAtEnd, CancellationToken stop) =>
        ExplainAsync(Present.IsReachedAsync(_log!, isAtEnd, stop));

    public ValueTask<bool> ContinueCopyAsync(CancellationToken cancellationToken) => ExplainAsync(
        (_job ?? throw new InvalidOperationException("No copy was begun.")).PollAsync(waits: true, cancellationToken));

    public ValueTask<FullCopy?> FindCopyAsync(CancellationToken cancellationToken) => ValueTask.FromResult(
        _job is not { IsComplete: false } && Folder.ReadManifest() is { } manifest
            ? new FullCopy(manifest.Id, LogPosition.Parse(manifest.Position)) { Note = manifest.Note }
            : null);

    public async ValueTask DeleteCopyAsync(CancellationToken cancellationToken)
    {
        await CloseCopyAsync().ConfigureAwait(false);
        Folder.Delete();
    }

    public async ValueTask SeekAsync(SourcePart part, LogPosition position, CancellationToken cancellationToken)
    {
        if (part is SourcePart.Copy)
        {
            await SeekCopyAsync(position).ConfigureAwait(false);
            return;
        }

        await CloseCopyAsync().ConfigureAwait(false);
        _blocked = null;

        // Between the rounds of a late copy the log goes on where it stands.
        if (position.Step > 0 || _log?.Position != position)
        {
            await CloseLogAsync().ConfigureAwait(false);
        }

        _log ??= await ExplainAsync<LogFollower>(new(LogFollower.OpenAsync(_scope, position, cancellationToken)))
            .ConfigureAwait(false);
        if (context.Config is { Settings.Validates: true, To.Server: not null }
            && _scope.Tracker is not ICopyTracker { IsCopying: true })
        {
            _validator ??= new Validator(context.Config, position, context.Time);
        }
    }

    public ValueTask<LogEvent?> ReadAsync(CancellationToken cancellationToken) => ExplainAsync(
        _copy is not null
            ? ReadCopyAsync(_copy, cancellationToken)
            : (_log ?? throw new InvalidOperationException("Seek before reading.")).ReadAsync(cancellationToken));

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _validator, null) is { } validator)
        {
            await validator.DisposeAsync().ConfigureAwait(false);
        }

        await CloseAsync().ConfigureAwait(false);
    }

    private SourceProgress CopyProgress()
    {
        SourceProgress progress = _job?.Progress ?? (_copy is null ? new SourceProgress() : _stored);
        return _copy is null ? progress : progress with { BytesDone = _copy.BytesDone };
    }

    private async Task<BinlogPosition> LogEndAsync(LogFollower log, CancellationToken stop) =>
        (await log.Server.LogStatusAsync(_scope.AskAsync, stop).ConfigureAwait(false)).End;

    private async ValueTask SeekCopyAsync(LogPosition position)
    {
        if (_job is { Plan.HasRounds: true } job)
        {
            // A server drops a reader that stands for long.
            if (!job.Plan.IsLate)
            {
                await CloseLogAsync().ConfigureAwait(false);
            }

            _copy = new CopyReader(Folder, CopyManifest.NewestFormat, job.ChunkAt, position);
            return;
        }

        await CloseAsync().ConfigureAwait(false);
        CopyManifest manifest = Folder.ReadManifest() ?? throw Folder.Damaged("the manifest is missing");
        CopiedChunk[] chunks = [.. manifest.Tables.SelectMany(table => table.Chunks)];
        _stored = new() { BytesKnown = chunks.Sum(chunk => chunk.Bytes), RowsKnown = chunks.Sum(chunk => chunk.Rows) };
        _copy = CopyReader.Of(Folder, manifest, position);
    }

    private async ValueTask<LogEvent?> ReadCopyAsync(CopyReader copy, CancellationToken stop)
    {
        LogEvent? next = copy.Read();
        if (_job is not null)
        {
            await _job.PollAsync(waits: next is LogEvent.Heartbeat, stop).ConfigureAwait(false);
        }

        return next;
    }

    private async ValueTask CloseAsync()
    {
        await CloseCopyAsync().ConfigureAwait(false);
        await CloseLogAsync().ConfigureAwait(false);
    }

    private ValueTask CloseLogAsync() => Interlocked.Exchange(ref _log, null)?.DisposeAsync() ?? default;

    private ValueTask CloseCopyAsync()
    {
        _log?.EndAt(long.MaxValue, place: null);
        _copy = null;
        return Interlocked.Exchange(ref _job, null)?.DisposeAsync() ?? ValueTask.CompletedTask;
    }

    private ValueTask<T> CheckedAsync<T>(Func<LogEntry, Task<T>> work, CancellationToken stop)
    {
        return ExplainAsync(RunAsync());

        async ValueTask<T> RunAsync()
        {
            ServerWatch watch = await ServerWatch.OpenAsync(_scope, stop).ConfigureAwait(false);
            await using (watch.ConfigureAwait(false))
            {
                return await work(new LogEntry(_scope, watch.Source)).ConfigureAwait(false);
            }
        }
    }

    private async ValueTask<T> ExplainAsync<T>(ValueTask<T> call)
    {
        try
        {
            return await call.ConfigureAwait(false);
        }
        catch (Exception failure) when (SourceFailures.IsKnown(failure))
        {
            throw SourceFailures.Of(_scope, failure);
        }
    }
}
