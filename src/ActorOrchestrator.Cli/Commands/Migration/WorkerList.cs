using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Scheduling;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm worker list</c>.</summary>
internal sealed class WorkerList : LookVerb
{
    public WorkerList()
        : base("list", "Lists the workers and their sources.", "ao dm worker list", canWatch: true)
    {
    }

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments) => new(
        ["worker", "state", "sources", "used", "capacity", "plan", "relay", "address"],
        [.. picture.View.Workers.Select(Row)])
    {
        Note = picture.View.Workers.IsEmpty ? "No worker has joined yet. Start one with `ao node`." : null,
    };

    /// <summary>What an operator wants of it; null if nothing.</summary>
    public static string? PlanOf(WorkerView worker) =>
        worker.Plan.Drain ? "draining" : worker.Plan.Cordon ? "cordoned" : null;

    private static Row Row(WorkerView worker) => new(
        worker.Name,
        Values.Word(worker.Stage),
        worker.Sources.Select(source => source.Id).ToImmutableArray(),
        worker.Used,
        worker.Capacity,
        PlanOf(worker),
        Values.Some(worker.Relay),
        Values.Some(worker.Record.Address));
}
