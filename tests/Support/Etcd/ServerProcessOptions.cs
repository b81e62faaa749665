namespace ActorOrchestrator.TestSupport;

/// <summary>How a server is started.</summary>
public sealed record ServerProcessOptions
{
    /// <summary>Three members of the embedded server.</summary>
    public static ServerProcessOptions ThreeEmbedded { get; } =
        new() { Binary = EtcdBinary.Embedded, Members = 3, Election = TimeSpan.FromSeconds(1) };

    /// <summary>The program.</summary>
    public EtcdBinary Binary { get; init; } = EtcdBinary.First;

    /// <summary>The election time-out; the heartbeat is a fifth of it.</summary>
    /// <value>
    /// The default is 500 milliseconds: leases of one second are allowed (the minimum is 1.5 election time-outs), and
    /// a busy machine loses no leader.
    /// </value>
    public TimeSpan Election { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Whether clients must use TLS; the files are those of <see cref="ServerProcess.Tls"/>.</summary>
    public bool Tls { get; init; }

    /// <summary>Whether clients must show a certificate.</summary>
    public bool ClientCertificates { get; init; }

    /// <summary>Further flags, such as <c>--max-txn-ops=4</c>.</summary>
    public ImmutableArray<string> Flags { get; init; } = [];

    /// <summary>Makes the data folder of a member before it starts, given the flags of <c>snapshot restore</c>.
    /// The member then starts without <c>--initial-cluster</c>: its folder has to know the others.</summary>
    public Func<ImmutableArray<string>, Task>? Restore { get; init; }

    /// <summary>Members of the cluster.</summary>
    public int Members { get; init; } = 1;

    /// <summary>Two for each member, first that for peers; none takes free ones.</summary>
    public ImmutableArray<int> Ports { get; init; } = [];

    /// <summary>Whether peer URLs have https; the certificates are in <see cref="Flags"/>.</summary>
    public bool PeerTls { get; init; }

    /// <summary>From the port where a member listens for peers to the one that it advertises: that of a proxy.
    /// </summary>
    public Func<int, int> AdvertisedPeerPort { get; init; } = port => port;
}
