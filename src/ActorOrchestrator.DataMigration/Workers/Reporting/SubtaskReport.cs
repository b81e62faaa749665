using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.Workers.Merging;

namespace ActorOrchestrator.DataMigration.Workers.Reporting;

/// <summary>Says of one subtask, or of a relay, how far it is and what holds it.</summary>
internal sealed class SubtaskReport
{
    private DateTimeOffset _waitsSince;
    private string _waitsFor = "";
    private DateTimeOffset? _hinderedSince;
    private DateTimeOffset? _failsSince;
    private DateTimeOffset? _retriesAt;
    private int _failures;

    public ReportRecord Of(WorkerTick work, SubtaskId id, SubtaskStatus status)
    {
        if (status.InheritedFailure is { } inherited)
        {
            return inherited with { Worker = work.Worker, Epoch = status.Epoch };
        }

        RunnerStatus runner = status.Runner;
        string waitsFor = runner.Ddl is { Operation: 0 } ddl ? new LockId(id.Task, ddl.Target).ToString() : "";
        if (!waitsFor.Equals(_waitsFor, StringComparison.Ordinal))
        {
            (_waitsFor, _waitsSince) = (waitsFor, work.Now);
        }

        if (status.Failures != _failures || (status.RetryAfter is null) != (_retriesAt is null))
        {
            (_failures, _retriesAt) = (status.Failures, work.Now + status.RetryAfter);
        }

        (string Code, string Error)? refusal = status.Code is "" ? Refusal(work, id, runner) : null;
        (string code, string error) = refusal ?? (status.Code, status.Error);
        _hinderedSince = runner.Hindrance is "" ? null : _hinderedSince ?? work.Now;
        _failsSince = code is "" ? null : _failsSince ?? work.Now;
        return new ReportRecord(work.Worker, status.Epoch, code is "" ? status.Stage : Stage.Paused, runner.Unit)
        {
            Made = id.IsRelay ? 0 : work.Keys.MadeAt(work.Snapshot, id),
            FailsSince = _failsSince?.ToUnixTimeMilliseconds() ?? 0,
            RetriesAt = refusal is null ? _retriesAt?.ToUnixTimeMilliseconds() ?? 0 : 0,
            Code = code,
            Error = Remedy.WithNames(error is "" ? runner.Hindrance : error, id.Task, id.Source),
            Statement = status.Statement is "" && runner.Ddl is { Operation: 0 } held
                ? held.Position
                : status.Statement,
            Position = runner.Position,
            Events = runner.Events,
            Rows = runner.Rows,
            BytesDone = runner.BytesDone,
            BytesKnown = runner.BytesKnown,
            LastEventAt = runner.LastEventAt,
            Figures = runner.Figures,
            Warnings = [.. runner.Warnings.Select(warning => Remedy.WithNames(warning, id.Task, id.Source))],
            WaitsFor = waitsFor,
            WaitsSince = (waitsFor is "" ? _hinderedSince : _waitsSince)?.ToUnixTimeMilliseconds() ?? 0,
            Parked = [.. runner.Parked.Select(parked => $"{parked.Key} {parked.Value}")],
        };
    }

    /// <summary>A DDL that the optimist has refused: it holds the subtask until a person decides.</summary>
    private static (string Code, string Error)? Refusal(WorkerTick work, SubtaskId id, RunnerStatus runner)
    {
        if (runner.Ddl is { Length: > Limits.InfoLength } large)
        {
            return ("AO-DDL-5109", $"The statements at {large.Position} and the schemas of their table have "
                + $"{large.Length} characters, but the limit for sharing them is {Limits.InfoLength}. Run ao dm "
                + "statement replace or skip.");
        }

        if (runner.Ddl is not { Operation: 0 } ddl
            || work.Snapshot.Get(work.Keys.OptimistOperations, TableKeeping.IdOf(new(id.Task, id.Source), ddl.Table))
                is not Lookup<OptimistOperation>.Found { Value: { Done: false } operation })
        {
            return null;
        }

        SubtaskConfig? config = work.Snapshot.ValueOf(work.Keys.Subtasks, id);
        bool isStrict = config is { IsStrict: true };
        string advice = config is { HasMembership: true }
            ? $" If they have passed it already, run {MergeRules.CopyCommand(config, ddl.Target)}."
            : "";
        return operation.Stage switch
        {
            // The table is about to be parked, or its runner reports the need for a copy.
            ConflictStage.Error when operation.NeedsCopy
                || (!isStrict && ShardLeads.IsAnyBehind(work, new(id.Task, id.Source), runner)) => null,
            ConflictStage.Error => ("AO-DDL-5105", operation.Message + advice),
            ConflictStage.Detected when isStrict => ("AO-DDL-5108", operation.Message),
            _ => null,
        };
    }
}
