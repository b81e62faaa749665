using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task copy</c>.</summary>
internal sealed class TaskCopy : ChangeVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");

    private readonly Argument<string[]> _tables = new("TABLE")
    {
        Description = "The tables, such as shop.orders, by their names in a source or the target.",
        Arity = ArgumentArity.OneOrMore,
    };

    private ImmutableArray<Change> _changes = [];

    public TaskCopy()
        : base(
            "copy",
            "Empties tables in the target and copies them again; other tables keep replicating.",
            "ao dm task copy orders shop.orders")
    {
        Add(_task);
        Add(_tables);
    }

    /// <inheritdoc/>
    protected override async Task InspectAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        string name = call.Arguments.GetRequiredValue(_task);
        MigrationPicture picture = await store.LookAsync(stop);
        if (picture.Task(name).Subtasks.Any(
            one => one is { Stage: Stage.Finished }
                or { Config: { IsBetweenServers: false } or { Mode: TaskMode.Dump } }))
        {
            throw new CliException(
                "AO-CHK-4835",
                $"Task {name} has finished, or does not move rows between database servers.",
                "Give the tables a task of their own.");
        }

        await using ConnectedTask task = await store.ConnectAsync(name, stop);

        // A merged table can outlive all its shards.
        HashSet<TableName> kept =
        [
            .. from source in picture.View.Snapshot.Entries(picture.View.Keys.ShardSources, name)
               from remains in source.Value.Value.Remains
               select remains.Target,
        ];
        SortedSet<TableName> tables =
        [
            .. call.Arguments.GetRequiredValue(_tables).Select(Names.TableOf)
                .Select(table => kept.Contains(table) ? table : task.Find(table)),
        ];
        bool merges = task.View.Subtasks.All(one => one.Config.HasMembership);
        foreach ((TableName dependent, string why) in await CopySelection.DependentsAsync(task.Servers, tables, stop))
        {
            call.Progress($"{dependent} has to be copied too: {why}.");
            tables.Add(dependent);
        }

        foreach (TableName table in tables)
        {
            bool isUncoordinated =
                !merges && task.Servers.Tables[table].DistinctBy(shard => shard.Source).Skip(1).Any();
            string? why = isUncoordinated
                ? "several sources write to it, and the task has no shard-mode"
                : task.WhyShared(table);
            if (why is not null)
            {
                throw new CliException(
                    "AO-CHK-4835",
                    $"{table} cannot be emptied: {why}.",
                    $"Run `ao task verify {ShellWord.Of(name)} --repair`, which copies the rows that differ.");
            }
        }

        _changes = merges ? [.. FromAllShards(task, tables)] : [.. FromOwnSources(task, tables)];
    }

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call) => _changes;

    private static IEnumerable<Change> FromOwnSources(ConnectedTask task, SortedSet<TableName> tables) =>
        from table in tables
        group table by task.Servers.Tables[table].First().Source into own
        let source = own.Key.Config.Source
        let shards = own.SelectMany(table => task.Servers.Tables[table]).Select(shard => shard.Name)
        select ChangeOf(new(task.View.Name, source, [.. shards]), own, $"is deleted, and copied again from {source}");

    // Each source gets the order, because one that has stopped at an error starts again only for its own.
    private static IEnumerable<Change> FromAllShards(ConnectedTask task, SortedSet<TableName> tables) =>
        from subtask in task.View.Subtasks
        let source = subtask.Config.Source
        select ChangeOf(
            new(task.View.Name, source, []) { Targets = [.. tables] },
            tables,
            $"is deleted, and copied again from {source} with all other shards; a table without shards is dropped");

    private static Change ChangeOf(MigrationCommand.CopyTables order, IEnumerable<TableName> tables, string effect) =>
        new(order, $"content of {string.Join(", ", tables)} in the target", effect)
        {
            Asks = true,
            WaitsFor = later => later.View.Snapshot.ValueOf(
                later.View.Keys.CopyOrders, new(order.Source, order.Task)) is null
                ? TaskGoals.Missing(later.Task(order.Task), TaskGoal.Loaded)
                : $"On {order.Source} the copy is requested, and the task has not started it yet.",
        };
}
