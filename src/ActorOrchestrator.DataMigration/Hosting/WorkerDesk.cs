using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Reporting;
using Akka.Actor;

namespace ActorOrchestrator.DataMigration.Hosting;

/// <summary>Hands the orders of a worker's reactor to its actor, whichever of them exists first.</summary>
internal sealed partial class WorkerDesk : IWorkerDesk
{
    private readonly Lock _gate = new();
    private readonly SubtaskChanges _changes = new();
    private CrewOrders? _last;
    private IActorRef? _actor;
    private volatile Trouble? _refusal;

    /// <inheritdoc/>
    public Trouble? Refusal => _refusal;

    /// <inheritdoc/>
    public void Take(CrewOrders orders)
    {
        lock (_gate)
        {
            _last = orders;
            _actor?.Tell(new WorkerProtocol.Obey(orders));
        }
    }

    /// <inheritdoc/>
    public void Tell(CrewReports reports)
    {
        lock (_gate)
        {
            _actor?.Tell(new WorkerProtocol.Report(reports));
            _changes.Take(reports).ForEach(Log);
        }
    }

    /// <inheritdoc/>
    public void NoteRefusal(string code, string reason)
    {
        _refusal = new Trouble(code, $"the leader refuses this worker: {reason}", IsFatal: true, TimeSpan.Zero);
        Refused(code, reason);
    }

    /// <inheritdoc/>
    public void NoteAcceptance() => _refusal = null;

    /// <summary>Sends all orders to this actor from now on, beginning with the last ones.</summary>
    public void Attach(IActorRef actor)
    {
        lock (_gate)
        {
            _actor = actor;
            if (_last is not null)
            {
                actor.Tell(new WorkerProtocol.Obey(_last));
            }
        }
    }
}
