using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Keeps a task from continuing at its cutover after a rollback. The source's binlog then has the writes of
/// the rollback task, and the target would get its own writes a second time.</summary>
internal sealed class RestartCheck(CheckReport report)
{
    private readonly HashSet<string> _finished = new(StringComparer.Ordinal);

    /// <param name="subtasks">Those that would start from an existing checkpoint.</param>
    public async Task ReadTargetAsync(CheckedServer target, IEnumerable<SubtaskConfig> subtasks, CancellationToken stop)
    {
        foreach (SubtaskConfig subtask in subtasks)
        {
            if (await target.TryQueryAsync(CutoverMarks.FinishedStatement(subtask), stop).ConfigureAwait(false) is [_])
            {
                _ = _finished.Add(subtask.Source);
            }
        }
    }

    public async Task CheckSourceAsync(CheckedServer source, SubtaskConfig subtask, CancellationToken stop)
    {
        if (!_finished.Contains(subtask.Source))
        {
            return;
        }

        string sql = $"SELECT task FROM {new MetaTables(subtask.MetaSchema).Owner}";
        List<string[]> writers = await source.TryQueryAsync(sql, stop).ConfigureAwait(false) ?? [];
        string rollback = RollbackFiles.NameOf(subtask.Task);
        if (writers.Exists(row => row[0].StartsWith(rollback, StringComparison.Ordinal)))
        {
            report.Error(
                "AO-CHK-4809", CheckItems.MetaPosition,
                $"{source.Name}: the task would continue at its cutover, and apply the writes of {rollback} to the "
                + $"server that they came from. To migrate again, make sure that {rollback} has ended, drop the task's "
                + "tables in the target, and start it with --remove-meta.");
        }
    }
}
