using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Reporting;
using Akka.Actor;
using static ActorOrchestrator.DataMigration.Workers.WorkerProtocol;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Carries the runners of a worker, below the orchestrator whose reactor gives the orders.</summary>
/// <remarks>
/// <para><b>States.</b> One.</para>
/// <para><b>Pure part.</b> Who runs is <see cref="Crew"/>'s to say.</para>
/// <para><b>Failure.</b> A session that is lost ends all runners at once. What a child throws ends it, and it is
/// started again by the next comparison.</para>
/// </remarks>
internal sealed class WorkerActor : ReceiveActor, IWithTimers, ICrewHands
{
    private static readonly TimeSpan TellInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan TellAgain = TimeSpan.FromMilliseconds(200);

    private readonly WorkerDesk _desk;
    private readonly Func<SubtaskOrder, ISubtaskRunner> _make;
    private readonly TimeProvider _time;
    private readonly Crew _crew;
    private readonly Dictionary<SubtaskId, IActorRef> _children = [];
    private long _made;
    private CrewStatus? _told;
    private bool _isTelling;

    public WorkerActor(WorkerDesk desk, Func<SubtaskOrder, ISubtaskRunner> make, TimeProvider time)
    {
        (_desk, _make, _time) = (desk, make, time);
        _crew = new Crew(this);
        Receive<Obey>(obey =>
        {
            _crew.Obey(obey.Orders);
            TellSoon(TellInterval);
        });
        Receive<Report>(report =>
            Context.Parent.Tell(new OrchestratorProtocol.SendInput(report.Reports, ReportReactor.Name)));
        Receive<Progressed>(progress =>
        {
            _crew.Progressed(progress.Id, progress.Status);
            TellSoon(TellInterval);
        });
        Receive<Terminated>(ended =>
        {
            SubtaskId id = _children.First(child => child.Value.Equals(ended.ActorRef)).Key;
            _children.Remove(id);
            _crew.Ended(id);
            TellSoon(TellInterval);
        });
        Receive<OrchestratorEvent.SessionLost>(_ => _crew.Drop());
        Receive<Told>(_ => TellNow());
        Receive<OrchestratorProtocol.InputAccepted>(_ => { });
        Receive<OrchestratorProtocol.Refused>(_ =>
        {
            _told = null;
            TellSoon(TellAgain);
        });
        Receive<OrchestratorEvent>(_ => { });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(WorkerDesk desk, Func<SubtaskOrder, ISubtaskRunner> make, TimeProvider time) =>
        Akka.Actor.Props.Create(() => new WorkerActor(desk, make, time)).WithDeploy(Deploy.Local);

    public void Start(SubtaskId id, SubtaskOrder order) => _children[id] = Context.Watch(Context.ActorOf(
        SubtaskActor.Props(id, order, _make(order), _time), $"subtask-{++_made}"));

    public void GoOn(SubtaskId id, SubtaskOrder order) => _children[id].Tell(new GoOn(order));

    public void End(SubtaskId id, bool isOrderly) => _children[id].Tell(new Finish(isOrderly));

    protected override void PreStart() => _desk.Attach(Self);

    // A runner that threw has lost its place; the next one continues from the checkpoint.
    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(_ => Directive.Stop);

    private void TellSoon(TimeSpan after)
    {
        if (!_isTelling)
        {
            _isTelling = true;
            Timers.StartSingleTimer(nameof(Told), new Told(), after);
        }
    }

    private void TellNow()
    {
        _isTelling = false;
        if (!ReferenceEquals(_told, _crew.Status))
        {
            _told = _crew.Status;
            Context.Parent.Tell(new OrchestratorProtocol.SendInput(_told, WorkerReactor.Name));
        }
    }

    private sealed record Told : ILocalMessage;
}
