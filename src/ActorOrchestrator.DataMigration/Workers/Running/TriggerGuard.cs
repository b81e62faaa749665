using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Stops a subtask before it writes rows for which a trigger of the target would fire.</summary>
/// <remarks>It looks only when there are rows, because a cutover creates the triggers while the task still runs.
/// </remarks>
internal sealed class TriggerGuard(IServerTarget target, RunnerSetting setting)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private readonly TaskGaps _gaps = new(setting.Config);
    private long? _checkedAt;

    /// <exception cref="RunnerException">AO-WRK-4245.</exception>
    public async ValueTask BeforeRowsAsync(SyncState state, CancellationToken stop)
    {
        if (_checkedAt is { } at && setting.Time.GetElapsedTime(at) < Interval)
        {
            return;
        }

        ILookup<TableName, TableName> sources = state.Tables
            .Where(table => !table.Value.IsDropped && !_gaps.Accepts(table.Key, TaskGaps.TargetTriggers))
            .ToLookup(table => table.Value.Target, table => table.Key);
        ImmutableArray<(TableName Table, string Problem)> triggers =
            await target.FindTriggersAsync(sources.Select(same => same.Key), stop).ConfigureAwait(false);
        if (triggers is [var first, ..])
        {
            // A repair needs the whole copy.
            string repair = state.Unit is SyncUnit.Sync
                ? "ao task verify <task> --repair, which resumes the task and corrects"
                : "ao task resume <task> --wait, ao task wait <task> and ao task verify <task> --repair, which "
                    + "corrects";
            throw _gaps.Stop(
                triggers.SelectMany(trigger => sources[trigger.Table]).Distinct(),
                TaskGaps.TargetTriggers,
                $"{first.Problem} Then run {repair} what the trigger has changed.");
        }

        _checkedAt = setting.Time.GetTimestamp();
    }
}
