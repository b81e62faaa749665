using ActorOrchestrator.Cluster.Diagnostics;
using ActorOrchestrator.Cluster.Hosting;
using Akka.Actor;
using Akka.Cluster;
using Member = Akka.Cluster.Member;

namespace ActorOrchestrator.Cluster.Downing;

/// <summary>The split-brain resolver: lists unreachable members in etcd, and downs those that etcd lists.</summary>
/// <remarks>
/// <para><b>States.</b> Idle; waiting for a split to be stable; asking etcd. Only the leader of a side leaves the
/// first. It follows the cluster in all three, and a change of the split withdraws the request (decision 0015).</para>
/// <para><b>Pure part.</b> <see cref="Split"/>.</para>
/// <para><b>Failure.</b> A restart subscribes again. If etcd refuses or the patience ends, this side is downed.</para>
/// </remarks>
internal sealed class ResolverActor(Akka.Cluster.Cluster cluster, ResolverSettings settings)
    : UntypedActor, IWithTimers
{
    private readonly Dictionary<UniqueAddress, Member> _members = [];
    private readonly HashSet<UniqueAddress> _unreachable = [];
    private Address? _leader;
    private ImmutableArray<NodeId> _awaited = [];
    private CancellationTokenSource? _request;

    public ITimerScheduler Timers { get; set; } = null!;

    // Not before it is needed: this actor starts with the actor system, and wrong options are for the host to report.
    private EtcdExtension Etcd => EtcdExtension.Get(cluster.System);

    private Split View => cluster.ViewOf(_members.Values, _unreachable, settings.Role);

    // As in Akka's resolver, a node that is still Joining decides nothing.
    private bool IsResponsible => cluster.SelfAddress.Equals(_leader)
        && _members.GetValueOrDefault(cluster.SelfUniqueAddress) is { Status: not MemberStatus.Joining };

    public static Props Props(Akka.Cluster.Cluster cluster, ResolverSettings settings) =>
        Akka.Actor.Props.Create(() => new ResolverActor(cluster, settings)).WithDeploy(Deploy.Local);

    protected override void PreStart() => cluster.Subscribe(
        Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent),
        typeof(ClusterEvent.IReachabilityEvent), typeof(ClusterEvent.LeaderChanged));

    protected override void PostStop()
    {
        cluster.Unsubscribe(Self);
        Withdraw();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClusterEvent.MemberRemoved { Member.UniqueAddress: var node }:
                _members.Remove(node);
                _unreachable.Remove(node);
                break;
            case ClusterEvent.IMemberEvent { Member: var member }:
                _members[member.UniqueAddress] = member;
                break;
            case ClusterEvent.UnreachableMember { Member.UniqueAddress: var node }:
                _unreachable.Add(node);
                break;
            case ClusterEvent.ReachableMember { Member.UniqueAddress: var node }:
                _unreachable.Remove(node);
                break;
            case ClusterEvent.LeaderChanged changed:
                _leader = changed.Leader;
                break;
            case Stable:
                Ask();
                break;
            case Answered answer:
                CarryOut(answer);
                break;
            default:
                Unhandled(message);
                break;
        }

        FollowSplit();
    }

    /// <summary>Starts to wait anew whenever other members are unreachable than before.</summary>
    private void FollowSplit()
    {
        Split? split = _unreachable.Count > 0 && IsResponsible && View is { NeedsVerdict: true } view ? view : null;
        ImmutableArray<NodeId> unreachable = split?.Unreachable ?? [];
        if (unreachable.SequenceEqual(_awaited))
        {
            return;
        }

        Withdraw();
        _awaited = unreachable;
        Timers.Cancel(nameof(Stable));
        if (split is not null)
        {
            TimeSpan delay = split.IsMinority ? settings.MinorityDelay : TimeSpan.Zero;
            Timers.StartSingleTimer(nameof(Stable), new Stable(), settings.StableAfter + delay);
        }
    }

    private void Ask()
    {
        Split split = View;
        if (split.IsLeaving)
        {
            Down(split.Reachable);
            return;
        }

        _request = new CancellationTokenSource();
        CancellationToken withdrawn = _request.Token;
        _ = new ArbiterClient(Etcd.Shared, Etcd.Settings.Arbiter, settings.Name)
            .DecideAsync(split, settings.StableAfter, withdrawn)
            .PipeTo(
                Self,
                success: losers => new Answered(losers, null, withdrawn),
                failure: failure => new Answered(null, failure, withdrawn));
    }

    private void CarryOut(Answered answer)
    {
        bool isCurrent = !answer.Withdrawn.IsCancellationRequested;
        if (answer.Losers is { } losers)
        {
            // Also of a request that was withdrawn too late: a listed node would lose every later split.
            Down(View.ToDown(losers));
        }
        else if (isCurrent && answer.Failure is { } failure && !Etcd.Shared.Closing.IsCancellationRequested)
        {
            Etcd.Shared.Log.SplitUndecided(failure);
            Down(View.Reachable);
        }

        // Should the split outlast this answer, it is decided again.
        if (isCurrent)
        {
            _awaited = [];
        }
    }

    private void Down(ImmutableArray<NodeId> nodes)
    {
        // This node last, so that it still tells the others.
        foreach (NodeId node in nodes.OrderBy(cluster.SelfUniqueAddress.ToNode().Equals))
        {
            Etcd.Shared.Log.Downing(node);
            cluster.Down(Address.Parse(node.Address));
        }
    }

    private void Withdraw()
    {
        _request?.Cancel();
        _request?.Dispose();
        _request = null;
    }

    private sealed record Stable : INoSerializationVerificationNeeded;

    private sealed record Answered(ImmutableHashSet<NodeId>? Losers, Exception? Failure, CancellationToken Withdrawn)
        : INoSerializationVerificationNeeded;
}

/// <summary>What the resolver takes from <c>akka.cluster.split-brain-resolver</c>.</summary>
/// <param name="Name">Of the list of losers in etcd.</param>
/// <param name="Role">Only members with it count towards the size of a side; null for all.</param>
/// <param name="StableAfter">How long the same members have to be unreachable.</param>
/// <param name="MinorityDelay">How much longer the smaller side waits.</param>
internal sealed record ResolverSettings(string Name, string? Role, TimeSpan StableAfter, TimeSpan MinorityDelay);
