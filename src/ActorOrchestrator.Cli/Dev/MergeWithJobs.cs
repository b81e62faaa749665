using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Top;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>The jobs and entities that run beside the merge. With <c>--once</c>, the leader is killed while all are
/// under way.</summary>
/// <remarks>The kill always falls inside the merge, however fast or slow the machine is: it waits for the first merged
/// event, and the second half of the events waits for <see cref="FailedOver"/>.</remarks>
internal sealed class MergeWithJobs
{
    private readonly TaskCompletionSource _failedOver = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly DevCluster _cluster;
    private readonly JobWatch _watch;
    private readonly JobFailover? _failover;

    public MergeWithJobs(Call call, DevSetting setting, DevCluster cluster, IEtcdClient etcd)
    {
        _cluster = cluster;
        _watch = new JobWatch(etcd, setting.Root);
        _failover = setting.IsOnce ? new JobFailover(call, cluster, _watch) : null;
    }

    /// <summary>Completes when the work of the killed leader has moved; at once in the live view.</summary>
    public Task FailedOver => _failover is null ? Task.CompletedTask : _failedOver.Task;

    /// <inheritdoc cref="JobFailover.Result"/>
    public FailoverResult? Result => _failover?.Result;

    public async Task<JobsView> ReadAsync(CancellationToken stop) =>
        await _watch.ReadAsync(_cluster.Nodes, stop) with { Accounts = await _watch.ReadAccountsAsync(stop) };

    /// <summary>Takes the next step of the failover, if there is one.</summary>
    public async Task AdvanceAsync(ClusterView view, CancellationToken stop)
    {
        if (_failover is null || view.Jobs is null)
        {
            return;
        }

        string? victim = view.Merge.Events > 0 ? view.Leader?.Member : null;
        await _failover.AdvanceAsync(view.Jobs, victim, stop);

        // The last report of the killed member may say that it has caught up, which would mislead the workload.
        if (Result is { } result
            && !view.Merge.Subtasks.Any(subtask => subtask.Worker.Equals(result.Killed, StringComparison.Ordinal)))
        {
            _failedOver.TrySetResult();
        }
    }
}
