using ActorOrchestrator.Api.Snapshots;
using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Running.Diagnostics;
using ActorOrchestrator.Running.Tree;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>What a loop of a tree needs around it: an etcd that is answered by hand, a clock, a gate.</summary>
internal sealed class TreeStand
{
    public static readonly FenceToken Fence = new(EtcdKey.Of("/app/__ao__/owner/1f"), CreateRevision: 2, LeaseId: 31);

    public TreeStand(Action<ReactorOptions>? configure = null, params ImmutableArray<ViewSlot> views)
    {
        var options = new ReactorOptions();
        configure?.Invoke(options);
        Carrier = new HandCarrier(Time);
        Setting = new TreeSetting
        {
            Reactor = "r",
            Scope = ReactorScope.Owner,
            Options = options,
            Prefix = App.Prefix,
            Reserved = App.Reserved,
            Id = "1",
            MemberId = "m",
            Incarnation = "inc",
            Fence = Fence,
            Gate = new FenceGate(null, () => true),
            Lease = Fence.LeaseId,
            Etcd = Etcd.CreateClient(),
            Time = Time,
            Random = new Random(1),
            Telemetry = new TreeTelemetry(new Instruments(), Log, "r", options.SlowTick),
            NewReactor = () => throw new InvalidOperationException("No test of a loop runs a reactor."),
            Views = views,
            Election = KeyPrefix.Own(App.Reserved.Election),
            Members = KeyPrefix.Own(App.Reserved.Members),
            MemberCodec = Codec.Json(MemberJson.Default.MemberInfo),
            MemberGrace = TimeSpan.FromSeconds(5),
            RequestTimeout = TimeSpan.FromSeconds(5),
            TxnTimeout = TimeSpan.FromSeconds(10),
            FinishTimeout = TimeSpan.FromSeconds(30),
            Root = Root,
        };
    }

    public HandEtcd Etcd { get; } = new();

    public VirtualTime Time => Etcd.Time;

    public HandCarrier Carrier { get; }

    public HandPeer Root { get; } = new("root");

    public RecordingLog Log { get; } = new();

    public TreeSetting Setting { get; init; }

    public EtcdKey Marker => Setting.Marker;
}
