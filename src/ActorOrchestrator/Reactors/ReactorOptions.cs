using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator;

/// <summary>How one reactor is run. The HOCON key of an option is its name in kebab case.</summary>
public sealed class ReactorOptions
{
    /// <summary>Options that few programs need. Their configuration keys are not nested under "advanced".</summary>
    public AdvancedReactorOptions Advanced => field ??= new(Sources);

    /// <summary>The minimum time between ticks while keys change.</summary>
    /// <value>The default is 50 milliseconds; 1 millisecond to 1 hour.</value>
    [Allowed("1ms", "1h")]
    public TimeSpan TickInterval { get; set => field = Sources.ByCode(value); } = TimeSpan.FromMilliseconds(50);

    /// <summary>The isolation level of groups that do not set their own.</summary>
    /// <value>The default is <see cref="Isolation.WriteSet"/>.</value>
    public Isolation Isolation { get; set => field = Sources.ByCode(value); } = Isolation.WriteSet;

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

    /// <summary>Always; its transactions are not fenced.</summary>
    Unfenced,
}
