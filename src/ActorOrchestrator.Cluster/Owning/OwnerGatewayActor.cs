using ActorOrchestrator.Reactors.Commands;
using Akka.Actor;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Cluster.Owning;

/// <summary>Hands the commands of owner proxies to the orchestrator of this node, while that leads.</summary>
/// <remarks>
/// <para><b>States.</b> None. It is the edge of the process, so it asks, with a deadline.</para>
/// <para><b>Pure part.</b> <see cref="OwnerCodec"/>.</para>
/// <para><b>Failure.</b> Whatever fails is answered.</para>
/// </remarks>
internal sealed class OwnerGatewayActor(IOrchestrator orchestrator, TimeSpan timeout) : UntypedActor
{
    private readonly ExtendedActorSystem _system = (ExtendedActorSystem)Context.System;

    public static string NameOf(string orchestrator) => $"ao-gateway-{orchestrator}";

    public static Props Props(IOrchestrator orchestrator, TimeSpan timeout) =>
        Akka.Actor.Props.Create(() => new OwnerGatewayActor(orchestrator, timeout)).WithDeploy(Deploy.Local);

    protected override void OnReceive(object message)
    {
        if (message is OwnerEnvelope request)
        {
            _ = AnswerAsync(request).PipeTo(Sender, success: answer => answer with { Id = request.Id });
        }
        else
        {
            Unhandled(message);
        }
    }

    private static bool IsTurnedAway(object reply) => reply is NotLeader || (reply is Refused refused
        && new[] { Refusals.NotOwner, Refusals.NotReady, Refusals.Draining }
            .Any(known => known.Code.Equals(refused.Code, StringComparison.Ordinal)));

    // All before the first await runs in the actor, so the orchestrator gets commands in their order.
    private async Task<OwnerEnvelope> AnswerAsync(OwnerEnvelope request)
    {
        object command;
        try
        {
            command = OwnerSerializer.Unpack(_system, request);
        }
        catch (Exception failure)
        {
            return OwnerCodec.Encode(new Refused("AO-CLU-0230", $"The leader cannot read it: {failure.Message}"));
        }

        try
        {
            object reply = orchestrator.Leadership.IsLeader
                ? await orchestrator.Ref.Ask<object>(command, timeout).ConfigureAwait(false)
                : new NotLeader();
            return IsTurnedAway(reply) ? request with { Kind = OwnerEnvelope.Later, Body = [] }
                : OwnerSerializer.Pack(_system, reply);
        }
        catch (Exception failure)
        {
            var why = new Refused("AO-CLU-0232", $"The leader has no answer to send: {failure.Message}");
            return OwnerCodec.Encode(why) with { Kind = OwnerEnvelope.Unknown };
        }
    }
}
