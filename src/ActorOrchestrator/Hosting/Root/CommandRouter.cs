using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Passes a command to the tree of its reactor, in this process or at the leader, or refuses it.</summary>
/// <remarks>A member that has just become the leader still forwards what must not overtake earlier commands.</remarks>
internal sealed class CommandRouter(ICarrier carrier, RootState state, Trees trees, Forwarder forwarder)
{
    private IEnumerable<ReactorRegistration> Reactors => trees.Slots.Select(slot => slot.Reactor);

    public void Route(ITreeCommand command, IPeer sender)
    {
        switch (trees.Find(command.Reactor ?? DefaultFor(command)), command)
        {
            case (null, Submit { Reactor: null }):
                carrier.Send(sender, Refusals.Nowhere(Reactors));
                break;
            case (null, _):
                carrier.Send(sender, Refusals.Unknown(command.Reactor, Reactors.Select(reactor => reactor.Name)));
                break;
            case (_, Submit or SendInput) when state.SchemaTrouble is var (trouble, _):
                // The leader would store this program's form among keys of another version.
                carrier.Send(sender, new Refused(trouble.Code, $"Nothing was written: {trouble.Reason}"));
                break;
            case ({ Scope: ReactorScope.Owner } slot, Submit { Groups: [{ IsAsked: true } write] })
                when !state.IsLeading || !slot.IsReady || forwarder.HasEarlier(write, slot.Reactor):
                forwarder.Send(write, slot.Reactor, sender);
                break;
            case ({ Scope: ReactorScope.Owner } slot, SendInput input)
                when (!state.IsLeading || slot.Tree is null || forwarder.HasInputs(slot.Reactor))
                    && InputCodec.For(input.Payload, slot.Reactor.Options.Inputs) is { } codec:
                forwarder.Send(input.Payload, codec, slot.Reactor, sender);
                break;
            case ({ Scope: ReactorScope.Owner }, Submit or SendInput) when !state.IsLeading:
                carrier.Send(sender, command is SendInput ? Refusals.NoCodec : Refusals.NotOwner);
                break;
            case ({ Tree: { } tree }, _):
                tree.Tell(command, sender);
                break;
            case (var slot, Explain):
                carrier.Send(sender, new Explanation(WaitReason.Fenced, trees.WhyIdle(slot), TimeSpan.Zero, null));
                break;
            case (var slot, _):
                carrier.Send(sender, slot.Scope is ReactorScope.Owner ? Refusals.NotOwner : Refusals.NotReady);
                break;
        }
    }

    private string? DefaultFor(ITreeCommand command) =>
        trees.Only is { } only ? only.Name
        : command is Submit submit ? ReactorChoice.Of(Reactors, submit.Groups)?.Name
        : null;
}
