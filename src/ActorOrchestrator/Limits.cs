namespace ActorOrchestrator;

/// <summary>Everything of the core that can grow, repeat or wait has its bound here, unless it is an option.</summary>
internal static class Limits
{
    /// <summary>Of one tick. The first ones are taken; the others are for the next tick, which sees what these have
    /// changed.</summary>
    public const int GroupsPerTick = 10_000;

    /// <summary>How often a KeyReactor ticks when nothing changes and no key is due.</summary>
    public static readonly TimeSpan KeyReactorIdle = TimeSpan.FromMinutes(1);

    /// <summary>For how much later a key may be due, that a process which stops waits for it: who looks whether
    /// something has ended looks more often.</summary>
    public static readonly TimeSpan DrainWait = TimeSpan.FromSeconds(1);

    /// <summary>Of one group: far more than fits into a transaction.</summary>
    public const int PatchesPerGroup = 1_000;

    /// <summary>Bytes of a key. etcd has no limit of its own; a path of a thousand segments is a mistake.</summary>
    public const int KeyBytes = 8 * 1024;

    /// <summary>Bytes of a group's name: it stands in logs and events.</summary>
    public const int GroupNameBytes = 512;

    /// <summary>Groups of submissions that wait in one tree; more are refused with AO-ORC-0102.</summary>
    public const int PendingGroups = 16_384;

    /// <summary>Groups of one submission.</summary>
    public const int GroupsPerSubmission = 256;

    /// <summary>Inputs that wait for the next tick; more are refused with AO-ORC-0102.</summary>
    public const int InputsWaiting = 10_000;

    /// <summary>A forwarded input must fit into a request as Base64; more is refused with AO-ORC-0110.</summary>
    public const int InputBytes = 256 * 1024;

    /// <summary>Batches of events that the state has not taken yet; then the stream is not read (W13).</summary>
    public const int FeedWindow = 64;

    /// <summary>Bytes of events that the state has not taken yet; then the stream is not read either.</summary>
    public const long FeedWindowBytes = 32 * 1024 * 1024;

    /// <summary>Lists in a row that compaction broke off; then the feed counts as degraded, and goes on (W3).</summary>
    public const int ListAttempts = 5;

    /// <summary>Quarantined keys, and quarantined groups; beyond it the oldest leaves.</summary>
    public const int Quarantined = 10_000;

    /// <summary>Deletes that are remembered for the sake of holds; beyond it, held keys count as touched.</summary>
    public const int DeletesTraced = 10_000;

    /// <summary>Events that wait for a slow subscriber; beyond it the oldest are lost, and it is told.</summary>
    public const int EventsWaiting = 1_024;

    /// <summary>Snapshots that are waited for by commands; more are refused.</summary>
    public const int Waiting = 1_024;

    /// <summary>Trees that are built anew within <see cref="RebuildWindow"/>; then somebody else should lead.</summary>
    public const int Rebuilds = 5;

    /// <summary>Ticks in a row that throw before the member counts as degraded: one may be bad luck.</summary>
    public const int FaultsTold = 3;

    /// <summary>Lines of one kind that a tree logs at once; then one in <see cref="LinePause"/>, and the number of the
    /// others. A reactor repeats its mistake 20 times a second.</summary>
    public const int LinesAtOnce = 10;

    /// <summary>The default of <c>BacklogLimit</c>.</summary>
    public const int EntityBacklog = 250_000;

    /// <summary>The default of an entity's <c>InboxLimit</c>.</summary>
    public const int EntityInbox = 10_000;

    /// <summary>The exit code of a process that must not run on what is stored.</summary>
    public const int RefusedExit = 4;

    /// <summary>Traces that one tick is linked to; the others are not lost, but end at their command.</summary>
    public const int Causes = 32;

    /// <summary>Reactors of an orchestrator; each has a watch and a copy of its keys.</summary>
    public const int Reactors = 64;

    /// <summary>See <see cref="Rebuilds"/>.</summary>
    public static readonly TimeSpan RebuildWindow = TimeSpan.FromMinutes(5);

    /// <summary>First wait before a tree is built anew; it doubles.</summary>
    public static readonly TimeSpan RebuildFirst = TimeSpan.FromSeconds(1);

    /// <summary>Longest wait before a tree is built anew.</summary>
    public static readonly TimeSpan RebuildLast = TimeSpan.FromSeconds(30);

