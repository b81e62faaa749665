namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>How the orchestrators of a host reach its embedded etcd. The server's package puts it into the container,
/// because neither package references the other.</summary>
/// <param name="Address">Of the server, or of all members of its cluster; null if a connection string has it.</param>
internal sealed record EmbeddedAccess(EtcdAddress? Address)
{
    /// <summary>The settings that may hold a connection string. The first one that is set counts, even if
    /// it is empty: a variable that a deployment has failed to fill must not give each replica a private store.
    /// </summary>
    public static ImmutableArray<string> ConnectionSettings { get; } = ["ConnectionStrings:etcd", "etcd"];

    /// <summary>Opens a transport to the server without a socket; null if there is none. With true, it is one that
    /// renews leases without the thread pool.</summary>
    public Func<bool, IEtcdTransport>? Open { get; init; }
}
