namespace ActorOrchestrator.Cluster;

/// <summary>
/// The lease of singletons and shards. Null options are taken from <c>akka.coordination.lease.etcd</c>.
/// </summary>
public sealed class EtcdLeaseOptions
{
    /// <summary>
    /// The key prefix of leases in etcd. Clusters that share an etcd and a system name need one each.
    /// </summary>
    /// <value>The default is <c>/akka/lease</c>.</value>
    public string? Prefix { get; set; }

    /// <summary>How long etcd keeps the lease of a silent holder: <c>heartbeat-timeout</c>.</summary>
    /// <value>The default is 10 seconds; 2 seconds to 1 hour, in whole seconds.</value>
    public TimeSpan? Ttl { get; set; }

    /// <summary>How long acquiring and releasing wait for etcd: <c>lease-operation-timeout</c>.</summary>
    /// <value>The default is 5 seconds; 100 milliseconds to 1 minute.</value>
    public TimeSpan? OperationTimeout { get; set; }

    /// <summary>How much longer acquiring waits while etcd is silent.</summary>
    /// <value>The default is 0, since singletons and shards try again by themselves; up to 1 day.</value>
    public TimeSpan? Patience { get; set; }
}
