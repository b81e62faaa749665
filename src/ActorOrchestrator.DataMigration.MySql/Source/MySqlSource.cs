using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source.Copying;
using ActorOrchestrator.DataMigration.MySql.Source.Following;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.EtcdServer.Storage;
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
    : ISource
{
    private readonly SourceScope _scope = new(context, tracker);
    private CopyJob? _job;
    private CopyReader? _copy;
    private LogFollower? _log;
    private Validator? _validator;

    public ImmutableArray<string> Databases => _scope.Databases;

    private CopyFolder Folder =>
        field ??= new CopyFolder(_scope, Path.Combine(context.Folder, "dump"), wrap, flush ?? DiskFlush.Default);

    public SourceProgress GetProgress() => (_job?.Progress ?? _copy?.Progress ?? new SourceProgress()) with
    {
        Hindrance = _log?.Hindrance ?? "",
        Warnings = [.. _validator?.Warnings ?? [], .. _scope.Warnings, .. _job?.Progress.Warnings ?? []],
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
                return await new UpstreamTables(_scope, connection).AtAsync(from.Start, cancellationToken)
                    .ConfigureAwait(false);
            },
            cancellationToken);

    public async ValueTask<IReadOnlyDictionary<TableName, TableDefinition>> BeginCopyAsync(
        CancellationToken cancellationToken)
    {
        await CloseAsync().ConfigureAwait(false);
        if (_scope.FollowsLog)
        {
            await CheckedAsync(Task.FromResult, cancellationToken).ConfigureAwait(false);
        }

        _job = new CopyJob(_scope, Folder);
        return await ExplainAsync(_job.BeginAsync(cancellationToken)).ConfigureAwait(false);
    }

    public ValueTask<bool> ContinueCopyAsync(CancellationToken cancellationToken) => ExplainAsync(
        (_job ?? throw new InvalidOperationException("No copy was begun.")).WaitAsync(cancellationToken));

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
        await CloseAsync().ConfigureAwait(false);
        if (part is SourcePart.Copy)
        {
            _copy = new CopyReader(Folder, position.Offset);
            return;
        }

        _log = await ExplainAsync<LogFollower>(new(LogFollower.OpenAsync(_scope, position, cancellationToken)))
            .ConfigureAwait(false);
        if (context.Config is { Settings.Validates: true, To.Server: not null })
        {
            _validator ??= new Validator(context.Config, position, context.Time);
        }
    }

    public ValueTask<LogEvent?> ReadAsync(CancellationToken cancellationToken) =>
        _copy is not null ? ValueTask.FromResult<LogEvent?>(_copy.Read())
        : _log is not null ? ExplainAsync(_log.ReadAsync(cancellationToken))
        : throw new InvalidOperationException("Seek before reading.");

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _validator, null) is { } validator)
        {
            await validator.DisposeAsync().ConfigureAwait(false);
        }

        await CloseAsync().ConfigureAwait(false);
    }

    private async ValueTask CloseAsync()
    {
        await CloseCopyAsync().ConfigureAwait(false);
        if (Interlocked.Exchange(ref _log, null) is { } log)
        {
            await log.DisposeAsync().ConfigureAwait(false);
        }
    }

    private ValueTask CloseCopyAsync()
    {
        Interlocked.Exchange(ref _copy, null)?.Dispose();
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
