using System.Security.Cryptography;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.EtcdServer.Peering;
using ActorOrchestrator.EtcdServer.Services;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Watching;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>A server without its sockets, made from options.</summary>
/// <param name="Core">The member.</param>
/// <param name="Services">What it answers.</param>
/// <param name="State">What it says of itself.</param>
/// <param name="Ledger">Counts its calls.</param>
/// <param name="Network">Reaches the other members, once it is started.</param>
internal sealed record ServerParts(
    MemberCore Core, IEtcdServices Services, MemberState State, CallLedger Ledger, PeerNetwork Network)
{
    /// <summary>What clients are told: they decide by it what they may ask.</summary>
    public const string Version = EtcdVersion.Current;

    /// <summary>What the transport lets through above the largest request (G3).</summary>
    public const int TransportOverhead = 512 * 1024;

    /// <summary>The machine's clock, for who gives none.</summary>
    public static TimeProvider Clock => TimeProvider.System;

    /// <summary>Makes them.</summary>
    /// <exception cref="ServerException">The folder cannot be used, or the cluster not be joined.</exception>
    public static async Task<ServerParts> OfAsync(EtcdServerOptions options, CancellationToken cancelled = default)
    {
        PeerSetting peers = Peering(options);
        Founding founding = await new Joining(options, peers).FindAsync(cancelled).ConfigureAwait(false);
        try
        {
            return Of(options, peers, founding);
        }
        catch (OutOfMemoryException full)
        {
            throw options.Memory.Exhausted(full);
        }
    }

    private static ServerParts Of(EtcdServerOptions options, PeerSetting peers, Founding founding)
    {
        (TimeProvider time, ServerMetrics metrics) = (peers.Time, peers.Metrics);
        var auth = new AuthOptions
        {
            // A call, not the method itself: the library, a megabyte, is loaded by whoever needs the first secret.
            Secrets = static secret => RandomNumberGenerator.Fill(secret),
            ClientCertAuth = options.Tls?.ClientCertAuth is true,
            TokenTtl = options.AuthTokenTtl,
            BcryptCost = options.BcryptCost,

            // The other half of the processors is left to heartbeats and calls.
            PasswordsAtOnce = Math.Max(1, Environment.ProcessorCount / 2),
            HashesOnOwnThreads = true,
        };
        var network = new PeerNetwork(founding.Identity, peers);
        var core = new MemberCore(new MemberSetting
        {
            Identity = founding.Identity,
            Founders = founding.Members,
            Self = Founding.Self(options, founding.Identity),
            Network = network,
            Reconfiguration = new Reconfiguration(options.StrictReconfigCheck, options.MaxLearners, options.WhyAlone),
            Disk = options.DataDir is null ? null : new FileDisk(),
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
            MaxLogBytes = options.Memory.LogBytes,
            Compaction = options.AutoCompactionRetention <= 0
                ? null
                : new AutoCompaction(options.AutoCompactionMode, options.AutoCompactionRetention),
            ErasureCompaction = StoreSpace.ChoosesRetention(options) ? new ErasureCompaction() : null,
            Checks = new CorruptionChecks(
                options.InitialCorruptCheck,
                options.CompactHashCheckEnabled ? options.CompactHashCheckTime : null,
                options.CorruptCheckTime > TimeSpan.Zero ? options.CorruptCheckTime : null),
            Metrics = metrics,
            Log = options.Log,
        });
        SpaceRules space = SpaceOf(options, core);
        var services = new EtcdServices(core, new ServiceOptions(Version, options.MaxTxnOps, space, auth, time)
        {
            MaxRequestBytes = options.MaxRequestBytes,
            Log = options.Log,
        });
        var ledger = new CallLedger(metrics, options.Log) { SlowCall = options.WarningUnaryRequestDuration };
        return new(core, services, new MemberState(core, metrics, space.QuotaBytes), ledger, network);
    }

    private static SpaceRules SpaceOf(EtcdServerOptions options, MemberCore core)
    {
        try
        {
            return StoreSpace.Of(options, core.View, core.IsNew);
        }
        catch (ServerException)
        {
            core.Abandon();
            throw;
        }
    }

    /// <summary>How clients are served.</summary>
    public static ListenerOptions Listening(EtcdServerOptions options) => new()
    {
        Addresses = [.. options.ListenClientUrls],
        MetricsAddresses = [.. options.ListenMetricsUrls],
        SlowCall = options.WarningUnaryRequestDuration,
        Time = options.Time ?? Clock,
        Tls = options.Tls is { } tls ? Securing(tls) : null,
        Derived = new AccessRules(options).DeriveForClients(options.Time ?? Clock),
        MaxRequestBytes = options.MaxRequestBytes,
        Version = Version,
        CorsOrigins = [.. options.Cors],
        HostWhitelist = [.. options.HostWhitelist],
        AdvertisedUrls = [.. options.AdvertiseClientUrls],
    };

    private static PeerSetting Peering(EtcdServerOptions options)
    {
        TimeProvider time = options.Time ?? Clock;
        var access = new AccessRules(options);
        IServerCertificates? certificates = options.PeerTls is { } tls
            ? new ServerCertificates(Securing(tls), time, options.Log)
            : access.DeriveForMembers(time);
        return new()
        {
            Sockets = new PeerSockets(certificates, [.. options.PeerCertAllowedCn])
            {
                CallsOnlyWithTls = access.CallsOnlyWithTls,
            },
            Addresses = access.PeerAddresses,
            HeartbeatInterval = options.HeartbeatInterval,
            ElectionTimeout = options.ElectionTimeout,
            MaxRequestBytes = options.MaxRequestBytes,
            Time = time,
            Metrics = new ServerMetrics(),
            Log = options.Log,
        };
    }

    // A method of its own: whoever has no TLS need not load its library.
    private static ServerTlsFiles Securing(EtcdServerTlsOptions tls) =>
        new(tls.CertFile, tls.KeyFile, tls.TrustedCaFile) { Versions = tls.Versions, CipherSuites = tls.CipherSuites };
}
