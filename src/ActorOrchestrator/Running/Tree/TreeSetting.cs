using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Api.Snapshots;
using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Running.Diagnostics;
using ActorOrchestrator.Running.Loops;

namespace ActorOrchestrator.Running.Tree;

/// <summary>What the four loops of one tree have in common. It belongs to one tenure or session and never
/// changes.</summary>
internal sealed record TreeSetting
{
    public required string Reactor { get; init; }

    public required ReactorScope Scope { get; init; }

    public required ReactorOptions Options { get; init; }

    public required KeyPrefix Prefix { get; init; }

    public required ReservedKeys Reserved { get; init; }

    /// <summary>Which tree of this reactor it is in this process; part of its transactions' ids.</summary>
    public required string Id { get; init; }

    public required string MemberId { get; init; }

    /// <summary>New for each session.</summary>
    public required string Incarnation { get; init; }

    /// <summary>What every transaction proves; null for a standalone tree.</summary>
    public required FenceToken? Fence { get; init; }

    /// <summary>Asked before each request.</summary>
    public required FenceGate Gate { get; init; }

    /// <summary>Of the markers, and of keys that are bound to the session.</summary>
    public required long Lease { get; init; }

    public required IEtcdClient Etcd { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>Spreads pauses. Each tree has its own, since it is not thread-safe.</summary>
    public required Random Random { get; init; }

    public required TreeTelemetry Telemetry { get; init; }

    /// <summary>Makes a reactor; each tree begins with a new one.</summary>
    public required Func<IReactor> NewReactor { get; init; }

    public ImmutableArray<ViewSlot> Views { get; init; } = [];

    /// <summary>The kinds of keys that the program has named.</summary>
    public ImmutableArray<KeySchema> Schemas { get; init; } = [];

    /// <summary>What the candidates' keys begin with: they are no user's keys.</summary>
    public required KeyPrefix Election { get; init; }

    /// <summary>What the members' keys begin with.</summary>
    public required KeyPrefix Members { get; init; }

    public required ICodec<MemberInfo> MemberCodec { get; init; }

    /// <summary>How long a vanished member stays.</summary>
    public required TimeSpan MemberGrace { get; init; }

    public required TimeSpan RequestTimeout { get; init; }

    public required TimeSpan TxnTimeout { get; init; }

    /// <summary>For the last groups of a reactor that has finished.</summary>
    public required TimeSpan FinishTimeout { get; init; }

    /// <summary>Who is told what happens.</summary>
    public required IPeer Root { get; init; }

    /// <summary>On the monotonic clock.</summary>
    public TimeSpan Now => Time.GetElapsedTime(0);

    public EtcdKey Marker => Reserved.Marker(MemberId, Reactor);

    /// <summary>Whether a key is the orchestrator's own: users neither see nor write it.</summary>
    public bool IsReserved(EtcdKey key) => Reserved.Has(key) || Members.Contains(key) || Election.Contains(key);

    /// <summary>C6: half to all of a time that doubles.</summary>
    public TimeSpan ConflictPause(int conflicts) =>
        Doubled(Limits.ConflictFirst, Limits.ConflictLast, (conflicts / 2) - 1) * (0.5 + (Spread() / 2));

    /// <summary>C7: half to one and a half of a time that doubles.</summary>
    public TimeSpan TransientPause(int tries, bool storeFull) =>
        Doubled(Limits.TransientFirst, storeFull ? Limits.StoreFullLast : Limits.TransientLast, tries)
            * (0.5 + Spread());

    /// <summary>Four to six fifths of a pause: trees that failed together do not come back together.</summary>
    public TimeSpan Around(TimeSpan pause) => pause * (0.8 + (Spread() * 0.4));

    /// <summary>The first time, doubled so often, but not beyond the last.</summary>
    public static TimeSpan Doubled(TimeSpan first, TimeSpan last, int times)
    {
        double grown = first.Ticks * Math.Pow(2, Math.Max(0, times));
        return grown < last.Ticks ? TimeSpan.FromTicks((long)grown) : last;
    }

    private double Spread()
    {
        // The loops of a tree are on different threads.
        lock (Random)
        {
            return Random.NextDouble();
        }
    }
}
