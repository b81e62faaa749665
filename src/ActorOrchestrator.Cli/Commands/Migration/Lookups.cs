using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Finds the parts of a migration cluster by the names that were typed.</summary>
internal static class Lookups
{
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
            ?? throw Unknown(kind, name, known.Select(nameOf));
    }

    /// <summary>The error for a name that does not exist, with the nearest ones that do.</summary>
    public static CliException Unknown(string kind, string name, IEnumerable<string> known) => CliException.Usage(
        "AO-CLI-9131", $"There is no {kind} {name}.{Suggestions.Question(name, known)}",
        $"Run `ao dm {kind} list` to see all.");

    /// <summary>The source of a name.</summary>
    public static SourceStatus Source(this MigrationPicture picture, string name) =>
        Find(picture.Sources, one => one.Source.Id, name, "source");

    /// <summary>The worker of a name.</summary>
    public static WorkerView Worker(this MigrationPicture picture, string name) =>
        Find(picture.View.Workers, one => one.Name, name, "worker");

    /// <summary>The task of a name.</summary>
    public static TaskView Task(this MigrationPicture picture, string name) =>
        Find(picture.Tasks, one => one.Name, name, "task");

    /// <summary>The lock of an id.</summary>
    public static LockView Lock(this MigrationPicture picture, string id) =>
        Find(picture.Locks, one => one.Id.ToString(), LockId.Parse(id)?.ToString() ?? id, "lock");

    /// <summary>The operation of an id.</summary>
    public static OperationView Operation(this MigrationPicture picture, string id) =>
        Find(OperationView.Of(picture.View.Keys, picture.View.Snapshot), one => one.Id, id, "operation");
}
