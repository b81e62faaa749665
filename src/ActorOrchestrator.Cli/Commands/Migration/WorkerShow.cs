using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm worker show</c>.</summary>
internal sealed class WorkerShow : LookVerb
{
    private readonly Argument<string> _worker = Required<string>("WORKER", "The worker.");

    public WorkerShow()
        : base("show", "Shows a worker, and when it went offline.", "ao dm worker show n1") => Add(_worker);

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments)
    {
        WorkerView worker = picture.Worker(arguments.GetRequiredValue(_worker));
        var alive = picture.View.Snapshot.Get(picture.View.Keys.Alive, worker.Name) as Lookup<AliveRecord>.Found;
        return Report.One(
            ("worker", worker.Name),
            ("state", Values.Word(worker.Stage)),
            ("address", worker.Record.Address),
            ("sources", worker.Sources.Select(source => source.Id).ToImmutableArray()),
            ("used", worker.Used),
            ("capacity", worker.Capacity),
            ("labels", Labels.TextOf(worker.Record.Labels)),
            ("plan", WorkerList.PlanOf(worker)),
            ("relay", Values.Some(worker.Relay)),
            ("joined", alive is null ? null : DateTimeOffset.FromUnixTimeMilliseconds(alive.Value.JoinTime)),
            ("lease", alive is null ? null : LeaseIds.Text(alive.State.LeaseId)),
            ("losses", worker.Losses.Length),
            ("lastLoss", worker.Losses is [.., var last] ? DateTimeOffset.FromUnixTimeMilliseconds(last) : null));
    }
}
