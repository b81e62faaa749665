using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <summary>Moves the data of a folder of events.</summary>
/// <remarks>
/// It has a state, and rows that are read and not written. After any failure it forgets both, and the next call begins
/// at the checkpoint, as another runner would: there is one way to recover, and it is used often.
/// </remarks>
internal sealed partial class EventLogRunner : ISubtaskRunner
{
    private readonly SubtaskConfig _config;
    private readonly TimeProvider _time;
    private readonly ISourceFiles _files;
    private readonly SyncCore _core;
    private readonly CheckpointWriter _writer;
    private readonly RunnerStatusBoard _board = new();
    private readonly RowBatch _rows = new();
    private readonly string _dump;
    private readonly string _logCopy;
    private LogReader? _reader;
    private DumpCopy? _copy;
    private SyncState? _state;
    private IReadOnlyDictionary<TableName, TableSchema>? _tables;
    private long _writtenAt;
    private long _writtenEvents;
    private string? _neededFrom = "";

    public EventLogRunner(RunnerSetting setting, IDownstream downstream, ISourceFiles files)
    {
        (_config, _time, _files) = (setting.Config, setting.Time, files);
        _core = new SyncCore(_config, setting.Replaced, setting.Forced);
        _writer = new CheckpointWriter(downstream, _config, setting.Epoch);
        _dump = setting.Folder is "" ? "" : $"{setting.Folder}/dump";
        _logCopy = setting.LogCopy;
    }

    public RunnerStatus Status => _board.Status;

    private string Source => _config.From.Directory;

    /// <summary>Whether there is a dump that has to be copied first.</summary>
    private bool NeedsCopy => _dump is not "" && !HasCopy && !_files.List($"{Source}/dump").IsEmpty;

    private bool HasCopy => _dump is not "" && DumpCopy.IsComplete(_files, _dump);

    public ValueTask<StepOutcome> OpenAsync(CancellationToken stop)
    {
        _state = null;
        return GuardAsync(_ => ValueTask.FromResult(Outcome(0)), stop);
    }

    public ValueTask<StepOutcome> StepAsync(CancellationToken stop) => GuardAsync(
        state => state switch
        {
            { Wait: not null } => ValueTask.FromResult(Outcome(0)),
            { Unit: SyncUnit.Dump } => DumpAsync(state, stop),
            { Unit: SyncUnit.Finished } => ValueTask.FromResult<StepOutcome>(new StepOutcome.Finished()),
            _ => MoveAsync(stop),
        },
        stop);

    public ValueTask<StepOutcome> AnswerAsync(DdlAnswer answer, CancellationToken stop) => GuardAsync(
        async _ =>
        {
            await WriteAsync(stop).ConfigureAwait(false);
            await AdoptAsync(_core.Answer(_state!, answer), stop).ConfigureAwait(false);

            // What an answer did is never done again, even if it has changed no table.
            await WriteAsync(stop).ConfigureAwait(false);
            return Outcome(0);
        },
        stop);

    public ValueTask<StepOutcome> FlushAsync(CancellationToken stop) => _state is null

        // Who has nothing to write takes nothing over: the source may be another's already.
        ? ValueTask.FromResult<StepOutcome>(new StepOutcome.Advanced(0))
        : GuardAsync(
            async _ =>
            {
                await WriteAsync(stop).ConfigureAwait(false);
                return Outcome(0);
            },
            stop);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>Makes a call on the state, which it first reads if there is none.</summary>
    private async ValueTask<StepOutcome> GuardAsync(
        Func<SyncState, ValueTask<StepOutcome>> call, CancellationToken stop)
    {
        bool isDone = false;
        try
        {
            if (_state is null)
            {
                await ReadStateAsync(stop).ConfigureAwait(false);
            }

            StepOutcome outcome = await call(_state!).ConfigureAwait(false);
            _board.Show(_state!, _neededFrom, _reader, _state!.Unit is SyncUnit.Load && HasCopy);
            isDone = true;
            return outcome;
        }
        catch (RunnerException problem)
        {
            if (!problem.IsPassing && _state is { Unit: SyncUnit.Load } && HasCopy)
            {
                // Who repairs the dump does it at the source: the next attempt copies it again.
                _files.Delete(_dump);
            }

            return new StepOutcome.Failed(problem.Code, problem.Reason, problem.IsPassing)
            {
                Statement = problem.Statement,
            };
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return new StepOutcome.Failed(
                "AO-WRK-4211",
                $"The files of {_config.Source} in {Source} cannot be read: {problem.Message}",
                IsPassing: true);
        }
        finally
        {
            _state = isDone ? _state : null;
        }
    }

    private StepOutcome Outcome(int events) =>
        _state!.Wait is null ? new StepOutcome.Advanced(events) : new StepOutcome.Waiting();

    private async ValueTask ReadStateAsync(CancellationToken stop)
    {
        _rows.Clear();
        (_reader, _tables) = (null, null);
        SyncState? stored = await _writer.ReadAsync(stop).ConfigureAwait(false);
        SyncStep step = stored is null || stored.Life < _config.Life ? Begin(stop) : _core.GoOn(stored);
        if (step.State.Unit is SyncUnit.Load && NeedsCopy)
        {
            // Another worker has the copy. The dump does not change, so a new one goes on where that was.
            step = step with { State = step.State with { Unit = SyncUnit.Dump } };
        }

        if (step.State.Unit is SyncUnit.Sync or SyncUnit.Finished && HasCopy)
        {
            // Its worker died between the last row and this.
            _files.Delete(_dump);
        }

        await _writer.TakeOverAsync(step.State, [], step.Ddls, stop).ConfigureAwait(false);
        Written(step.State);
        _state = step.State;
    }

    private SyncStep Begin(CancellationToken stop)
    {
        string[] folders = [$"{Source}/schema", $"{Source}/dump", $"{Source}/log"];
        if (folders.All(folder => _files.List(folder).IsEmpty))
        {
            throw new RunnerException(
                "AO-WRK-4211",
                $"There is no event log in {Source}: the folders schema/, dump/ and log/ are empty. Check the "
                + $"directory of source {_config.Source}.",
                isPassing: true);
        }

        if (_dump is not "")
        {
            _files.Delete(_dump);
        }

        // Who begins with a dump is told by that where the log goes on.
        bool isSync = _config.Mode is TaskMode.Incremental;
        LogPosition place = isSync ? LogPosition.Parse(_config.Start) : LogPosition.Start;
        return _core.Begin(
            isSync ? SyncUnit.Sync : SyncUnit.Load, place, new TableHistory(_files, _config).At(place, stop));
    }
}
