namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>A copy of the <see cref="EtcdClientOptions"/> that concern connections.</summary>
internal sealed record NetworkOptions(
    TimeProvider Time,
    EtcdTlsOptions Tls,
    ClusterSecret Secret,
    TimeSpan ConnectTimeout,
    TimeSpan KeepAliveInterval,
    TimeSpan KeepAliveTimeout,
    bool KeepAliveWithoutCalls,
    int MaxReceiveBytes)
{
    public static NetworkOptions From(EtcdClientOptions options) => new(
        options.Time,
        options.Tls,
        options.Secret,
        options.ConnectTimeout,
        options.KeepAliveInterval,
        options.KeepAliveTimeout,
        options.KeepAliveWithoutCalls,
        options.MaxReceiveBytes);
}
