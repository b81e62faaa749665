using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator;

/// <summary>The rarely needed part of <see cref="ReactorOptions"/>.</summary>
/// <example><code>reactor.Advanced.IdleTickInterval = TimeSpan.FromMinutes(1);</code></example>
public sealed class AdvancedReactorOptions
{
    private readonly OptionSources _sources;

    internal AdvancedReactorOptions(OptionSources sources) => _sources = sources;

    /// <summary>How many ticks may run back to back after a pause.</summary>
    /// <value>The default is 2; 1 to 100.</value>
    [Allowed("1", "100")]
    public int TickBurst { get; set => field = _sources.ByCode(value); } = 2;

    /// <summary>How often it ticks when nothing changes.</summary>
    /// <value>The default is null: as <see cref="ReactorOptions.TickInterval"/>, and a <see cref="KeyReactor{TId,
    /// TValue}"/> once a minute. Up to 24 hours; <see cref="Timeout.InfiniteTimeSpan"/> for never.</value>
    [Allowed("tick-interval", "24h", OrInfinite = true)]
    public TimeSpan? IdleTickInterval { get; set => field = _sources.ByCode(value); }

    /// <summary>A tick that takes this long is logged as slow.</summary>
    /// <value>The default is 1 second; 1 millisecond to 1 hour.</value>
    [Allowed("1ms", "1h")]
    public TimeSpan SlowTick { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(1);

    /// <summary>How long a tick, patch, <c>Then</c> or disposal may take. A second later it counts as hung: the process
    /// gives up its leadership or session, and is not alive until the code returns.</summary>
    /// <value>The default is 30 seconds; 1 millisecond to 1 hour.</value>
    [Allowed("1ms", "1h")]
    public TimeSpan TickBudget { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(30);

    /// <summary>How absence is proved for groups that do not set their own guard.</summary>
    /// <value>The default is null: <see cref="AbsenceGuard.Epoch"/> for <see cref="Isolation.WriteSet"/>, else
    /// <see cref="AbsenceGuard.Hold"/>.</value>
    public AbsenceGuard? AbsenceGuard { get; set => field = _sources.ByCode(value); }

    /// <summary>Writes values even if they are unchanged, so that watchers see them again.</summary>
    /// <value>The default is false.</value>
    public bool WriteIdentical { get; set => field = _sources.ByCode(value); }

    /// <summary>The maximum number of operations of a transaction, in each of its three lists.</summary>
    /// <value>
    /// The default is 128, inclusive, the same as the server's default; 8 to 10,000. Must not exceed the server's
    /// limit.
    /// </value>
    [Allowed("8", "10000")]
    public int MaxOps { get; set => field = _sources.ByCode(value); } = 128;

    /// <summary>The maximum size of a transaction.</summary>
    /// <value>The default is 1.25 MiB, inclusive; 4 KiB to 100 MiB. The server's own limit is 1.5 MiB.</value>
    [Allowed("4KiB", "100MiB")]
    public int MaxRequestBytes { get; set => field = _sources.ByCode(value); } = 1_310_720;

    /// <summary>
    /// How many path segments below the prefix determine a key's shard. A delete conflicts with groups that create a
    /// key in the same shard.
    /// </summary>
    /// <value>The default is 2; 0 to 8.</value>
    [Allowed("0", "8")]
    public int ShardSegments { get; set => field = _sources.ByCode(value); } = 2;

    /// <summary>
    /// The number of keys in the first page of a listing; later pages are sized by <see cref="PageBytes"/>.
    /// </summary>
    /// <value>The default is 20,000; 1 to 1,000,000.</value>
    [Allowed("1", "1000000")]
    public int PageKeys { get; set => field = _sources.ByCode(value); } = 20_000;

    /// <summary>The maximum number of keys in a page.</summary>
    /// <value>The default is 200,000; 1 to 1,000,000.</value>
    [Allowed("1", "1000000")]
    public int PageKeysMax { get; set => field = _sources.ByCode(value); } = 200_000;

    /// <summary>The size that a page should not exceed.</summary>
    /// <value>The default is 64 MiB; 64 KiB to 256 MiB.</value>
    [Allowed("64KiB", "256MiB")]
    public int PageBytes { get; set => field = _sources.ByCode(value); } = 64 * 1024 * 1024;

    /// <summary>How long a watch may be silent before it is probed.</summary>
    /// <value>The default is 5 seconds; 0.5 seconds to 10 minutes.</value>
    [Allowed("500ms", "10m")]
    public TimeSpan WatchIdle { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(5);

    /// <summary>How long a watch may be silent before it is replaced.</summary>
    /// <value>The default is 10 seconds; above <see cref="WatchIdle"/>, up to 10 minutes.</value>
    [Allowed("watch-idle", "10m", IsAbove = true)]
    public TimeSpan WatchSilent { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(10);

    /// <summary>How often all keys are compared with the store, to find events that a bad server never sent.</summary>
    /// <value>The default is null: never. 1 minute to 24 hours.</value>
    [Allowed("1m", "24h")]
    public TimeSpan? AuditInterval { get; set => field = _sources.ByCode(value); }

    /// <summary>How many revisions the snapshot may be behind. Beyond that the member is not ready if a revision does
    /// not reach it within a minute.</summary>
    /// <value>The default is 1,000; 1 at least.</value>
    [Allowed("1", "")]
    public long LagLimit { get; set => field = _sources.ByCode(value); } = 1_000;

    /// <summary>How long a group may keep asking to be retried later.</summary>
    /// <value>The default is 10 seconds; 0 to 1 hour.</value>
    [Allowed("0s", "1h")]
    public TimeSpan RetryLaterMax { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(10);

    /// <summary>What happens when a reactor keeps throwing.</summary>
    /// <value>The default is <see cref="ReactorFault.Resign"/>.</value>
    public ReactorFault ReactorFault { get; set => field = _sources.ByCode(value); } = ReactorFault.Resign;

    /// <summary>How many ticks in a row may throw before <see cref="ReactorFault"/> happens. Since the pauses between
    /// them grow, 10 take 4 minutes.</summary>
    /// <value>The default is 10; 1 to 1,000.</value>
    [Allowed("1", "1000")]
    public int ReactorFaultsMax { get; set => field = _sources.ByCode(value); } = 10;

    /// <summary>What happens after a reactor has finished.</summary>
    /// <value>The default is <see cref="OnFinished.Rejoin"/>.</value>
    public OnFinished OnFinished { get; set => field = _sources.ByCode(value); } = OnFinished.Rejoin;
}
