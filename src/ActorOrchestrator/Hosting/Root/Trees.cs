using System.Globalization;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Keeps a tree running for each reactor that <see cref="TreePlan"/> wants.</summary>
internal sealed class Trees(ICarrier carrier, OrchestratorSetting setting, RootState state)
{
    public ImmutableArray<TreeSlot> Slots { get; } = [.. setting.Options.Reactors.Select(one => new TreeSlot(one))];

    public IEnumerable<TreeSlot> Live => Slots.Where(slot => slot.Tree is not null);

    /// <summary>The reactors for which this process wants to lead.</summary>
    public IEnumerable<TreeSlot> Owners => Slots.Where(slot => slot is { Scope: ReactorScope.Owner, OffBecause: null });

    /// <summary>The outcomes of all trees that have finished.</summary>
    public FinishReport Report { get; private set; } = FinishReport.None;

    /// <summary>What a command without a name means; null if the application has several reactors.</summary>
    public TreeSlot? Only => Slots is [_] or [_, { Reactor.IsBuiltIn: true }] ? Slots[0] : null;

    public TreeSlot? Find(string? reactor) =>
        Slots.FirstOrDefault(slot => slot.Name.Equals(reactor, StringComparison.Ordinal));

    /// <summary>Null if it is not a tree, or one that was replaced.</summary>
    public TreeSlot? Find(IPeer tree) => Slots.FirstOrDefault(slot => tree.Equals(slot.Tree));

    /// <summary>Starts what is wanted and stops what is not. Called whenever something has changed.</summary>
    public void Plan()
    {
        var facts = new TreeFacts(
            state.Session is not null, state.IsStandaloneRight, state.IsLeading, state.IsSchemaRight,
            state.IsLeaving);
        TimeSpan? earliest = null;
        foreach (TreeSlot slot in Slots)
        {
            // Assignments are only wishes, so a deputy may write them under its own session.
            bool isDeputed = slot.Reactor.IsBuiltIn && state.IsDeputy;
            bool isWanted = slot.OffBecause is null && !state.Hung.ContainsKey(slot)
                && TreePlan.IsWanted(isDeputed ? ReactorScope.Member : slot.Scope, facts);
            if (isWanted && slot.Tree is null && slot.NotBefore > setting.Now)
            {
                earliest = earliest < slot.NotBefore ? earliest : slot.NotBefore;
            }
            else if (isWanted && slot.Tree is null)
            {
                Start(slot);
            }
            else if (!isWanted && !state.IsLeaving && !state.IsResigning)
            {
                End(slot, new TreeProtocol.Stop("AO-TXN-3007"));
            }
        }

        if (earliest is { } due)
        {
            carrier.Remind<PlanDue>(due - setting.Now);
        }
    }

    /// <summary>Tells a tree to end, unless it was told before.</summary>
    public void End(TreeSlot slot, IInnerMessage how)
    {
        if (slot is { Tree: { } tree, IsEnding: false })
        {
            slot.IsEnding = true;
            carrier.Send(tree, how);
        }
    }

    /// <summary>Stops a tree without waiting for it.</summary>
    public void Drop(TreeSlot slot)
    {
        carrier.Stop(slot.Tree!);
        slot.Tree = null;
    }

    public void OnFinished(TreeSlot slot, TreeProtocol.TreeFinished finished)
    {
        Drop(slot);
        slot.HasHandedOver = !finished.IsCutOff;
        Report = Report.And(finished.Report);
    }

    /// <summary>Why a reactor has no tree.</summary>
    public string WhyIdle(TreeSlot slot) => slot switch
    {
        { OffBecause: { } off } => off,
        _ when state.Hung.ContainsKey(slot) => "the reactor hangs",
        _ when state.IsLeaving => "this process is draining",
        { Scope: not ReactorScope.Unfenced } when state.Session is null => "there is no session with etcd",
        _ when state.SchemaTrouble is var (trouble, _) => trouble.Reason,
        { Scope: ReactorScope.Owner } when state.Tenure is null => state.IsEvicted
            ? "this process is evicted from the election"
            : state.Leader is not { } leader ? "there is no leader yet"
            : leader.Token.LeaseId == state.Session?.Session.LeaseId ? "the leadership is changing hands"
            : $"{leader.Member.Id} leads",
        _ when !state.IsSchemaRight => "the version of the stored keys is not known yet",
        _ => "the reactor is waiting to restart",
    };

    private void Start(TreeSlot slot)
    {
        CampaignProtocol.SessionStarted session =
            slot.Scope is ReactorScope.Unfenced ? state.Standalone! : state.Session!;
        var permit = new WritePermit(session.Incarnation, session.Member, session.Gate, session.Session.LeaseId);
        if (slot.Scope is ReactorScope.Owner && state.Tenure is not null)
        {
            permit = permit with { Fence = state.Tenure.Token, Gate = state.Tenure.Gate };
        }

        string id = (++slot.Made).ToString(CultureInfo.InvariantCulture);
        slot.IsEnding = slot.IsReady = slot.HasHandedOver = false;
        TreeSpec spec = SpecOf(slot.Reactor, permit, id);
        slot.Watchdog = spec.State.Tree.Watchdog;
        slot.Tree = carrier.Start($"tree-{IdText.Escape(slot.Name)}-{id}", spec);
    }

    private TreeSpec SpecOf(ReactorRegistration reactor, WritePermit permit, string id)
    {
        OrchestratorOptions options = setting.Options;
        TreeKeys keys = reactor.KeysOf(options, setting.MemberId) with
        {
            Election = KeyPrefix.Own(setting.ElectionName),
            Members = KeyPrefix.Own(setting.MembersPath),
        };
        TreeTelemetry telemetry = setting.Telemetry.Of(reactor.Name);
        var tree = new TreeContext(
            reactor.Name, reactor.Scope, reactor.Options, keys, setting.Time, telemetry,
            new Pauses(new Random(state.Random.Next())))
        {
            Retries = setting.Retries,
            Watchdog = new Watchdog(setting.Time, reason =>
            {
                permit.Gate.Close();
                telemetry.Hung(reason);
                carrier.Send(carrier.Self, new TreeProtocol.TreeHung(reactor.Name, reason));
            }),
        };
        var form = new SnapshotForm(keys, permit.Incarnation, options.Advanced.MemberCodec, setting.MemberGrace)
        {
            Views = reactor.Views,
            Schemas = reactor.Schemas,
        };
        return new TreeSpec(
            new StateSpec(tree, form, permit, () => setting.Etcd.Status.Revision, carrier.Self)
            {
                HasListeners = () => setting.Events.HasListeners || options.Shells.Count > 0,
            },
            new ReactorSpec(
                tree, () => setting.Reactors.Make(reactor), permit.Gate, setting.NewSignal, setting.MemberId),
            peer => new WatcherSpec(tree, setting.Etcd, options.Advanced.RequestTimeout, peer),
            (peer, build) =>
                new TxnSpec(tree, permit, setting.Etcd, options.Advanced.TxnTimeout, $"{id}.{build}", peer),
            options.Advanced.FinishTimeout)
        {
            MemberWatcher = keys.Prefix.Contains(keys.Members) ? null : MemberWatcher,
        };

        WatcherSpec MemberWatcher(IPeer peer) => new(
            tree with { Keys = keys with { Prefix = keys.Members }, Telemetry = setting.Telemetry.Of(reactor.Name) },
            setting.Etcd, options.Advanced.RequestTimeout, peer);
    }

    public sealed record PlanDue : IInnerMessage;
}
