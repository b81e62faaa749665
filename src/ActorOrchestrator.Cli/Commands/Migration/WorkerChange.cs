using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm worker remove|cordon|uncordon|drain</c>.</summary>
internal sealed class WorkerChange : ChangeVerb
{
    private readonly Argument<string> _worker = Required<string>("WORKER", "The worker.");
    private readonly Func<string, Change> _change;

    private WorkerChange(string name, string what, Func<string, Change> change)
        : base(name, what, $"ao dm worker {name} n1")
    {
        _change = change;
        Add(_worker);
    }

    /// <summary>Forgets it.</summary>
    public static WorkerChange Remove() => new(
        "remove", "Removes an offline worker.",
        worker => new(new MigrationCommand.RemoveWorker(worker), $"worker {worker}", "is removed") { Asks = true })
    {
        Aliases = { "delete" },
    };

    /// <summary>Keeps what it has.</summary>
    public static WorkerChange Cordon() => new(
        "cordon", "Stops assigning sources to a worker; it keeps its current ones.",
        worker => new(
            new MigrationCommand.PlanWorker(worker, Cordon: true), $"worker {worker}", "accepts no new sources"));

    /// <summary>Takes part again.</summary>
    public static WorkerChange Uncordon() => new(
        "uncordon", "Resumes assigning sources to a worker.",
        worker => new(
            new MigrationCommand.PlanWorker(worker, Cordon: false), $"worker {worker}", "accepts new sources again"));

    /// <summary>Hands over what it has.</summary>
    public static WorkerChange Drain() => new(
        "drain", "Cordons a worker, and moves its sources to other workers.",
        worker => new(
            new MigrationCommand.PlanWorker(worker, Cordon: true, Drain: true), $"worker {worker}",
            "hands its sources over, and accepts no new ones")
        {
            Asks = true,
            WaitsFor = later => later.Worker(worker).Sources is { Count: > 0 } left
                ? $"Worker {worker} still has {string.Join(", ", left.Select(source => source.Id))}."
                : null,
        });

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call) =>
        [_change(call.Arguments.GetRequiredValue(_worker))];
}
