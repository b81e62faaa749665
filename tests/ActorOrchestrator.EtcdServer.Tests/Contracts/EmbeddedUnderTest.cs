using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Tests.Contract;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Tests.Servers;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.EtcdServer.Tests.Contracts;

/// <summary>The embedded server as a contract sees it: each test has its own, in virtual time.</summary>
internal sealed class EmbeddedUnderTest : EtcdUnderTest
{
    private readonly SimServer _server = new(new VirtualTime(), new MemoryDisk());

    public override string Prefix => "/1/";

    public override Version Version => Version.Parse(EtcdVersion.Current);

    public override TimeProvider Time => _server.Time;

    public override long MinLeaseTtl => 1;

    /// <summary>Runs a test; when this returns, it has ended.</summary>
    public static Task RunAsync(Func<EtcdUnderTest, Task> test)
    {
        var etcd = new EmbeddedUnderTest();
        etcd._server.Time.Run(async () =>
        {
            await using (etcd)
            {
                await test(etcd);
            }
        });
        return Task.CompletedTask;
    }

    public override void CutConnections() => _server.CutConnections();

    public override Task RestartAsync()
    {
        _server.Kill();
        _server.Start();
        return Task.CompletedTask;
    }

    protected override IEtcdClient Connect(Action<EtcdClientOptions> configure) => _server.Connect(configure);
}
