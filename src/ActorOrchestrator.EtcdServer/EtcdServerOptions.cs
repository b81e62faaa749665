using System.Net.Security;
using System.Security.Authentication;
using ActorOrchestrator.EtcdServer.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.EtcdServer;

/// <summary>How an embedded server behaves. The names are those of etcd's flags.</summary>
/// <remarks>Checked when the server starts: all errors are reported at once.</remarks>
public sealed class EtcdServerOptions
{
    /// <summary>The most that a quota of 0 means: etcd's own default.</summary>
    internal const long DefaultQuota = 2L << 30;

    /// <summary>The default retention.</summary>
    internal const long RetentionBySize = -1;

    /// <summary>Where a member is called unless it says otherwise, as with etcd.</summary>
    internal const string DefaultPeerUrl = "http://localhost:2380";

    /// <summary>The member's human-readable name.</summary>
    public string Name { get; set; } = "default";

    /// <summary>The data folder; created if it does not exist.</summary>
    /// <value>The default is null: everything is in memory, and gone with the server.</value>
    public string? DataDir { get; set; }

    /// <summary>
    /// Where clients are served. Port 0 takes a free one, and with a <see cref="DataDir"/> the same one again after a
    /// restart, unless it has been taken.
    /// </summary>
    /// <remarks>Without <see cref="Tls"/>, an <c>https</c> address serves only clients that have the cluster secret:
    /// the file that <c>AO_SECRET_KEY_FILE</c> names, or on loopback the user's own. An <c>http</c> address serves
    /// everyone, and beyond loopback needs <see cref="Insecure"/>.</remarks>
    /// <value>The default is <c>https</c> on a free port of the loopback interface. None: only clients in this process.
    /// </value>
    public IList<EtcdEndpoint> ListenClientUrls { get; } = [new EtcdEndpoint("127.0.0.1", 0, Tls: true)];

    /// <summary>
    /// Further addresses that serve <c>/metrics</c> and the health pages, and never the API. With <c>http</c> they need
    /// no certificate; with <c>https</c> they are secured by <see cref="Tls"/>, as those of clients.
    /// </summary>
    /// <value>The default is none. The client addresses serve these pages in any case.</value>
    public IList<EtcdEndpoint> ListenMetricsUrls { get; } = [];

    /// <summary>What clients are told to connect to.</summary>
    /// <value>The default is where the server listens.</value>
    public IList<string> AdvertiseClientUrls { get; } = [];

    /// <summary>
    /// What the other members are told to connect to. Applies only to a new folder; afterwards <c>member update</c>
    /// changes it.
    /// </summary>
    /// <value>The default is <c>http://localhost:2380</c>, or what <see cref="InitialCluster"/> says of this member.
    /// </value>
    public IList<string> InitialAdvertisePeerUrls { get; } = [DefaultPeerUrl];

    /// <summary>Where the other members are served: IP addresses or <c>localhost</c>. The ports stay closed for as long
    /// as the cluster has only this member. Without <see cref="PeerTls"/>, the cluster secret protects an <c>https</c>
    /// address. Any program that reaches an <c>http</c> address can read and change all data.</summary>
    /// <value>The default is none: the advertised ones.</value>
    public IList<EtcdEndpoint> ListenPeerUrls { get; } = [];

    /// <summary>
    /// All members of the cluster, this one included, each as <c>name=url</c>. Applies only to a new folder. Several
    /// members need a <see cref="DataDir"/>.
    /// </summary>
    /// <value>The default is none: a cluster of this member alone.</value>
    public IList<string> InitialCluster { get; } = [];

    /// <summary>
    /// Whether <see cref="InitialCluster"/> is being created, or is already running and has added this member. Applies
    /// only to a new folder.
    /// </summary>
    /// <value>The default is <see cref="ClusterState.New"/>.</value>
    public ClusterState InitialClusterState { get; set; }

    /// <summary>
    /// Makes the ids of a new cluster differ from those of others. It must be the same on all initial members.
    /// </summary>
    /// <value>
    /// The default is null: a random one for a single member, <c>etcd-cluster</c> for several. Applies only to a new
    /// folder.
    /// </value>
    public string? InitialClusterToken { get; set; }

    /// <summary>
    /// Certificates, for peer addresses with <c>https</c>. The certificate is presented in both directions, so it must
    /// be valid for servers and for clients. With a CA, only members with a certificate that it has signed are
    /// accepted.
    /// </summary>
    public EtcdServerTlsOptions? PeerTls { get; set; }

