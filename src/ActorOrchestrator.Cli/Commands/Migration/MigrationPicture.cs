using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

namespace ActorOrchestrator.Cli.Commands.Migration;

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

    /// <summary>Finds something by its name.</summary>
    /// <param name="all">What there is.</param>
    /// <param name="nameOf">The name of each.</param>
    /// <param name="name">What was typed.</param>
    /// <param name="kind">What it is, such as <c>source</c>; <c>ao dm source list</c> shows all.</param>
    /// <exception cref="CliException">There is none of this name.</exception>
    public static T Find<T>(IEnumerable<T> all, Func<T, string> nameOf, string name, string kind)
        where T : class
    {
        T[] known = [.. all];
        return known.FirstOrDefault(one => nameOf(one).Equals(name, StringComparison.Ordinal))
            ?? throw CliException.Usage(
                "AO-CLI-9131", $"There is no {kind} {name}.{Suggestions.Question(name, known.Select(nameOf))}",
                $"Type `ao dm {kind} list` to see all.");
    }

    /// <summary>What the leader would say to a command.</summary>
    public Ruling? Rehearse(MigrationCommand command) => Rehearsal.Of(
        command, MigrationExtensions.Components(), View.Keys, View.Snapshot, Options, Now);

    /// <summary>The source of a name.</summary>
    public SourceStatus Source(string name) => Find(Sources, one => one.Source.Id, name, "source");

    /// <summary>The worker of a name.</summary>
    public WorkerView Worker(string name) => Find(View.Workers, one => one.Name, name, "worker");

    /// <summary>The task of a name.</summary>
    public TaskView Task(string name) => Find(Tasks, one => one.Name, name, "task");

    /// <summary>The lock of an id.</summary>
    public LockView Lock(string id) =>
        Find(Locks, one => one.Id.ToString(), LockId.Parse(id)?.ToString() ?? id, "lock");

    /// <summary>The operation of an id.</summary>
    public OperationView Operation(string id) =>
        Find(OperationView.Of(View.Keys, View.Snapshot), one => one.Id, id, "operation");
}
