using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Running;
using Akka.Actor;
using static ActorOrchestrator.ChangeCapture.Planning.CaptureProtocol;

namespace ActorOrchestrator.ChangeCapture.Hosting;

/// <summary>Carries the processors of a capture, below the orchestrator whose reactor gives the orders.</summary>
/// <remarks>
/// <para><b>States.</b> Running; or draining, while it waits for the last processor.</para>
/// <para><b>Pure part.</b> <see cref="CaptureReactor"/> says which feeds run.</para>
/// <para><b>Failure.</b> A lost session and a restart end all processors at once; the next orders start them.</para>
/// </remarks>
internal sealed class ProcessorsActor(CaptureDesk desk, CaptureScope scope) : UntypedActor
{
    private readonly ProcessorSet _processors = new(scope);
    private Task _drain = Task.CompletedTask;

    public static Props Props(CaptureDesk desk, CaptureScope scope) =>
        Akka.Actor.Props.Create(() => new ProcessorsActor(desk, scope)).WithDeploy(Deploy.Local);

    protected override void PreStart() => desk.Attach(Self);

    protected override void PostStop() => _processors.Abort();

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Obey orders:
                _processors.Obey(orders);
                if (orders.IsDrain && _drain.IsCompleted)
                {
                    _drain = _processors.Stopped.PipeTo(Self, success: () => new Stopped());
                }

                break;
            case Stopped stopped:
                Context.Parent.Tell(new OrchestratorProtocol.SendInput(stopped, CaptureReactor.Name));
                break;
            case OrchestratorEvent.SessionLost:
                _processors.Abort();
                break;

            // A drain asks again if its answer was refused.
            case OrchestratorEvent or OrchestratorProtocol.InputAccepted or OrchestratorProtocol.Refused:
                break;
            default:
                Unhandled(message);
                break;
        }
    }
}
