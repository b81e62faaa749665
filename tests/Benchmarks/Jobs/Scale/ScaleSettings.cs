using ActorOrchestrator;
using ActorOrchestrator.TestSupport;

namespace Benchmarks.Jobs.Scale;

/// <summary>The sizes of a run, and the etcd that it uses.</summary>
internal sealed record ScaleSettings
{
    /// <summary>Only shows that the rows work: its ratios mean little.</summary>
    public static ScaleSettings Short { get; } = new()
    {
        FewJobs = 50,
        LoginJobs = 100,
        DrainedJobs = 200,
        ManyJobs = 200,
        InboxLimit = 1_000,
        SerialCalls = 20,
        Rounds = 1,
        Window = TimeSpan.FromSeconds(3),
    };

    public int FewJobs { get; init; } = 1_000;

    public int LoginJobs { get; init; } = 3_000;

    public int DrainedJobs { get; init; } = 10_000;

    public int ManyJobs { get; init; } = 100_000;

    public int InboxLimit { get; init; } = new OrchestratorOptions().Advanced.TotalInboxLimit;

    /// <summary>In a round that makes one call at a time.</summary>
    public int SerialCalls { get; init; } = 200;

    public int Rounds { get; init; } = 3;

    /// <summary>How long the dashboard is open.</summary>
    public TimeSpan Window { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Not the default, because three members on one machine take much longer to fill.</summary>
    public bool IsRecommended { get; init; }

    public Task<EtcdDeployment> StartEtcdAsync() =>
        IsRecommended ? EtcdDeployment.StartRecommendedAsync() : EtcdDeployment.StartPlainAsync(EtcdBinary.Current);
}
