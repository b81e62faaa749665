using ActorOrchestrator;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Runtime;
using Microsoft.Extensions.Logging.Abstractions;

namespace Benchmarks.Core;

/// <summary>Carries loops on the caller's thread: what they cost without actors, threads and a network.</summary>
internal sealed class HandLoops
{
    private readonly Queue<(Carrier To, object Message, IPeer From)> _mail = new();

    /// <summary>Somebody who hears nothing.</summary>
    public static IPeer Nobody { get; } = new Deaf();

    public Carrier Add(Func<ICarrier, Loop> make)
    {
        var carrier = new Carrier(this);
        carrier.Loop = make(carrier);
        carrier.Loop.Begin();
        return carrier;
    }

    /// <summary>Goes on until nobody has anything to do.</summary>
    public void Run()
    {
        while (_mail.TryDequeue(out (Carrier To, object Message, IPeer From) next))
        {
            next.To.Loop.Handle(next.Message, next.From);
        }
    }

    /// <summary>The state of a standalone tree.</summary>
    public static StateSpec State(KeyPrefix prefix)
    {
        var options = new ReactorOptions
        {
            TickInterval = TimeSpan.Zero,
            Advanced = { IdleTickInterval = Timeout.InfiniteTimeSpan },
        };
        var reserved = new ReservedKeys(prefix, "__ao__", options.Advanced.ShardSegments);
        var keys = TreeKeys.Of(prefix, reserved, "bench", "bench");
        var telemetry = new TreeTelemetry(new Instruments(), NullLogger.Instance, "bench", TimeSpan.FromSeconds(10));
        var permit = new WritePermit("0123456789abcdef", null, new FenceGate(null, static () => true), Lease: 1);
        return new StateSpec(
            new TreeContext(
                "bench", ReactorScope.Unfenced, options, keys, EtcdDefaults.Clock, telemetry, new(new Random(1)))
            {
                Watchdog = new Watchdog(EtcdDefaults.Clock, static reason => throw new TimeoutException(reason)),
            },
            new SnapshotForm(
                keys, permit.Incarnation, new OrchestratorOptions().Advanced.MemberCodec, TimeSpan.FromSeconds(5)),
            permit, static () => 0, Nobody);
    }

    internal sealed class Carrier(HandLoops all) : ICarrier, IPeer
    {
        public Loop Loop { get; set; } = null!;

        public IPeer Self => this;

        public IPeer Parent => Nobody;

        public void Tell(ILocalMessage message, IPeer from) => all._mail.Enqueue((this, message, from));

        public void Remind(string name, TimeSpan after, ILocalMessage message)
        {
            // Nothing that is measured takes so long.
        }

        public void Forget(string name)
        {
            // There are no reminders.
        }

        public IPeer Start(string name, LoopSpec spec) => all.Add(spec.Make);

        public void Watch(IPeer peer)
        {
            // Nobody ends.
        }

        public void Stop(IPeer child)
        {
            // Nobody ends.
        }
    }

    private sealed class Deaf : IPeer
    {
        public void Tell(ILocalMessage message, IPeer from)
        {
            // That is all.
        }
    }
}
