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
        Add(new SecretKeyOption());
    }

    /// <inheritdoc/>
    protected override async Task InspectAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        string name = call.Arguments.GetRequiredValue(_task);
        if ((await store.LookAsync(stop)).Task(name).Subtasks.Any(
            one => one is { Stage: Stage.Finished }
                or { Config: { IsBetweenServers: false } or { Mode: TaskMode.Dump } }))
        {
            throw new CliException(
                "AO-CHK-4835",
                $"Task {name} has finished, or does not move rows between database servers.",
                "Give the tables a task of their own.");
        }

        await using ConnectedTask task = await store.ConnectAsync(name, stop);
        SortedSet<TableName> tables =
            [.. call.Arguments.GetRequiredValue(_tables).Select(Names.TableOf).Select(task.Find)];
        foreach ((TableName dependent, string why) in await CopySelection.DependentsAsync(task.Servers, tables, stop))
        {
            call.Progress($"{dependent} has to be copied too: {why}.");
            tables.Add(dependent);
        }

        foreach (TableName table in tables)
        {
            bool isMerged = task.Servers.Tables[table].DistinctBy(shard => shard.Source).Skip(1).Any();
            if ((isMerged ? "several sources write to it" : task.WhyShared(table)) is { } why)
            {
                throw new CliException(
                    "AO-CHK-4835",
                    $"{table} cannot be emptied: {why}.",
                    $"Run `ao task verify {ShellWord.Of(name)} --repair`, which copies the rows that differ.");
            }
        }

        _changes =
        [
            .. from table in tables
               group table by task.Servers.Tables[table].First().Source into own
               let source = own.Key.Config.Source
               let shards = own.SelectMany(table => task.Servers.Tables[table]).Select(shard => shard.Name)
               select new Change(
                   new MigrationCommand.CopyTables(name, source, [.. shards]),
                   $"content of {string.Join(", ", own)} in the target",
                   $"is deleted, and copied again from {source}")
               {
                   Asks = true,
                   WaitsFor = later => later.View.Snapshot.ValueOf(
                       later.View.Keys.CopyOrders, new(source, name)) is null
                       ? TaskGoals.Missing(later.Task(name), TaskGoal.Loaded)
                       : $"On {source} the copy is requested, and the task has not started it yet.",
               },
        ];
    }

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call) => _changes;
}
