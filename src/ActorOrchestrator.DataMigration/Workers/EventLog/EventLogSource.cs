namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <summary>A folder of events as a source. Its dump never changes, so all copies of it are the same.</summary>
internal sealed class EventLogSource(RunnerSetting setting, ISourceFiles files) : ISource
{
    private readonly string _source = setting.Config.From.Directory;
    private readonly string _dump = setting.Folder is "" ? "" : $"{setting.Folder}/dump";
    private DumpCopy? _copy;
    private LogReader? _reader;
    private SourcePart _part;
    private LogPosition _sought;
    private bool _hasFolder;
    private (LogPosition Begin, int Bytes) _unfinished;

    private string Original => $"{_source}/dump";

    private bool HasCopy => _dump is not "" && DumpCopy.IsComplete(files, _dump);

    public SourceProgress GetProgress()
    {
        // Between two steps the relay's copy may have grown, or lost its oldest files.
        _hasFolder = false;
        if (_reader is null)
        {
            return new SourceProgress();
        }

        // A line that was unfinished at the last look, too, is not just being written.
        (LogPosition Begin, int Bytes) now = (_reader.Position, _reader.Unfinished);
        bool isOld = now.Bytes > 0 && now == _unfinished;
        _unfinished = now;
        (long done, long known) = _reader.Progress();
        return new SourceProgress
        {
            BytesDone = done,
            BytesKnown = known,
            Hindrance = isOld
                ? $"The last line of {now.Begin.File} has no line feed at its end. It will be read once it has one."
                : "",
        };
    }

    public ValueTask<LogPosition> FindStartAsync(CancellationToken cancellationToken)
    {
        CheckExists();
        return new(LogPosition.Parse(setting.Config.Start));
    }

    public ValueTask<IReadOnlyDictionary<TableName, TableDefinition>> GetTablesAsync(
        LogPosition position, CancellationToken cancellationToken) =>
        new(new TableHistory(files, setting.Config).At(position, cancellationToken)
            .ToDictionary(table => table.Key, table => new TableDefinition(table.Value)));

    public ValueTask<IReadOnlyDictionary<TableName, TableDefinition>> BeginCopyAsync(
        CancellationToken cancellationToken)
    {
        CheckExists();
        return GetTablesAsync(LogPosition.Start, cancellationToken);
    }

    public ValueTask<bool> ContinueCopyAsync(CancellationToken cancellationToken) =>
        new((_copy ??= new DumpCopy(files, Original, _dump)).CopyPiece());

    public ValueTask<FullCopy?> FindCopyAsync(CancellationToken cancellationToken)
    {
        bool hasCopy = HasCopy;
        try
        {
            return new(hasCopy || _dump is "" || files.List(Original).IsEmpty
                ? new FullCopy("", DumpCopy.PositionOf(files, hasCopy ? _dump : Original)) { IsOnWorker = hasCopy }
                : null);
        }
        catch (RunnerException) when (hasCopy)
        {
            // The operator repairs the original, so the next attempt has to copy it again.
            files.Delete(_dump);
            throw;
        }
    }

    public ValueTask DeleteCopyAsync(CancellationToken cancellationToken)
    {
        (_copy, _reader) = (null, null);
        if (_dump is not "")
        {
            files.Delete(_dump);
        }

        return ValueTask.CompletedTask;
    }

    public ValueTask SeekAsync(SourcePart part, LogPosition position, CancellationToken cancellationToken)
    {
        (_part, _sought, _hasFolder) = (part, position, false);
        _reader?.Seek(position);
        return ValueTask.CompletedTask;
    }

    public ValueTask<LogEvent?> ReadAsync(CancellationToken cancellationToken)
    {
        _hasFolder = _hasFolder || ChooseFolder();
        LogEvent? next = _hasFolder ? _reader!.Next() : null;
        _sought = next?.End ?? _sought;
        return new(next);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private bool ChooseFolder()
    {
        bool isLog = _part is SourcePart.Log;
        if ((isLog ? LogFolder(_sought) : _dump is "" ? Original : _dump) is not { } folder)
        {
            return false;
        }

        _reader = folder.Equals(_reader?.Folder, StringComparison.Ordinal)
            ? _reader
            : new LogReader(files, folder, isLog ? null : Original);
        _reader.Seek(_sought);
        return true;
    }

    /// <summary>Where the events behind a place are: the same place is in the log and in its copy.</summary>
    /// <returns>Null if they have to be copied first.</returns>
    private string? LogFolder(LogPosition place)
    {
        string log = $"{_source}/log";
        if (setting.LogCopy is "")
        {
            return log;
        }

        var copy = LogExtent.Of(files, setting.LogCopy);
        if (copy.End < place)
        {
            // Another worker, or the log itself, was read further than the copy reaches yet.
            return null;
        }

        // What was deleted from the copy may still be in the log: a new task begins there.
        return copy.BeginsBehind(place) && LogExtent.Of(files, log).BeginsBefore(copy) ? log : setting.LogCopy;
    }

    private void CheckExists()
    {
        string[] folders = [$"{_source}/schema", Original, $"{_source}/log"];
        if (folders.All(folder => files.List(folder).IsEmpty))
        {
            throw new RunnerException(
                "AO-WRK-4211",
                $"There is no event log in {_source}: the folders schema/, dump/ and log/ are empty. Check the "
                + $"directory of source {setting.Config.Source}.",
                isPassing: true);
        }
    }
}
