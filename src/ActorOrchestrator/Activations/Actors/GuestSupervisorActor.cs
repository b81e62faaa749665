using System.Reflection;
using Akka.Actor;
using Akka.Event;

namespace ActorOrchestrator.Activations.Actors;

/// <summary>The parent of the actors of jobs and reactors. They are not children of the loops that own them, because
/// Akka stops the children of a stopped actor at once, in the middle of an asynchronous handler.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>Start</c> from the owners; the unhandled messages of the actor system.</para>
/// <para><b>Sends.</b> <c>ChildEnded</c> to the owner of each actor that has ended.</para>
/// <para><b>Failure.</b> <see cref="ActorGuest.Decide"/> chooses the directive, and the owner logs the failure.</para>
/// </remarks>
internal sealed class GuestSupervisorActor : UntypedActor
{
    private readonly Dictionary<IActorRef, ActorGuest> _guests = [];
    private long _started;

    public static Props Props() =>
        Akka.Actor.Props.Create(() => new GuestSupervisorActor()).WithDeploy(Deploy.Local);

    protected override void PreStart() => Context.System.EventStream.Subscribe<UnhandledMessage>(Self);

    // The actor system is terminating, and has stopped the children already.
    protected override void PostStop()
    {
        foreach (ActorGuest guest in _guests.Values)
        {
            guest.OnEnded();
        }
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Start start:
                OnStart(start);
                break;
            case Terminated terminated when _guests.Remove(terminated.ActorRef, out ActorGuest? guest):
                guest.OnEnded();
                break;
            case UnhandledMessage unhandled when _guests.TryGetValue(unhandled.Recipient, out ActorGuest? guest):
                guest.OnUnhandled(unhandled.Message);
                break;
        }
    }

    // Asked about each failure before the end of the child is told, and the sender is the child.
    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(
        -1, -1, cause => _guests[Sender].Decide(Unwrap(cause), IsOfStart(cause)), loggingEnabled: false);

    private static bool IsOfStart(Exception cause) => cause is ActorInitializationException;

    private static Exception Unwrap(Exception cause)
    {
        while (cause is ActorInitializationException or TargetInvocationException or TypeLoadException
            && cause.InnerException is { } inner)
        {
            cause = inner;
        }

        return cause;
    }

    private void OnStart(Start start)
    {
        IActorRef actor;
        try
        {
            actor = Context.ActorOf(start.Guest.MakeProps(), $"{start.Name}-{++_started}");
        }
        catch (Exception fault)
        {
            // The application's Props may be wrong, and that must not end the actors of other jobs.
            start.Guest.OnEnded(fault);
            return;
        }

        _guests[Context.Watch(actor)] = start.Guest;
        start.Guest.OnCreated(actor);
    }

    public sealed record Start(string Name, ActorGuest Guest) : IInnerMessage;
}
