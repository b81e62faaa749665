using Akka.Actor;

namespace ActorOrchestrator.DataMigration.Master;

/// <summary>Lets a leader resign whose store does not answer, below the orchestrator of the master.</summary>
/// <remarks>
/// <para><b>States.</b> One.</para>
/// <para><b>Pure part.</b> <see cref="MasterPatience"/> says when.</para>
/// <para><b>Failure.</b> It has nothing to lose, and is started again by the orchestrator.</para>
/// </remarks>
internal sealed class MasterGuardActor : ReceiveActor, IWithTimers
{
    public MasterGuardActor(TimeSpan limit)
    {
        var patience = new MasterPatience(limit);
        Receive<Look>(_ => Context.Parent.Tell(new OrchestratorProtocol.GetStatus()));
        Receive<OrchestratorStatus>(status =>
        {
            if (patience.WhyResign(status) is { } reason)
            {
                Context.Parent.Tell(new OrchestratorProtocol.Resign(reason));
            }
        });

        // While it resigns it does not lead, so nothing has to be done about the answer.
        Receive<IResignReply>(_ => { });
        Receive<OrchestratorEvent>(_ => { });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(TimeSpan limit) =>
        Akka.Actor.Props.Create(() => new MasterGuardActor(limit)).WithDeploy(Deploy.Local);

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Look), new Look(), Limits.PatienceLook);

    private sealed record Look : ILocalMessage;
}
