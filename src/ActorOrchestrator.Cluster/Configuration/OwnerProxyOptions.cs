namespace ActorOrchestrator.Cluster;

/// <summary>
/// How commands are forwarded to the leader. Null options are taken from <c>akka.etcd.owner-proxy</c>.
/// </summary>
public sealed class OwnerProxyOptions
{
    /// <summary>
    /// The maximum number of commands waiting for a leader or for its answer; more are refused with AO-CLU-0231.
    /// </summary>
    /// <value>The default is 1,000; 1 to 100,000.</value>
    public int? BufferSize { get; set; }

    /// <summary>How long a command waits for a leader and its answer.</summary>
    /// <value>The default is 30 seconds, which outlasts a failover; 100 milliseconds to 10 minutes.</value>
    public TimeSpan? Timeout { get; set; }

    /// <summary>For a node that does not run the orchestrator: its election, such as <c>/shop/__ao__/owner</c> for the
    /// prefix <c>/shop/</c>.</summary>
    /// <value>The default is null: the orchestrator runs in this actor system.</value>
    public string? Election { get; set; }
}
