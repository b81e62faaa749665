using System.Net.Sockets;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Moves the data of any source to any target: dump, load, sync.</summary>
/// <remarks>
/// After any failure it drops its source, its target and all that it has read, and the next call begins at the
/// checkpoint, as another runner would: there is one way to recover, and it is used often.
/// </remarks>
internal sealed class SubtaskRunner(
    RunnerSetting setting, Func<ISourceTracker, ISource> newSource, Func<ITarget> newTarget) : ISubtaskRunner
{
    private readonly SourceTracker _tracker = new(setting);
    private readonly MovedRows _moves = new(setting.Config.Source, setting.Time);
    private ISource? _source;
    private CheckpointWriter? _writer;
    private EventPump? _pump;
    private CopyRounds? _rounds;
    private RecopyRequest? _recopy;
    private long _unmatchedBefore;
    private long _answeredAt;

    public RunnerStatus Status => Board.Status;

    public string Awaited => _writer?.Awaited ?? "its source";

    private RunnerStatusBoard Board => field ?? LazyInitializer.EnsureInitialized(
        ref field!, () => new RunnerStatusBoard(setting, _tracker.Core.Merges, _moves));

    private KnownGaps Gaps => field ??= new KnownGaps(setting.Config, _tracker.Core.Merges);

    private SyncState State => _tracker.State;

    private bool HasYieldedLongEnough => setting.Time.GetElapsedTime(_answeredAt) >= Limits.YieldTime;

    public async ValueTask<StepOutcome> OpenAsync(CancellationToken stop)
    {
        await DisposeAsync().ConfigureAwait(false);
        return await GuardAsync(_ => ValueTask.FromResult(Outcome(0)), stop).ConfigureAwait(false);
    }

    public ValueTask<StepOutcome> StepAsync(CancellationToken stop) => GuardAsync(
        pump => State switch
        {
            { Wait: not null } or { IsAsking: true } => ValueTask.FromResult(Outcome(0)),
            { Preferred: not null, Unit: not SyncUnit.Load } when pump.IsAtEnd && HasYieldedLongEnough =>
                EndYieldAsync(pump, stop),
            _ when pump.HasLateTable => AdmitAsync(pump, stop),
            _ when Gaps.Find(State, _tracker.Others) is not null => StopAtGapAsync(pump, stop),
            { Unit: SyncUnit.Dump } => DumpAsync(pump, stop),
            { Unit: SyncUnit.Finished } => ValueTask.FromResult<StepOutcome>(new StepOutcome.Finished()),
            { Unit: SyncUnit.CatchUp } => CatchUpAsync(stop),
            _ => MoveAsync(pump, stop),
        },
        stop);

    public ValueTask<StepOutcome> AnswerAsync(DdlAnswer answer, CancellationToken stop) => GuardAsync(
        async pump =>
        {
            _answeredAt = setting.Time.GetTimestamp();
            if (answer is DdlAnswer.Membership next)
            {
                await _rounds!.CarryOutAsync(next.Orders, stop).ConfigureAwait(false);
            }
            else
            {
                await ReviewNarrowingsAsync(pump, stop).ConfigureAwait(false);
                await pump.JumpAsync(_tracker.Core.Answer(State, answer), stop).ConfigureAwait(false);
            }

            return Outcome(0);
        },
        stop);

    public async ValueTask<StepOutcome> FlushAsync(CancellationToken stop)
    {
        if (_pump is null)
        {
            // With nothing to write it takes nothing over: the source may be another worker's already.
            return new StepOutcome.Advanced(0);
        }

        StepOutcome outcome = await GuardAsync(
            async pump =>
            {
                await pump.FlushAsync(stop).ConfigureAwait(false);
                return Outcome(0);
            },
            stop).ConfigureAwait(false);
        Board.Halt();
        if (!setting.IsEventLog)
        {
            // A paused or finished subtask holds no connection and no snapshot.
            await DisposeAsync().ConfigureAwait(false);
        }

        return outcome;
    }

    public void Hear(SubtaskOrder newer) => _tracker.Others = newer.Others;

    public async ValueTask DisposeAsync()
    {
        (ISource? source, CheckpointWriter? writer) = (_source, _writer);
        (_source, _writer, _pump, _rounds) = (null, null, null, null);
        _unmatchedBefore += writer?.UnmatchedRows ?? 0;
        try
        {
            if (source is not null)
            {
                await source.DisposeAsync().ConfigureAwait(false);
            }
        }
        finally
        {
            if (writer is not null)
            {
                await writer.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    /// <summary>Makes a call, and first connects if there is no connection.</summary>
    private async ValueTask<StepOutcome> GuardAsync(
        Func<EventPump, ValueTask<StepOutcome>> call, CancellationToken stop)
    {
        bool isDone = false;
        try
        {
            _pump ??= await ConnectAsync(stop).ConfigureAwait(false);
            StepOutcome outcome = await call(_pump).ConfigureAwait(false);
            if (setting.Config.HasMembership && State.Unit is SyncUnit.Sync or SyncUnit.CatchUp)
            {
                _moves.Advance(_writer!.Committed, State.LastEventAt, _pump.IsAtEnd, _tracker.Others.Markers.Values);
            }

            SourceProgress progress = _source!.GetProgress();
            if (progress.Hindrance is "" && Gaps.Hindrance(State) is { } hindrance)
            {
                progress = progress with { Hindrance = hindrance };
            }

            Board.Show(State, progress, _pump, _writer!, _unmatchedBefore + _writer!.UnmatchedRows);
            isDone = true;
            return outcome;
        }
        catch (RunnerException problem)
        {
            if (!problem.IsPassing && _pump?.Copy is { Id: "", IsOnWorker: true })
            {
                // The operator repairs such a dump at the source: the next attempt copies it again.
                await _source!.DeleteCopyAsync(stop).ConfigureAwait(false);
            }

            return OnFailure(problem);
        }
        catch (Exception problem) when (problem is IOException or SocketException or UnauthorizedAccessException)
        {
            return Unreadable(problem);
        }
        finally
        {
            if (!isDone)
            {
                Board.Halt();
                await DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    private StepOutcome OnFailure(RunnerException problem)
    {
        if (setting.Config.HasMembership && problem is { Misfit: { } merged, Duplicate: var (at, fact) })
        {
            return OnDuplicate(problem, merged, at, fact);
        }

        string reason = problem.Reason;
        if (_rounds is not null && _pump is not null
            && setting.Config is { ShardMode: ShardMode.None } or { HasMembership: true }
            && AutoRecopy.TablesFor(problem, _pump.LastDdl, State) is [_, ..] tables)
        {
            var request = new RecopyRequest(setting, problem, tables);
            if (setting.Config.Settings.AutoRecopy)
            {
                // The next call reconnects, and starts the copy from the checkpoint.
                _recopy = request;
                return new StepOutcome.Advanced(0);
            }

            reason = request.Explain(State);
        }
        else if (setting.Config.HasMembership && problem.Misfit is { } table
            && (problem.Code is Schemas.DdlStep.MisfitCode || State.Remains.ContainsKey(table)))
        {
            reason = $"{reason} If former shards have left the table like this, delete what they have left by copying "
                + $"it again: {MergeRules.CopyCommand(setting.Config, table)}.";
        }

        return new StepOutcome.Failed(problem.Code, reason, problem.IsPassing)
        {
            Statement = problem.Statement,
            IsWorkerSpecific = problem.IsWorkerSpecific,
        };
    }

    private StepOutcome.Failed OnDuplicate(RunnerException problem, TableName merged, LogPosition at, string fact)
    {
        IReadOnlyDictionary<string, ShardSourceRecord> others = _tracker.Others.Markers;
        if (_pump is not null && State.Unit is not SyncUnit.Load && _moves.Collide(merged, at, others) is [_, ..] late)
        {
            string reason = $"{fact} It may have moved from another shard. Retrying until the task has caught up on "
                + $"{NameList.Of([.. late])}.";
            return new(problem.Code, reason, IsPassing: true) { RetryAfter = MovedRows.RetryInterval };
        }

        IEnumerable<Remains> remains = others.Values.SelectMany(other => other.Remains)
            .Concat(_pump is null ? [] : State.Remains.Values);
        return remains.FirstOrDefault(one => one.Target == merged && !one.IsEmpty) is { } left
            ? new(
                problem.Code,
                $"{fact} The table keeps rows that no shard has, since {left.Cause}. To delete them, run "
                + $"{MergeRules.CopyCommand(setting.Config, merged)}.")
            : new(problem.Code, problem.Reason);
    }

    /// <summary>The next statement may widen a column again, and hide that the target has narrowed it.</summary>
    private async ValueTask ReviewNarrowingsAsync(EventPump pump, CancellationToken stop)
    {
        if (_rounds is not null && MergeRules.NarrowedOf(State).Any())
        {
            await pump.FlushAsync(stop).ConfigureAwait(false);
            _tracker.State = await NarrowingReview.AskAsync(State, _writer!.Server!, stop).ConfigureAwait(false);
        }
    }

    /// <summary>Stops, unless an operator has closed the gap in the target.</summary>
    private async ValueTask<StepOutcome> StopAtGapAsync(EventPump pump, CancellationToken stop)
    {
        await pump.FlushAsync(stop).ConfigureAwait(false);
        if (_rounds is not null)
        {
            await _rounds.ForgetDeletedAsync(stop).ConfigureAwait(false);
        }

        return Gaps.Find(State, _tracker.Others) is { } gap ? throw gap : Outcome(0);
    }

    private StepOutcome.Failed Unreadable(Exception problem) => setting.IsEventLog
        ? new(
            "AO-WRK-4211",
            $"The files of {setting.Config.Source} in {setting.Config.From.Directory} cannot be read: "
            + problem.Message,
            IsPassing: true)
        : new(
            "AO-WRK-4244",
            $"Reading or writing failed: {problem.Message.TrimEnd('.')}. Retrying; check the network, and the space "
            + $"and permissions of {setting.Folder} on the worker.",
            IsPassing: true);

    private StepOutcome Outcome(int events) =>
        State is { Wait: null, IsAsking: false } ? new StepOutcome.Advanced(events) : new StepOutcome.Waiting();

    private async ValueTask<EventPump> ConnectAsync(CancellationToken stop)
    {
        RecopyRequest? recopy = Interlocked.Exchange(ref _recopy, null);
        _source = newSource(_tracker);
        ITarget target = newTarget();
        _tracker.TakesRounds = target is IServerTarget;
        _writer = new CheckpointWriter(target, setting);
        SyncState? stored = await _writer.ReadAsync(stop).ConfigureAwait(false);
        var start = new SubtaskStart(setting, _tracker.Core, _source, target as IServerTarget);
        SyncStep step = await start.FindAsync(stored, stop).ConfigureAwait(false);
        await _writer.WriteAsync(step, stop).ConfigureAwait(false);
        _tracker.State = step.State;
        var pump = new EventPump(setting, _tracker, _source, _writer)
        {
            Copy = start.Copy,
            CommitsBefore = _moves.Position,
        };
        if (_source is IServerSource from && target is IServerTarget to)
        {
            _rounds = new CopyRounds(setting, _tracker, from, to, pump);
            await _rounds.AdmitAsync(stop).ConfigureAwait(false);
            if (recopy is not null)
            {
                SyncState copying = await recopy.StartAsync(State, _tracker.Core, to, stop).ConfigureAwait(false);
                await pump.JumpAsync(new SyncStep(copying), stop).ConfigureAwait(false);
            }
        }

        return pump;
    }

    private async ValueTask<StepOutcome> EndYieldAsync(EventPump pump, CancellationToken stop)
    {
        await pump.JumpAsync(new(_tracker.Core.Settle(State with { Preferred = null })), stop).ConfigureAwait(false);
        return Outcome(0);
    }

    private async ValueTask<StepOutcome> AdmitAsync(EventPump pump, CancellationToken stop)
    {
        pump.HasLateTable = false;
        if (_rounds is not null)
        {
            await _rounds.AdmitAsync(stop, hasNews: true).ConfigureAwait(false);
        }

        return Outcome(0);
    }

    private async ValueTask<StepOutcome> CatchUpAsync(CancellationToken stop) =>
        await _rounds!.CatchUpAsync(stop).ConfigureAwait(false) is { } events
            ? Outcome(events)
            : new StepOutcome.Idle(Limits.LogPause);

    private async ValueTask<StepOutcome> DumpAsync(EventPump pump, CancellationToken stop)
    {
        if (State.LogAt is not null)
        {
            await _rounds!.BeginAsync(stop).ConfigureAwait(false);
        }
        else if (await _source!.ContinueCopyAsync(stop).ConfigureAwait(false))
        {
            pump.Copy = await _source.FindCopyAsync(stop).ConfigureAwait(false)
                ?? throw new InvalidOperationException("The source cannot find the copy that it has completed.");
            SyncStep copied = new SubtaskStart(setting, _tracker.Core, _source).Copied(new SyncStep(State), pump.Copy);
            await pump.JumpAsync(copied, stop).ConfigureAwait(false);
        }

        return Outcome(0);
    }

    private async ValueTask<StepOutcome> MoveAsync(EventPump pump, CancellationToken stop)
    {
        int events = await pump.MoveAsync(stop).ConfigureAwait(false);
        if (State.Unit is SyncUnit.Sync && Gaps.OfSource(State, _source!.GetProgress()) is { } unlogged)
        {
            // The position remembers the gap, which must outlast its cause.
            await pump.FlushAsync(stop).ConfigureAwait(false);
            throw unlogged;
        }

        if (_rounds is not null)
        {
            await _rounds.ReviewAsync(stop).ConfigureAwait(false);
        }

        if (events > 0 || !pump.IsAtEnd)
        {
            return Outcome(events);
        }

        if (Gaps.Find(State, _tracker.Others) is not null)
        {
            return await StopAtGapAsync(pump, stop).ConfigureAwait(false);
        }

        if (pump.Copy is not { } copy)
        {
            return new StepOutcome.Idle(Limits.LogPause);
        }

        await pump.FlushAsync(stop).ConfigureAwait(false);
        SyncState loaded = State.LogAt is not null ? CopyRules.Leave(State) : State with
        {
            Unit = setting.Config.Mode is TaskMode.Full ? SyncUnit.Finished : SyncUnit.Sync,
            Cursor = copy.Position,
            CopyId = null,
            SafeUntil = default,
        };
        await pump.JumpAsync(new SyncStep(loaded), stop).ConfigureAwait(false);
        pump.Copy = null;
        await _source!.DeleteCopyAsync(stop).ConfigureAwait(false);
        if (_rounds is not null)
        {
            await _rounds.AdmitAsync(stop).ConfigureAwait(false);
        }

        return Outcome(0);
    }
}
