using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Watching;
using ActorOrchestrator.Testing.Model.Writes;

namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>Turns the options of a model into what its engines start with. All chance comes from the seed.</summary>
internal sealed class MemberSettings(ModelEtcdOptions options, TimeProvider time, TimeSpan heartbeat, Journal journal)
{
    // What gRPC allows above the limit of a request (H8).
    private const int FragmentOverhead = 512 * 1024;

    private readonly Random _random = new(options.Seed);

    public static Member FounderOf(Face face) => new()
    {
        ID = face.Id,
        Name = face.Endpoint.Host,
        PeerURLs = { $"http://{face.Endpoint.Host}:2380" },
        ClientURLs = { face.Endpoint.ToString() },
    };

    public MemberSetting Of(ulong cluster, Face face, ImmutableArray<Member> founders) => new()
    {
        Identity = new MemberIdentity(cluster, face.Id),
        Founders = founders,
        Self = FounderOf(face),
        Disk = face.Disk,
        Folder = Backup.Folder,
        DiskOptions = MemberDiskOptions.InMemory,
        Time = time,
        Random = _random,
        IsSingleThreaded = true,
        Auth = new AuthOptions { Secrets = _random.NextBytes, PasswordRounds = 1, BcryptCost = 4 },
        Watches = new WatchHubOptions
        {
            SingleThreaded = true,
            ProgressInterval = options.ProgressInterval,
            FragmentBytes = (int)Math.Min(int.MaxValue, (long)options.MaxRequestBytes + FragmentOverhead),
        },
        HeartbeatInterval = heartbeat,
        ElectionTimeout = options.ElectionTimeout,
        MinLeaseTtl = options.MinLeaseTtl,

        // Tests count on the very moment at which a lease ends, or a member serves again.
        ConfirmationLife = TimeSpan.Zero,
        Checks = new CorruptionChecks(AtStart: false, AfterCompaction: null, Every: null),
        MaxRequestBytes = options.MaxRequestBytes,
        OnApplied = journal.OnApplied,
    };

    /// <summary>The id of a cluster or a member.</summary>
    public ulong NextId() => (ulong)_random.NextInt64(1L << 56, long.MaxValue);
}
