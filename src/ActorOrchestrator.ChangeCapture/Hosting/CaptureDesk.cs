using ActorOrchestrator.ChangeCapture.Running;
using Akka.Actor;
using static ActorOrchestrator.ChangeCapture.Planning.CaptureProtocol;

namespace ActorOrchestrator.ChangeCapture.Hosting;

/// <summary>Joins the parts of a capture in a host, whichever of them exists first. Thread-safe.</summary>
internal sealed class CaptureDesk(string cluster) : IDisposable
{
    private readonly Lock _gate = new();
    private Obey? _orders;
    private IActorRef? _processors;

    public FeedMeters Meters { get; } = new(cluster);

    public void Take(Obey orders) => Pass(orders, null);

    /// <summary>Sends all orders to this actor from now on, beginning with the last ones.</summary>
    public void Attach(IActorRef processors) => Pass(null, processors);

    public void Dispose() => Meters.Dispose();

    private void Pass(Obey? orders, IActorRef? processors)
    {
        lock (_gate)
        {
            (_orders, _processors) = (orders ?? _orders, processors ?? _processors);
            if (_orders is not null)
            {
                _processors?.Tell(_orders);
            }
        }
    }
}
