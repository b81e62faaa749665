namespace ActorOrchestrator.Cluster;

/// <summary>How nodes form a cluster. Null options are taken from <c>akka.etcd.formation</c>.</summary>
public sealed class EtcdFormationOptions
{
    /// <summary>The name of the cluster in etcd.</summary>
    /// <value>The default is the name of the actor system.</value>
    public string? Name { get; set; }

    /// <summary>Where clusters list their members in etcd.</summary>
    /// <value>The default is <c>/akka/cluster</c>.</value>
    public string? Prefix { get; set; }

    /// <summary>Whether this node may create the cluster if there is none.</summary>
    /// <value>The default is true.</value>
    public bool? NewCluster { get; set; }

    /// <summary>
    /// The time after which etcd forgets an unresponsive member, so that a cluster can form again after all its nodes
    /// have crashed and come back at other addresses. In return, a member downs itself if it cannot reach etcd for
    /// about half as long.
    /// </summary>
    /// <value>
    /// 5 seconds to 1 day, in whole seconds. By default, and with <see cref="Timeout.InfiniteTimeSpan"/>, never: a
    /// member outlasts any outage of etcd, but after a crash of all nodes each has to return at its address.
    /// </value>
    public TimeSpan? MemberTtl { get; set; }

    /// <summary>How long joining may take once a member has answered; then the actor system terminates.</summary>
    /// <value>The default is 60 seconds; 5 seconds to 1 hour.</value>
    public TimeSpan? JoinTimeout { get; set; }
}
