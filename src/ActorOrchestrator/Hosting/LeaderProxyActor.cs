using ActorOrchestrator.Deciding.Pacing;
using ActorOrchestrator.Running.Context;
using Akka.Actor;

namespace ActorOrchestrator.Hosting;

/// <summary>Stands for a leader's actor, on every process.</summary>
/// <remarks>
/// <para><b>Receives.</b> The application's messages.</para>
/// <para><b>Sends.</b> The first reply to each, or a <see cref="Status.Failure"/>, to its sender. A failure of a
/// message without a sender is logged.</para>
/// </remarks>
internal sealed class LeaderProxyActor(string name, OrchestratorSetting setting, MessageSender post) : UntypedActor
{
    private readonly TokenBucket _lines = new(Limits.LinesAtOnce, Limits.LinePause);

    public static Props Props(string name, OrchestratorSetting setting, MessageSender post) =>
        Akka.Actor.Props.Create(() => new LeaderProxyActor(name, setting, post));

    protected override void OnReceive(object message)
    {
        (IActorRef self, IActorRef sender) = (Self, Sender);
        bool hasSender = !sender.IsNobody() && !sender.Equals(Context.System.DeadLetters);
        if (message is Unheard unheard)
        {
            Log(unheard.Failure);
            return;
        }

        post.Send(name, message, OnOutcome, hasSender ? Reply : null, CancellationToken.None);

        void OnOutcome(JobException? failure)
        {
            if (failure is not null)
            {
                Reply(failure);
            }
        }

        void Reply(object reply)
        {
            if (hasSender)
            {
                sender.Tell(reply is JobException failure ? new Status.Failure(failure) : reply, self);
            }
            else
            {
                self.Tell(new Unheard((JobException)reply), self);
            }
        }
    }

    private void Log(JobException failure)
    {
        if (_lines.MayTake(setting.Now))
        {
            _lines.Take(setting.Now);
            setting.Telemetry.Jobs.MessageFailed(failure.Code, failure.Message);
        }
    }

    private sealed record Unheard(JobException Failure) : IInnerMessage;
}
