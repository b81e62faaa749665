using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;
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
        var keys = TreeKeys.Of(App.Prefix, App.Reserved, "m", "r");
        var telemetry = new TreeTelemetry(new Instruments(), Log, "r", options.Advanced.SlowTick);
        Context = new TreeContext("r", ReactorScope.Owner, options, keys, Time, telemetry, new Pauses(new Random(1)))
        {
            Retries = new(Time, static (_, _) => { }),
            Watchdog = new Watchdog(Time, Hangs.Add),
        };
        Form = new SnapshotForm(keys, "inc", Codec.Json(MemberJson.Default.MemberInfo), TimeSpan.FromSeconds(5))
        {
            Views = views,
        };
        IEtcdClient etcd = Etcd.CreateClient();
        Spec = new TreeSpec(
            new StateSpec(Context, Form, Permit, () => etcd.Status.Revision, Root),
            new ReactorSpec(
                Context, () => throw new InvalidOperationException("No test of a loop runs a reactor."), Permit.Gate,
                () => new(singleThreaded: true, Log), "m"),
            state => new WatcherSpec(Context, etcd, TimeSpan.FromSeconds(5), state),
            (state, build) => new TxnSpec(Context, Permit, etcd, TimeSpan.FromSeconds(10), $"{build}", state),
            TimeSpan.FromSeconds(30));
    }

    public HandEtcd Etcd { get; } = new();

    public VirtualTime Time => Etcd.Time;

    public HandCarrier Carrier { get; }

    public HandPeer Root { get; } = new("root");

    public RecordingLog Log { get; } = new();

    /// <summary>What the watchdog has reported.</summary>
    public List<string> Hangs { get; } = [];

    public TreeContext Context { get; }

    public SnapshotForm Form { get; }

    public WritePermit Permit { get; } = new("inc", Fence, new FenceGate(null, () => true), Fence.LeaseId);

    public TreeSpec Spec { get; }

    public EtcdKey Marker => Context.Keys.Marker;

    public EtcdState NewState() => new(Form, Time);
}
