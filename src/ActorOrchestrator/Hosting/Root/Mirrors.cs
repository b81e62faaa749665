using ActorOrchestrator.Reactors.Mirror;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Runs a mirror for each watch of the application. They need no session.</summary>
internal sealed class Mirrors(ICarrier carrier, RootState state)
{
    private readonly Dictionary<MirrorSpec, IPeer> _open = [];

    /// <returns>False if the message is not about a watch.</returns>
    public bool Handle(object message)
    {
        switch (message)
        {
            case Open open:
                _open[open.Spec] = carrier.Start(state.NameChild("watch"), open.Spec);
                return true;
            case Close close when _open.Remove(close.Spec, out IPeer? mirror):
                carrier.Stop(mirror);
                return true;
            default:
                return message is Close;
        }
    }

    public sealed record Open(MirrorSpec Spec) : IInnerMessage;

    public sealed record Close(MirrorSpec Spec) : IInnerMessage;
}
