using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.DataMigration.Workers.Reporting;

/// <summary>Says of one subtask, or of a relay, how far it is and what holds it.</summary>
internal sealed class SubtaskReport
{
    private DateTimeOffset _waitsSince;
    private string _waitsFor = "";

    public ReportRecord Of(WorkerTick work, SubtaskId id, SubtaskStatus status)
    {
        RunnerStatus runner = status.Runner;
        string waitsFor = runner.Ddl is { Operation: 0 } ddl ? new LockId(id.Task, ddl.Target).ToString() : "";
        if (!waitsFor.Equals(_waitsFor, StringComparison.Ordinal))
        {
            (_waitsFor, _waitsSince) = (waitsFor, work.Now);
        }

        (string code, string error) = Refusal(work, id, runner) ?? (status.Code, status.Error);
        return new ReportRecord(work.Worker, status.Epoch, code is "" ? status.Stage : Stage.Paused, runner.Unit)
        {
            Made = MadeAt(work, id),
            Code = code,
            Error = error is "" ? runner.Hindrance : error,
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
            Warnings = runner.Warnings,
            WaitsFor = waitsFor,
            WaitsSince = waitsFor is "" ? 0 : _waitsSince.ToUnixTimeMilliseconds(),
            Parked = [.. runner.Parked.Select(parked => $"{parked.Key} {parked.Value}")],
        };
    }

    private static long MadeAt(WorkerTick work, SubtaskId id) => !id.IsRelay
        && work.Snapshot.Get(work.Keys.SubtaskStages, id) is Lookup<StageRecord>.Found stage
            ? stage.State.CreateRevision
            : 0;

    /// <summary>A DDL that the optimist has refused: it holds the subtask until a person decides.</summary>
    private static (string Code, string Error)? Refusal(WorkerTick work, SubtaskId id, RunnerStatus runner)
    {
        if (runner.Ddl is { Length: > Limits.InfoLength } large)
        {
            return ("AO-DDL-5109", $"The statements at {large.Position} and the schemas of their table have "
                + $"{large.Length} characters, but the limit for sharing them is {Limits.InfoLength}. Type ao dm "
                + "statement replace or skip.");
        }

        if (runner.Ddl is not { Operation: 0 } ddl
            || work.Snapshot.Get(work.Keys.OptimistOperations, TableKeeping.IdOf(new(id.Task, id.Source), ddl.Table))
                is not Lookup<OptimistOperation>.Found { Value: { Done: false } operation })
        {
            return null;
        }

        bool isStrict = work.Snapshot.Get(work.Keys.Subtasks, id)
            is Lookup<SubtaskConfig>.Found { Value.IsStrict: true };
        return operation.Stage switch
        {
            ConflictStage.Error => ("AO-DDL-5105", operation.Message),
            ConflictStage.Detected when isStrict => ("AO-DDL-5108", operation.Message),
            _ => null,
        };
    }
}
