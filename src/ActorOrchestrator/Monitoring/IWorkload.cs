using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Monitoring;

/// <summary>A kind of work that a cluster runs, such as jobs, tasks or feeds. The leader polls it for alerts.</summary>
internal interface IWorkload
{
    /// <summary>Reads its state from etcd. Calls do not overlap.</summary>
    /// <param name="revision">Of the store, just before this call. If it is unchanged, so are the keys.</param>
    /// <param name="stop">Cancels the reads.</param>
    Task<WorkloadReport> ReadAsync(long revision, CancellationToken stop);
}

/// <summary>Creates a workload for a leadership term.</summary>
internal delegate IWorkload WorkloadFactory(IEtcdClient etcd, TimeProvider time, IServiceProvider? services);

/// <summary>How an orchestrator monitors its cluster.</summary>
internal sealed class MonitorOptions
{
    /// <summary>The workloads besides jobs, which every cluster can have.</summary>
    public List<WorkloadFactory> Workloads { get; } = [];

    /// <summary>The time between polls; null if another orchestrator of the process monitors this cluster.</summary>
    public TimeSpan? Interval { get; set; } = TimeSpan.FromSeconds(5);
}
