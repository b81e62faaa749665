namespace ActorOrchestrator;

/// <summary>The rarely needed part of <see cref="OrchestratorOptions"/>, which stores the values.</summary>
/// <example><code>o.Advanced.AskTimeout = TimeSpan.FromSeconds(30);</code></example>
public sealed class AdvancedOrchestratorOptions
{
    private readonly OrchestratorOptions _all;

    internal AdvancedOrchestratorOptions(OrchestratorOptions all) => _all = all;

    /// <inheritdoc cref="OrchestratorOptions.Root"/>
    public KeyPrefix? Root { get => _all.Root; set => _all.Root = value; }

    /// <inheritdoc cref="OrchestratorOptions.Election"/>
    public string? Election { get => _all.Election; set => _all.Election = value; }

    /// <inheritdoc cref="OrchestratorOptions.Members"/>
    public string? Members { get => _all.Members; set => _all.Members = value; }

    /// <inheritdoc cref="OrchestratorOptions.ReservedPath"/>
    public string ReservedPath { get => _all.ReservedPath; set => _all.ReservedPath = value; }

    /// <inheritdoc cref="OrchestratorOptions.BuildId"/>
    public string? BuildId { get => _all.BuildId; set => _all.BuildId = value; }

    /// <inheritdoc cref="OrchestratorOptions.Address"/>
    public string Address { get => _all.Address; set => _all.Address = value; }

    /// <inheritdoc cref="OrchestratorOptions.MemberCodec"/>
    public ICodec<MemberInfo> MemberCodec { get => _all.MemberCodec; set => _all.MemberCodec = value; }

    /// <inheritdoc cref="OrchestratorOptions.LeaseMargin"/>
    public TimeSpan? LeaseMargin { get => _all.LeaseMargin; set => _all.LeaseMargin = value; }

    /// <inheritdoc cref="OrchestratorOptions.CampaignRate"/>
    public double CampaignRate { get => _all.CampaignRate; set => _all.CampaignRate = value; }

    /// <inheritdoc cref="OrchestratorOptions.CampaignBurst"/>
    public int CampaignBurst { get => _all.CampaignBurst; set => _all.CampaignBurst = value; }

    /// <inheritdoc cref="OrchestratorOptions.TakeoverDelay"/>
    public TimeSpan TakeoverDelay { get => _all.TakeoverDelay; set => _all.TakeoverDelay = value; }

    /// <inheritdoc cref="OrchestratorOptions.RestartInterval"/>
    public TimeSpan RestartInterval { get => _all.RestartInterval; set => _all.RestartInterval = value; }

    /// <inheritdoc cref="OrchestratorOptions.RestartBurst"/>
    public int RestartBurst { get => _all.RestartBurst; set => _all.RestartBurst = value; }

    /// <inheritdoc cref="OrchestratorOptions.TotalInboxLimit"/>
    public int TotalInboxLimit { get => _all.TotalInboxLimit; set => _all.TotalInboxLimit = value; }

    /// <inheritdoc cref="OrchestratorOptions.AssumedQuotaBytes"/>
    public long AssumedQuotaBytes { get => _all.AssumedQuotaBytes; set => _all.AssumedQuotaBytes = value; }

    /// <inheritdoc cref="OrchestratorOptions.ResignDrain"/>
    public TimeSpan ResignDrain { get => _all.ResignDrain; set => _all.ResignDrain = value; }

    /// <inheritdoc cref="OrchestratorOptions.FinishTimeout"/>
    public TimeSpan FinishTimeout { get => _all.FinishTimeout; set => _all.FinishTimeout = value; }

    /// <inheritdoc cref="OrchestratorOptions.DrainDelay"/>
    public TimeSpan DrainDelay { get => _all.DrainDelay; set => _all.DrainDelay = value; }

    /// <inheritdoc cref="OrchestratorOptions.RequestTimeout"/>
    public TimeSpan RequestTimeout { get => _all.RequestTimeout; set => _all.RequestTimeout = value; }

    /// <inheritdoc cref="OrchestratorOptions.TxnTimeout"/>
    public TimeSpan TxnTimeout { get => _all.TxnTimeout; set => _all.TxnTimeout = value; }

    /// <inheritdoc cref="OrchestratorOptions.AskTimeout"/>
    public TimeSpan AskTimeout { get => _all.AskTimeout; set => _all.AskTimeout = value; }

    /// <inheritdoc cref="OrchestratorOptions.SchemaVersion"/>
    public int SchemaVersion { get => _all.SchemaVersion; set => _all.SchemaVersion = value; }

    /// <inheritdoc cref="OrchestratorOptions.StopHostOnFailure"/>
    public bool StopHostOnFailure { get => _all.StopHostOnFailure; set => _all.StopHostOnFailure = value; }
}