    /// <summary>The common names that the certificates of calling members may have. Needs the CA of
    /// <see cref="PeerTls"/>.</summary>
    /// <value>The default is none: all that the CA has signed.</value>
    public IList<string> PeerCertAllowedCn { get; } = [];

    /// <summary>Whether a change of members is refused if it would leave no majority of running members.</summary>
    /// <value>The default is true.</value>
    public bool StrictReconfigCheck { get; set; } = true;

    /// <summary>How many learners the cluster may have at a time.</summary>
    /// <value>The default is 1; 0 to 16.</value>
    public int MaxLearners { get; set; } = 1;

    /// <summary>
    /// The interval between the leader's heartbeats, which is also the interval of the server's timer tick.
    /// </summary>
    /// <value>The default is 100 milliseconds; 10 milliseconds to 10 seconds.</value>
    public TimeSpan HeartbeatInterval { get; set; } = TimeSpan.FromMilliseconds(100);

    /// <summary>How long a leader may be silent. Leases live at least 1.5 times as long.</summary>
    /// <value>The default is 1 second; 5 heartbeats to 50 seconds.</value>
    public TimeSpan ElectionTimeout { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>The minimum number of entries between two snapshots.</summary>
    /// <value>The default is 10,000; 1 to 10,000,000.</value>
    public int SnapshotCount { get; set; } = 10_000;

    /// <summary>How large the store may become; beyond that, only deletes and compactions are accepted.</summary>
    /// <value>Bytes; a negative number for no limit. The default is 0: a quarter of the memory that the process may
    /// use, and at most 2 GiB.</value>
    public long QuotaBackendBytes { get; set; }

    /// <summary>What <see cref="AutoCompactionRetention"/> counts.</summary>
    /// <value>The default is <see cref="AutoCompactionMode.Periodic"/>.</value>
    public AutoCompactionMode AutoCompactionMode { get; set; } = AutoCompactionMode.Periodic;

    /// <summary>How much history stays: revisions, or seconds for <see cref="AutoCompactionMode.Periodic"/>.</summary>
    /// <value>0 keeps all of it. The default is -1: the oldest history is compacted before it fills the quota, and a
    /// new store in a host with an orchestrator keeps 64 MiB.</value>
    public long AutoCompactionRetention { get; set; } = RetentionBySize;

    /// <summary>The maximum number of operations in each list of a transaction.</summary>
    /// <value>The default is 128; 1 to 1,000,000.</value>
    public int MaxTxnOps { get; set; } = 128;

    /// <summary>The largest request.</summary>
    /// <value>Bytes. The default is 1.5 MiB; 1 KiB to 1 GiB.</value>
    public int MaxRequestBytes { get; set; } = 1_572_864;

    /// <summary>The interval between progress notifications for idle watches that requested them.</summary>
    /// <value>The default is 10 minutes; 100 milliseconds to 1 day.</value>
    public TimeSpan WatchProgressNotifyInterval { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>Whether one of several members compares its data with the others' before it is ready.</summary>
    /// <value>The default is true.</value>
    public bool InitialCorruptCheck { get; set; } = true;

    /// <summary>How often the members compare their data while this one leads.</summary>
    /// <value>The default is zero: only at starts and after compactions. At most 365 days.</value>
    public TimeSpan CorruptCheckTime { get; set; }

    /// <summary>Whether the members compare their data after a compaction, while this one leads.</summary>
    /// <value>The default is true.</value>
    public bool CompactHashCheckEnabled { get; set; } = true;

    /// <summary>The least time between two comparisons that follow compactions.</summary>
    /// <value>The default is 1 minute; 100 milliseconds to 365 days.</value>
    public TimeSpan CompactHashCheckTime { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>Whether a write is acknowledged only after it is flushed to disk.</summary>
    /// <value>The default is <see cref="Durability.Fsync"/>.</value>
    public Durability Durability { get; set; } = Durability.Fsync;

    /// <summary>Certificates, for addresses with <c>https</c>.</summary>
    /// <value>The default is null: they are derived from the cluster secret.</value>
    public EtcdServerTlsOptions? Tls { get; set; }

    /// <summary>Allows <c>http</c> beyond loopback, and between replicas that host the store. Anyone who reaches such
    /// an address can read and change all data.</summary>
    /// <value>The default is false: the server refuses to start with AO-SRV-7209.</value>
    public bool Insecure { get; set; }

    /// <summary>Web pages that may call the JSON gateway: origins, or <c>*</c>. Others are refused, except pages that
    /// a proxy serves from the same address.</summary>
    public IList<string> Cors { get; } = [];

    /// <summary>
    /// Names by which clients may call the JSON gateway and the health pages without TLS, or <c>*</c> for all.
    /// Addresses, names without a dot and those of <see cref="AdvertiseClientUrls"/> are always allowed.
    /// </summary>
    /// <value>The default is none: host names are then only checked on loopback addresses.</value>
    public IList<string> HostWhitelist { get; } = [];

    /// <summary>How long a token of a user lives after its last use.</summary>
    /// <value>The default is 5 minutes; 1 second to 365 days.</value>
    public TimeSpan AuthTokenTtl { get; set; } = TimeSpan.FromMinutes(5);

    /// <summary>The cost of bcrypt for passwords that are set from now on; each step doubles the time of a login.
    /// </summary>
    /// <value>The default is 10; 4 to 31.</value>
    public int BcryptCost { get; set; } = 10;

    /// <summary>Makes this member the only one of a new cluster, with everything that its <see cref="DataDir"/> holds.
    /// For a cluster that has lost its majority for good; the old members are refused from then on.</summary>
    /// <remarks><para>It acts once: while it stays on, later starts keep the members that were added since.</para>
    /// </remarks>
    /// <value>The default is false.</value>
    public bool ForceNewCluster { get; set; }

    /// <summary>Requests that take longer are logged, at most one each second. Streams and the waits for a lock or an
    /// election are not.</summary>
    /// <value>The default is 300 milliseconds; more than zero, and at most 1 day.</value>
    public TimeSpan WarningUnaryRequestDuration { get; set; } = Grpc.CallLedger.DefaultSlowCall;

    /// <summary>The clock and the timers.</summary>
    /// <value>The default is the system clock; simulations pass a virtual one.</value>
    public TimeProvider? Time { get; set; }

    /// <summary>Receives the server's log.</summary>
    /// <value>A logger that escapes users' text, and passes each event to the logger that was set.</value>
    public ILogger Log { get; set => field = new EscapingLogger(value); } = NullLogger.Instance;

    /// <summary>Why the member must not talk to others, in sentences; null if it may. Then it opens no peer port,
    /// refuses to add a member, and does not start in a cluster that has other voters.</summary>
    internal string? WhyAlone { get; set; }

    /// <summary>Whether it is embedded in a process that has an orchestrator.</summary>
    internal bool IsForOrchestrator { get; set; }

    /// <summary>Whether it leaves compaction and alarms to its operator, as etcd does.</summary>
    internal bool ActsAsEtcd { get; set; }

    /// <summary>Whether its addresses come from etcd's flags, in which <c>http</c> asks for plaintext.</summary>
    internal bool HasEtcdFlags { get; set; }

    internal ClusterSecret Secret { get => field ??= ClusterSecret.Find(log: Log); set; }

    internal MemoryBudget Memory { get => field ??= new(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes); set; }
}

/// <summary>Whether a member with a new folder creates or joins its cluster.</summary>
public enum ClusterState
{
    /// <summary>It creates the cluster, together with the other members of the initial cluster.</summary>
    New,

    /// <summary>It joins a running cluster, after <c>member add</c>.</summary>
    Existing,
}

/// <summary>When a write counts as done.</summary>
public enum Durability
{
    /// <summary>When the disk has it: it survives a power cut.</summary>
    Fsync,

    /// <summary>When the operating system has it: it survives the end of the process, but no power cut. For
    /// tests.</summary>
    None,
}

/// <summary>PEM files of a server. They are read again when they change.</summary>
/// <param name="CertFile">The certificate, followed by its intermediate certificates.</param>
/// <param name="KeyFile">Its private key, unencrypted.</param>
/// <param name="TrustedCaFile">The trusted client CAs; if set, only clients with a certificate are served.</param>
/// <param name="ClientCertAuth">
/// Whether clients without a token are authenticated by their certificate's common name, while authentication is on.
/// The default is false; true needs <paramref name="TrustedCaFile"/>. The JSON gateway always needs a token.
/// </param>
public sealed record EtcdServerTlsOptions(
    string CertFile, string KeyFile, string? TrustedCaFile = null, bool ClientCertAuth = false)
{
    /// <summary>The versions of TLS that clients may speak.</summary>
    /// <value>The default is TLS 1.2 and 1.3, which are all that can be served.</value>
    public SslProtocols Versions { get; init; } = SslProtocols.Tls12 | SslProtocols.Tls13;

    /// <summary>
    /// The ciphers that may be used. If none is a TLS 1.3 suite, TLS 1.3 keeps all its default suites. On Windows the
    /// operating system chooses them.
    /// </summary>
    /// <value>The default is none: those of .NET.</value>
    public IReadOnlyList<TlsCipherSuite> CipherSuites { get; init; } = [];
}