    /// <summary>Campaign backoff after repeated tree failures.</summary>
    public static readonly TimeSpan TreeCooldown = TimeSpan.FromSeconds(60);

    /// <summary>How long the children of a stopped tree may take to find out what became of a lost answer.</summary>
    public static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    /// <summary>First pause after a conflict; it doubles (C6). With 5 ms, ten workers on one key needed 2.7
    /// transactions for a commit instead of 1.9.</summary>
    public static readonly TimeSpan ConflictFirst = TimeSpan.FromMilliseconds(20);

    /// <summary>Longest pause after a conflict. With a second, the slowest of ten workers on one key got next to
    /// nothing.</summary>
    public static readonly TimeSpan ConflictLast = TimeSpan.FromMilliseconds(80);

    /// <summary>First pause after a request that was not applied; it doubles (C7).</summary>
    public static readonly TimeSpan TransientFirst = TimeSpan.FromMilliseconds(50);

    /// <summary>Longest pause after a request that was not applied.</summary>
    public static readonly TimeSpan TransientLast = TimeSpan.FromSeconds(5);

    /// <summary>How long a group that wants to be tried later waits for a change.</summary>
    public static readonly TimeSpan RetryLaterPause = TimeSpan.FromMilliseconds(100);

    /// <summary>How long somebody else's hold on an absent key is waited for. Then it is taken over: its owner notices.
    /// </summary>
    public static readonly TimeSpan HoldPatience = TimeSpan.FromSeconds(10);

    /// <summary>The shortest time after which a reactor can want to be called again.</summary>
    public static readonly TimeSpan RequeueMin = TimeSpan.FromMilliseconds(1);

    /// <summary>The longest time after which a reactor can want to be called again; timers do not reach further than
    /// weeks.</summary>
    public static readonly TimeSpan RequeueMax = TimeSpan.FromHours(24);

    /// <summary>See <see cref="LinesAtOnce"/>.</summary>
    public static readonly TimeSpan LinePause = TimeSpan.FromMinutes(1);

    /// <summary>First pause after a tick that threw; it doubles.</summary>
    public static readonly TimeSpan FaultFirst = TimeSpan.FromSeconds(1);

    /// <summary>Longest pause after a tick that threw.</summary>
    public static readonly TimeSpan FaultLast = TimeSpan.FromSeconds(60);

    /// <summary>First pause of a feed that cannot read; it doubles.</summary>
    public static readonly TimeSpan FeedFirst = TimeSpan.FromMilliseconds(50);

    /// <summary>Longest pause of a feed that cannot read.</summary>
    public static readonly TimeSpan FeedLast = TimeSpan.FromSeconds(5);

    /// <summary>How long a wanted revision is waited for before the stream is asked for its progress (W10).</summary>
    public static readonly TimeSpan ProbeAfter = TimeSpan.FromSeconds(1);

    /// <summary>Then the stream is replaced.</summary>
    public static readonly TimeSpan ReconnectAfter = TimeSpan.FromSeconds(10);

    /// <summary>Then everything is read anew.</summary>
    public static readonly TimeSpan ResyncAfter = TimeSpan.FromSeconds(30);

    /// <summary>How long a snapshot may be behind the store until the member is not ready: a burst is no lag.</summary>
    public static readonly TimeSpan LagPatience = TimeSpan.FromSeconds(60);

    /// <summary>How long a command waits for a snapshot.</summary>
    public static readonly TimeSpan SnapshotWait = TimeSpan.FromSeconds(5);

    /// <summary>How long idle ticks are measured before their cost is logged: enough to outweigh warm-up.</summary>
    public static readonly TimeSpan IdleReport = TimeSpan.FromMinutes(1);

    /// <summary>Time to live of the lease that holds the markers of standalone trees. It fences nothing.</summary>
    public static readonly TimeSpan StandaloneTtl = TimeSpan.FromSeconds(30);

    /// <summary>How long the store may say that a tenure is over before its watch says so, too.</summary>
    public static readonly TimeSpan FencedGrace = TimeSpan.FromSeconds(5);

    /// <summary>The shortest time that a vanished member stays.</summary>
    public static readonly TimeSpan MemberGraceMin = TimeSpan.FromSeconds(5);
}
