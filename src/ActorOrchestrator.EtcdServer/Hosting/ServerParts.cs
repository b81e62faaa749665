using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.EtcdServer.Services;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Watching;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>A server without its sockets, made from options.</summary>
/// <param name="Core">The member.</param>
/// <param name="Services">What it answers.</param>
/// <param name="State">What it says of itself.</param>
/// <param name="Ledger">Counts its calls.</param>
internal sealed record ServerParts(MemberCore Core, IEtcdServices Services, MemberState State, CallLedger Ledger)
{
    /// <summary>What clients are told: they decide by it what they may ask.</summary>
    public const string Version = "3.5.30";

    /// <summary>What the transport lets through above the largest request (G3).</summary>
    public const int TransportOverhead = 512 * 1024;

    /// <summary>The machine's clock, for who gives none.</summary>
    public static TimeProvider Clock => TimeProvider.System;

    /// <summary>Makes them. The member serves when this returns.</summary>
    public static ServerParts Of(EtcdServerOptions options)
    {
        TimeProvider time = options.Time ?? Clock;
        var auth = new AuthOptions
        {
            // A call, not the method itself: the library, a megabyte, is loaded by whoever needs the first secret.
            Secrets = static secret => RandomNumberGenerator.Fill(secret),
            ClientCertAuth = options.Tls?.ClientCertAuth is true,
            TokenTtl = options.AuthTokenTtl,
        };
        IDisk? disk = options.DataDir is null ? null : new FileDisk();
        MemberIdentity identity = IdentityOf(options, disk);
        var metrics = new ServerMetrics();
        var core = new MemberCore(new MemberSetting
        {
            Identity = identity,
            Founders =
            [
                new() { ID = identity.MemberId, Name = options.Name, PeerURLs = { options.InitialAdvertisePeerUrls } },
            ],
            Disk = disk,
            Folder = options.DataDir ?? "",
            IsDurable = options.Durability is Durability.Fsync,
            Time = time,
            Random = new Random(),
            Auth = auth,
            Watches = new WatchHubOptions
            {
                ProgressInterval = options.WatchProgressNotifyInterval,
                FragmentBytes = options.MaxRequestBytes + TransportOverhead,
            },
            HeartbeatInterval = options.HeartbeatInterval,
            ElectionTimeout = options.ElectionTimeout,
            MaxRequestBytes = options.MaxRequestBytes,
            SnapshotCount = options.SnapshotCount,
            Compaction = options.AutoCompactionRetention == 0
                ? null
                : new AutoCompaction(options.AutoCompactionMode, options.AutoCompactionRetention),
            Metrics = metrics,
            Log = options.Log,
        });
        long quota = options.QuotaBackendBytes switch
        {
            0 => EtcdServerOptions.DefaultQuota,
            < 0 => 0,
            var bytes => bytes,
        };
        var services = new EtcdServices(core, new ServiceOptions(Version, options.MaxTxnOps, quota, auth, time));
        return new(core, services, new MemberState(core, metrics, quota), new CallLedger(metrics, options.Log));
    }

    /// <summary>How clients are served.</summary>
    public static ListenerOptions Listening(EtcdServerOptions options) => new()
    {
        Addresses = [.. options.ListenClientUrls],
        Time = options.Time ?? Clock,
        Tls = options.Tls is { } tls ? Securing(tls) : null,
        MaxRequestBytes = options.MaxRequestBytes,
        Version = Version,
        CorsOrigins = [.. options.Cors],
        HostWhitelist = [.. options.HostWhitelist],
        AdvertisedUrls = [.. options.AdvertiseClientUrls],
    };

    // A method of its own: whoever has no TLS need not load its library.
    private static ServerTlsFiles Securing(EtcdServerTlsOptions tls) =>
        new(tls.CertFile, tls.KeyFile, tls.TrustedCaFile) { Versions = tls.Versions, CipherSuites = tls.CipherSuites };

    /// <summary>Who the member is: whoever the folder belongs to stays who he is.</summary>
    public static MemberIdentity IdentityOf(EtcdServerOptions options, IDisk? disk)
    {
        if (disk is not null && MemberDisk.IdentityOf(disk, options.DataDir!) is { } known)
        {
            return known;
        }

        if (options.InitialClusterToken is not { } token)
        {
            // Nobody has to guess them: what makes secrets, or hashes, would load 6 MB of libraries.
            var random = new Random();
            return new MemberIdentity(NewId(random), NewId(random));
        }

        string urls = string.Join(',', options.InitialAdvertisePeerUrls.Order(StringComparer.Ordinal));
        ulong member = Hash($"{urls} {token}");
        return new MemberIdentity(Hash($"{member:x}"), member);
    }

    private static ulong NewId(Random random) => (ulong)random.NextInt64(1, long.MaxValue);

    private static ulong Hash(string text) =>
        BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
