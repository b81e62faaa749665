using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.EtcdServer.Services;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Watching;
using ActorOrchestrator.Testing.Virtual;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.EtcdServer.Tests.Servers;

/// <summary>The whole server on one thread, in virtual time, on a disk that a test gives. The same seed gives the same
/// run.</summary>
internal sealed class SimServer
{
    private const string Folder = "/data";

    private readonly List<SimWire> _wires = [];
    private readonly IDisk _disk;
    private readonly int _seed;
    private readonly int _snapshotCount;
    private readonly Func<MemberSetting, MemberSetting> _change;
    private EtcdServices? _services;
    private CallLedger? _ledger;
    private int _clients;

    /// <summary>Starts a server.</summary>
    /// <param name="time">The clock.</param>
    /// <param name="disk">Keeps its data, also from one start to the next.</param>
    /// <param name="seed">Of everything random.</param>
    /// <param name="snapshotCount">Entries between two snapshots, however short the log is.</param>
    /// <param name="change">Changes the setting of each start.</param>
    public SimServer(
        VirtualTime time, IDisk disk, int seed = 1, int snapshotCount = 10_000,
        Func<MemberSetting, MemberSetting>? change = null)
    {
        _change = change ?? (setting => setting);
        (Time, _disk, _seed, _snapshotCount) = (time, disk, seed, snapshotCount);
        Start();
    }

    public VirtualTime Time { get; }

    /// <summary>The member; another one after each start.</summary>
    public MemberCore Core { get; private set; } = null!;

    /// <summary>The way into the server as it is now; null while it is down.</summary>
    public InProcessTransport? Entrance { get; private set; }

    /// <summary>Starts it again on what its disk has kept.</summary>
    public void Start()
    {
        var random = new Random(_seed);
        var auth = new AuthOptions { Secrets = random.NextBytes, PasswordRounds = 1, BcryptCost = 4 };
        var metrics = new ServerMetrics();
        Core = new MemberCore(_change(new MemberSetting
        {
            Identity = new MemberIdentity(0xC1, 0xA1),
            Founders =
            [
                new() { ID = 0xA1, Name = "sim", PeerURLs = { "http://sim:2380" }, ClientURLs = { "http://sim:2379" } },
            ],
            Disk = _disk,
            Folder = Folder,
            Time = Time,
            Random = random,
            IsSingleThreaded = true,
            Auth = auth,
            Watches = new WatchHubOptions { SingleThreaded = true },
            ElectionTimeout = TimeSpan.FromMilliseconds(500),
            SnapshotCount = _snapshotCount,
            SnapshotLogBytes = 0,
            Metrics = metrics,
        }));
        _ledger = new CallLedger(metrics, NullLogger.Instance);
        _services = new EtcdServices(Core, new ServiceOptions(EtcdVersion.Current, 128, new SpaceRules(0), auth, Time));
        Entrance = new InProcessTransport(_services, _ledger, Time, singleThreaded: true);
    }

    /// <summary>Ends it without a goodbye, as SIGKILL does; what its disk forgets is the test's to say.</summary>
    public void Kill()
    {
        Entrance = null;
        Core.Abandon();
        CutConnections();
    }

    /// <summary>Ends all calls of all clients.</summary>
    public void CutConnections() => _wires.ForEach(wire => wire.Break());

    /// <summary>A client; it belongs to the caller.</summary>
    public IEtcdClient Connect(Action<EtcdClientOptions>? configure = null)
    {
        var options = new EtcdClientOptions { Time = Time, Seed = ++_clients };
        options.Endpoints.Add(EtcdEndpoint.Parse("http://sim:2379"));
        configure?.Invoke(options);
        var wire = new SimWire(this);
        _wires.Add(wire);
        return new EtcdClient(options, wire);
    }
}
