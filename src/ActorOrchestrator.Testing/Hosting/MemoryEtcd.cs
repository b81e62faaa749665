using System.Security.Cryptography;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Services;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The engine of the embedded etcd as one member, in real time, without disk or socket.</summary>
internal sealed class MemoryEtcd : IAsyncDisposable
{
    private const int MaxTxnOps = 128;

    private readonly MemberCore _core;
    private readonly EtcdServices _services;
    private readonly CallLedger _ledger;

    public MemoryEtcd()
    {
        var setting = new MemberSetting
        {
            Identity = new MemberIdentity(ClusterId: 1, MemberId: 1),
            Founders = [new Member { ID = 1, Name = "memory", PeerURLs = { "http://memory.invalid:2380" } }],
            Time = Clock,
            Random = new Random(),
            Auth = new AuthOptions { Secrets = static secret => RandomNumberGenerator.Fill(secret) },
        };
        _core = new MemberCore(setting);
        _services = new EtcdServices(
            _core, new ServiceOptions(EtcdVersion.Current, MaxTxnOps, new SpaceRules(0), setting.Auth, Clock));
        _ledger = new CallLedger(setting.Metrics, setting.Log);
    }

    /// <summary>The machine's, which is a client's default.</summary>
    public static TimeProvider Clock { get; } = new EtcdClientOptions().Time;

    public static EtcdClient ClientOf(IEtcdTransport transport) =>
        new(new EtcdClientOptions { Endpoints = { new EtcdEndpoint("memory.invalid", 2379, Tls: false) } }, transport);

    public IEtcdTransport OpenTransport() => new InProcessTransport(_services, _ledger, Clock);

    public async ValueTask DisposeAsync() => await _core.StopAsync().ConfigureAwait(false);
}
