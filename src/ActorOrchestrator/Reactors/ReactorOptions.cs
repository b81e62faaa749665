using System.ComponentModel;
using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator;

/// <summary>How one reactor is run. The HOCON key of an option is its name in kebab case.</summary>
public sealed class ReactorOptions
{
    /// <summary>Options that few programs need. Their configuration keys are not nested under "advanced".</summary>
    public AdvancedReactorOptions Advanced => field ??= new(this);

    /// <summary>The minimum time between ticks while keys change.</summary>
    /// <value>The default is 50 milliseconds; 1 millisecond to 1 hour.</value>
    [Allowed("1ms", "1h")]
    public TimeSpan TickInterval { get; set => field = Sources.ByCode(value); } = TimeSpan.FromMilliseconds(50);

    /// <summary>How many ticks may run back to back after a pause.</summary>
    /// <value>The default is 2; 1 to 100.</value>
    [Allowed("1", "100")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int TickBurst { get; set => field = Sources.ByCode(value); } = 2;

    /// <summary>How often it ticks when nothing changes.</summary>
    /// <value>The default is null: as <see cref="TickInterval"/>, and a <see cref="KeyReactor{TId, TValue}"/> once a
    /// minute. Up to 24 hours; <see cref="Timeout.InfiniteTimeSpan"/> for never.</value>
    [Allowed("tick-interval", "24h", OrInfinite = true)]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan? IdleTickInterval { get; set => field = Sources.ByCode(value); }

    /// <summary>A tick that takes this long is logged as slow.</summary>
    /// <value>The default is 1 second; 1 millisecond to 1 hour.</value>
    [Allowed("1ms", "1h")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan SlowTick { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(1);

    /// <summary>How long a tick, patch, <c>Then</c> or disposal may take. A second later it counts as hung: the process
    /// gives up its leadership or session, and is not alive until the code returns.</summary>
    /// <value>The default is 30 seconds; 1 millisecond to 1 hour.</value>
    [Allowed("1ms", "1h")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan TickBudget { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(30);

    /// <summary>The isolation level of groups that do not set their own.</summary>
    /// <value>The default is <see cref="Isolation.WriteSet"/>.</value>
    public Isolation Isolation { get; set => field = Sources.ByCode(value); } = Isolation.WriteSet;

    /// <summary>How absence is proved for groups that do not set their own guard.</summary>
    /// <value>The default is null: <see cref="AbsenceGuard.Epoch"/> for <see cref="Isolation.WriteSet"/>, else
    /// <see cref="AbsenceGuard.Hold"/>.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public AbsenceGuard? AbsenceGuard { get; set => field = Sources.ByCode(value); }

    /// <summary>Writes values even if they are unchanged, so that watchers see them again.</summary>
    /// <value>The default is false.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool WriteIdentical { get; set => field = Sources.ByCode(value); }

    /// <summary>The maximum number of operations of a transaction, in each of its three lists.</summary>
    /// <value>
    /// The default is 128, inclusive, the same as the server's default; 8 to 10,000. Must not exceed the server's
    /// limit.
    /// </value>
    [Allowed("8", "10000")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int MaxOps { get; set => field = Sources.ByCode(value); } = 128;

    /// <summary>The maximum size of a transaction.</summary>
    /// <value>The default is 1.25 MiB, inclusive; 4 KiB to 100 MiB. The server's own limit is 1.5 MiB.</value>
    [Allowed("4KiB", "100MiB")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int MaxRequestBytes { get; set => field = Sources.ByCode(value); } = 1_310_720;

    /// <summary>
    /// How many path segments below the prefix determine a key's shard. A delete conflicts with groups that create a
    /// key in the same shard.
    /// </summary>
    /// <value>The default is 2; 0 to 8.</value>
    [Allowed("0", "8")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int ShardSegments { get; set => field = Sources.ByCode(value); } = 2;

    /// <summary>
    /// The number of keys in the first page of a listing; later pages are sized by <see cref="PageBytes"/>.
    /// </summary>
    /// <value>The default is 20,000; 1 to 1,000,000.</value>
    [Allowed("1", "1000000")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int PageKeys { get; set => field = Sources.ByCode(value); } = 20_000;

    /// <summary>The maximum number of keys in a page.</summary>
    /// <value>The default is 200,000; 1 to 1,000,000.</value>
    [Allowed("1", "1000000")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int PageKeysMax { get; set => field = Sources.ByCode(value); } = 200_000;

    /// <summary>The size that a page should not exceed.</summary>
    /// <value>The default is 64 MiB; 64 KiB to 256 MiB.</value>
    [Allowed("64KiB", "256MiB")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int PageBytes { get; set => field = Sources.ByCode(value); } = 64 * 1024 * 1024;

    /// <summary>How long a watch may be silent before it is probed.</summary>
    /// <value>The default is 5 seconds; 0.5 seconds to 10 minutes.</value>
    [Allowed("500ms", "10m")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan WatchIdle { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(5);

    /// <summary>How long a watch may be silent before it is replaced.</summary>
    /// <value>The default is 10 seconds; above <see cref="WatchIdle"/>, up to 10 minutes.</value>
    [Allowed("watch-idle", "10m", IsAbove = true)]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan WatchSilent { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(10);

    /// <summary>How often all keys are compared with the store, to find events that a bad server never sent.</summary>
    /// <value>The default is null: never. 1 minute to 24 hours.</value>
    [Allowed("1m", "24h")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan? AuditInterval { get; set => field = Sources.ByCode(value); }

    /// <summary>How many revisions the snapshot may be behind. Beyond that the member is not ready if a revision does
    /// not reach it within a minute.</summary>
    /// <value>The default is 1,000; 1 at least.</value>
    [Allowed("1", "")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public long LagLimit { get; set => field = Sources.ByCode(value); } = 1_000;

    /// <summary>How long a group may keep asking to be retried later.</summary>
    /// <value>The default is 10 seconds; 0 to 1 hour.</value>
    [Allowed("0s", "1h")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan RetryLaterMax { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(10);

    /// <summary>What happens when a reactor keeps throwing.</summary>
    /// <value>The default is <see cref="ReactorFault.Resign"/>.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public ReactorFault ReactorFault { get; set => field = Sources.ByCode(value); } = ReactorFault.Resign;

    /// <summary>How many ticks in a row may throw before <see cref="ReactorFault"/> happens. Since the pauses between
    /// them grow, 10 take 4 minutes.</summary>
    /// <value>The default is 10; 1 to 1,000.</value>
    [Allowed("1", "1000")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int ReactorFaultsMax { get; set => field = Sources.ByCode(value); } = 10;

    /// <summary>What happens after a reactor has finished.</summary>
    /// <value>The default is <see cref="OnFinished.Rejoin"/>.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public OnFinished OnFinished { get; set => field = Sources.ByCode(value); } = OnFinished.Rejoin;

    /// <summary>How often a reactor ticks when nothing changes, unless somebody says it.</summary>
    internal TimeSpan IdleDefault { get; set; }

    /// <summary>The orchestrator's own list, so it includes codecs that are added after the reactor.</summary>
    internal IReadOnlyList<InputCodec> Inputs { get; init; } = [];

    /// <summary>Where the values came from.</summary>
    internal OptionSources Sources { get; } = new();

    /// <summary>Checked before each listing of the keys; null for a reactor that continues after a restore.</summary>
    internal Keys.Snapshots.RestoreGuard? RestoreGuard { get; set; }

    internal Func<Trouble?>? OwnTrouble { get; private set; }

    /// <summary>Adds a problem that only the application knows of to the status of the running reactor, and so to the
    /// health checks and the dashboard. While it is fatal the process is not ready; it stays alive.</summary>
    /// <param name="current">Returns the problem, or null while there is none. It is called on another thread than the
    /// reactor's for each status, and must return at once.</param>
    /// <example><code>
    /// reactor.ReportTrouble(() => billing.IsDown ? new("SHOP-1", "billing is down", false, billing.DownFor) : null);
    /// </code></example>
    public void ReportTrouble(Func<Trouble?> current)
    {
        ArgumentNullException.ThrowIfNull(current);
        OwnTrouble = current;
    }
}

/// <summary>What happens when a reactor keeps throwing.</summary>
public enum ReactorFault
{
    /// <summary>It is retried with increasing delays, up to once a minute.</summary>
    Backoff,

    /// <summary>
    /// The leader resigns, and does not take part in the election for a minute: another member may have a healthy
    /// instance of the reactor. A reactor that runs without leading is retried with increasing delays.
    /// </summary>
    Resign,

    /// <summary>The tree is stopped until the process is started again.</summary>
    StopTree,
}

/// <summary>What happens after a reactor has finished.</summary>
public enum OnFinished
{
    /// <summary>The leader resigns and joins the tail of the queue; other trees restart.</summary>
    Rejoin,

    /// <summary>The reactor is done for as long as the process lives.</summary>
    Stop,
}

/// <summary>When a reactor runs, and how its transactions are fenced.</summary>
public enum ReactorScope
{
    /// <summary>Runs while this process leads; its transactions are fenced by the leader key.</summary>
    Owner,

    /// <summary>Runs while the session is active; its transactions are fenced by the member key.</summary>
    Member,

    /// <summary>Always; its transactions are not fenced. Also named <c>ReactorScope.Unfenced</c>.</summary>
    Standalone,
}
