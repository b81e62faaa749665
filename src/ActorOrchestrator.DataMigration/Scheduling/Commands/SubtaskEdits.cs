using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.Scheduling.Commands;

/// <summary>What a command changes about one source, as far as it is not done yet.</summary>
internal sealed class SubtaskEdits(MasterTick tick, SchedulerView view)
{
    private readonly DmKeys _keys = tick.Keys;

    public IEnumerable<Edit> Of(MigrationCommand command, string source) => command switch
    {
        MigrationCommand.StartTask start => Add(start, source),
        MigrationCommand.StopTask stop => Leftovers.Of(_keys, tick.Snapshot, stop.Task, source),
        MigrationCommand.UpdateTask update => [Update(update.Config, source)],
        MigrationCommand.SetTaskStage set => [Stage(new SubtaskId(source, set.Task), set.Stage)],
        MigrationCommand.SetRelayStage set =>
            [new Edit(1, group => group.Mutate(_keys.RelayStages, source, _ => Patch.Set(new StageRecord(set.Stage))))],
        MigrationCommand.RemoveLoadTasks remove =>
            [Leftovers.Delete(_keys.LoadTasks, new ShardId(remove.Task, source))],
        MigrationCommand.CleanAudit => Leftovers.All(_keys, tick.Snapshot).Select(leftover => leftover.Clean),
        _ => throw new InvalidOperationException($"{command.GetType().Name} is not done source by source."),
    };

    private IEnumerable<Edit> Add(MigrationCommand.StartTask start, string source)
    {
        if (start.RemoveMeta)
        {
            foreach (Edit edit in Leftovers.Of(_keys, tick.Snapshot, start.Config.Name, source))
            {
                yield return edit;
            }
        }

        if (view.Source(source) is null)
        {
            // Somebody has deleted it by hand while the operation was under way: there is nothing to add.
            yield break;
        }

        var id = new SubtaskId(source, start.Config.Name);
        SubtaskConfig config = BulkWork.Subtask(start.Config, source, view) with
        {
            Life = start.RemoveMeta ? tick.Snapshot.Revision + _keys.Restore.EpochOffset(tick.Snapshot) : 0,
        };
        yield return new Edit(3, group => new BoundWriter(_keys, tick.Options, tick.Snapshot.Revision, tick.Now)
            .RequireSource(group, source)
            .Mutate(_keys.Subtasks, id, _ => Patch.Set(config))
            .Mutate(_keys.SubtaskStages, id, _ => Patch.Set(new StageRecord(DataMigration.Stage.Running))));
    }

    private Edit Update(TaskConfig config, string source)
    {
        SubtaskConfig proposed = BulkWork.Subtask(config, source, view);
        return new Edit(1, group => group.Mutate(_keys.Subtasks, new SubtaskId(source, config.Name), old =>
            old is Lookup<SubtaskConfig>.Found found
                ? Patch.Set(proposed with { Life = found.Value.Life })
                : Patch.Unchanged));
    }

    // The same stage again is written, too: a worker that really is elsewhere hears it once more. But a transfer of the
    // same tick may have paused the task, and remembers what it was.
    private Edit Stage(SubtaskId id, Stage stage)
    {
        Stage seen = tick.Snapshot.Get(_keys.SubtaskStages, id).OrElse(new StageRecord(stage)).Expect;
        return new Edit(1, group => group.Mutate(_keys.SubtaskStages, id, old =>
            old.OrElse(new StageRecord(seen)).Expect == seen
                ? Patch.Set(new StageRecord(stage))
                : Patch.Abort(Refusal.Stale, $"{id} was changed concurrently.")));
    }
}
