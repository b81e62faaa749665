namespace ActorOrchestrator.Cluster;

/// <summary>How this node is discovered. Null options are taken from <c>akka.discovery.etcd</c>.</summary>
public sealed class EtcdDiscoveryOptions
{
    /// <summary>Where services list their nodes in etcd.</summary>
    /// <value>The default is <c>/akka/discovery</c>.</value>
    public string? Prefix { get; set; }

    /// <summary>The name that this node is found by.</summary>
    /// <value>The default is the name of the actor system.</value>
    public string? ServiceName { get; set; }

    /// <summary>The name or IP address at which others reach this node.</summary>
    /// <value>The default is the public host name of Akka.Remote.</value>
    public string? Host { get; set; }

    /// <summary>The port to publish; for ClusterBootstrap and ClusterClient, that of Akka.Management.</summary>
    /// <value>The default is 0: this node does lookups but is not listed. Up to 65,535.</value>
    public int? Port { get; set; }

    /// <summary>A lookup with another port name does not find this node.</summary>
    /// <value>The default is empty, which matches all.</value>
    public string? PortName { get; set; }

    /// <summary>How long etcd keeps listing an unresponsive node.</summary>
    /// <value>The default is 10 seconds; 2 seconds to 1 hour, in whole seconds.</value>
    public TimeSpan? Ttl { get; set; }

    /// <summary>Whether it becomes <c>akka.discovery.method</c>.</summary>
    /// <value>The default is true.</value>
    public bool IsDefault { get; set; } = true;
}
