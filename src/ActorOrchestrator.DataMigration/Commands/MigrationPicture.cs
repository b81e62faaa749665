using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

namespace ActorOrchestrator.DataMigration.Commands;

/// <summary>A migration cluster at one moment, by its store alone.</summary>
/// <param name="View">Sources and workers.</param>
/// <param name="Options">Which cluster.</param>
/// <param name="Now">The time.</param>
internal sealed record MigrationPicture(SchedulerView View, MigrationOptions Options, DateTimeOffset Now)
{
    /// <summary>By name.</summary>
    public ImmutableArray<SourceStatus> Sources => SourceStatus.Of(View);

    /// <summary>By name.</summary>
    public ImmutableArray<TaskView> Tasks => TaskView.Of(View, Now);

    /// <summary>Of both modes, by id.</summary>
    public ImmutableArray<LockView> Locks =>
    [
        .. PessimistLocks.View(View.Keys, View.Snapshot, Options, Now)
            .Concat(OptimistLocks.View(View.Keys, View.Snapshot, Options, Now))
            .OrderBy(one => one.Id.ToString(), StringComparer.Ordinal),
    ];

    /// <exception cref="MigrationException">AO-SCH-4016: there is no such task.</exception>
    public TaskView RequireTask(string name)
    {
        ImmutableArray<TaskView> tasks = Tasks;
        return tasks.FirstOrDefault(task => task.Name.Equals(name, StringComparison.Ordinal))
            ?? throw new MigrationException("AO-SCH-4016", $"There is no task {name}.")
            {
                Kind = MigrationFailure.UnknownTask,
                TaskName = name,
                KnownTasks = [.. tasks.Select(task => task.Name)],
            };
    }

    /// <summary>Changes when a task is started, updated or stopped, but not with a pause; 0 if there is no such task.
    /// </summary>
    public long RevisionOf(string task) => View.Snapshot.Entries(View.Keys.Tasks)
        .Where(entry => entry.Key.Is(task)).Select(entry => entry.Value.State.ModRevision).FirstOrDefault();

    /// <summary>What the leader would say to a command.</summary>
    public Ruling? Rehearse(MigrationCommand command) => Rehearsal.Of(
        command, MigrationExtensions.Components(), View.Keys, View.Snapshot, Options, Now);
}
