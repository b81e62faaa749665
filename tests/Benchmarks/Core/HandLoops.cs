using ActorOrchestrator;
using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Running.Diagnostics;
using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Tree;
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

    /// <summary>What the loops of a tree share.</summary>
    public static TreeSetting Setting(KeyPrefix prefix, IEtcdClient etcd, Func<IReactor> reactor)
    {
        var options = new ReactorOptions
        {
            TickInterval = TimeSpan.Zero,
            IdleTickInterval = Timeout.InfiniteTimeSpan,
        };
        var reserved = new ReservedKeys(prefix, "__ao__", options.ShardSegments);
        return new TreeSetting
        {
            Reactor = "bench",
            Scope = ReactorScope.Standalone,
            Options = options,
            Prefix = prefix,
            Reserved = reserved,
            Id = "1",
            MemberId = "bench",
            Incarnation = "0123456789abcdef",
            Fence = null,
            Gate = new FenceGate(null, static () => true),
            Lease = 1,
            Etcd = etcd,
            Time = EtcdDefaults.Clock,
            Random = new Random(1),
            Telemetry = new TreeTelemetry(
                new Instruments(), NullLogger.Instance, "bench", TimeSpan.FromSeconds(10)),
            NewReactor = reactor,
            Election = KeyPrefix.Own(reserved.Election),
            Members = KeyPrefix.Own(reserved.Members),
            MemberCodec = new OrchestratorOptions().MemberCodec,
            MemberGrace = TimeSpan.FromSeconds(5),
            RequestTimeout = TimeSpan.FromSeconds(5),
            TxnTimeout = TimeSpan.FromSeconds(10),
            FinishTimeout = TimeSpan.FromSeconds(30),
            Root = Nobody,
        };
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
