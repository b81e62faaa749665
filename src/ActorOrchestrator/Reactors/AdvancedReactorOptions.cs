namespace ActorOrchestrator;

/// <summary>The rarely needed part of <see cref="ReactorOptions"/>, which stores the values.</summary>
/// <example><code>reactor.Advanced.IdleTickInterval = TimeSpan.FromMinutes(1);</code></example>
public sealed class AdvancedReactorOptions
{
    private readonly ReactorOptions _all;

    internal AdvancedReactorOptions(ReactorOptions all) => _all = all;

    /// <inheritdoc cref="ReactorOptions.TickBurst"/>
    public int TickBurst { get => _all.TickBurst; set => _all.TickBurst = value; }

    /// <inheritdoc cref="ReactorOptions.IdleTickInterval"/>
    public TimeSpan? IdleTickInterval { get => _all.IdleTickInterval; set => _all.IdleTickInterval = value; }

    /// <inheritdoc cref="ReactorOptions.SlowTick"/>
    public TimeSpan SlowTick { get => _all.SlowTick; set => _all.SlowTick = value; }

    /// <inheritdoc cref="ReactorOptions.TickBudget"/>
    public TimeSpan TickBudget { get => _all.TickBudget; set => _all.TickBudget = value; }

    /// <inheritdoc cref="ReactorOptions.AbsenceGuard"/>
    public AbsenceGuard? AbsenceGuard { get => _all.AbsenceGuard; set => _all.AbsenceGuard = value; }

    /// <inheritdoc cref="ReactorOptions.WriteIdentical"/>
    public bool WriteIdentical { get => _all.WriteIdentical; set => _all.WriteIdentical = value; }

    /// <inheritdoc cref="ReactorOptions.MaxOps"/>
    public int MaxOps { get => _all.MaxOps; set => _all.MaxOps = value; }

    /// <inheritdoc cref="ReactorOptions.MaxRequestBytes"/>
    public int MaxRequestBytes { get => _all.MaxRequestBytes; set => _all.MaxRequestBytes = value; }

    /// <inheritdoc cref="ReactorOptions.ShardSegments"/>
    public int ShardSegments { get => _all.ShardSegments; set => _all.ShardSegments = value; }

    /// <inheritdoc cref="ReactorOptions.PageKeys"/>
    public int PageKeys { get => _all.PageKeys; set => _all.PageKeys = value; }

    /// <inheritdoc cref="ReactorOptions.PageKeysMax"/>
    public int PageKeysMax { get => _all.PageKeysMax; set => _all.PageKeysMax = value; }

    /// <inheritdoc cref="ReactorOptions.PageBytes"/>
    public int PageBytes { get => _all.PageBytes; set => _all.PageBytes = value; }

    /// <inheritdoc cref="ReactorOptions.WatchIdle"/>
    public TimeSpan WatchIdle { get => _all.WatchIdle; set => _all.WatchIdle = value; }

    /// <inheritdoc cref="ReactorOptions.WatchSilent"/>
    public TimeSpan WatchSilent { get => _all.WatchSilent; set => _all.WatchSilent = value; }

    /// <inheritdoc cref="ReactorOptions.AuditInterval"/>
    public TimeSpan? AuditInterval { get => _all.AuditInterval; set => _all.AuditInterval = value; }

    /// <inheritdoc cref="ReactorOptions.LagLimit"/>
    public long LagLimit { get => _all.LagLimit; set => _all.LagLimit = value; }

    /// <inheritdoc cref="ReactorOptions.RetryLaterMax"/>
    public TimeSpan RetryLaterMax { get => _all.RetryLaterMax; set => _all.RetryLaterMax = value; }

    /// <inheritdoc cref="ReactorOptions.ReactorFault"/>
    public ReactorFault ReactorFault { get => _all.ReactorFault; set => _all.ReactorFault = value; }

    /// <inheritdoc cref="ReactorOptions.ReactorFaultsMax"/>
    public int ReactorFaultsMax { get => _all.ReactorFaultsMax; set => _all.ReactorFaultsMax = value; }

    /// <inheritdoc cref="ReactorOptions.OnFinished"/>
    public OnFinished OnFinished { get => _all.OnFinished; set => _all.OnFinished = value; }
}
