namespace ActorOrchestrator.Cluster.Owning;

/// <summary>Follows the election of an orchestrator.</summary>
/// <param name="shared">For its log and its clock.</param>
/// <param name="etcd">The client of the orchestrator, which need not be the shared one.</param>
/// <param name="election">Its name.</param>
/// <param name="read">What a candidate says of itself.</param>
internal sealed class LeaderClient(
    SharedClient shared, IEtcdClient etcd, string election, Func<KeyValue, MemberInfo> read)
{
    /// <summary>Tells each leader, and null for none, until it is stopped.</summary>
    public async Task FollowAsync(Action<MemberInfo?> tell, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await foreach (LeaderState state in etcd.Election.ObserveAsync(election, stop).ConfigureAwait(false))
                {
                    tell(state.Leader is { } leader ? read(leader) : null);
                }
            }
            catch (Exception failure)
            {
                await shared.BackOffAsync("The owner proxy", failure, stop)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }
}
