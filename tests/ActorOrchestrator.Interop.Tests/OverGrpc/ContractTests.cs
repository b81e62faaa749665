using ActorOrchestrator.Etcd.Tests.Contract;
using ActorOrchestrator.Interop.Tests.Contracts;

namespace ActorOrchestrator.Interop.Tests.OverGrpc;

/// <summary>The contracts of the client a second time: on channels of dotnet-etcd, against a real etcd.</summary>
public sealed class GrpcServers : EtcdServers
{
    protected override bool UsesGrpc => true;
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class CallTests(GrpcServers servers) : CallContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class AuthTests(GrpcServers servers) : AuthContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class ElectionTests(GrpcServers servers) : ElectionContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class LockTests(GrpcServers servers) : LockContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class KvTests(GrpcServers servers) : KvContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class RangeTests(GrpcServers servers) : RangeContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class PagingTests(GrpcServers servers) : PagingContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class TxnTests(GrpcServers servers) : TxnContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class TxnLimitTests(GrpcServers servers) : TxnLimitContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class CompareTests(GrpcServers servers) : CompareContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class LeaseTests(GrpcServers servers) : LeaseContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class SessionTests(GrpcServers servers) : SessionContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class MaintenanceTests(GrpcServers servers) : MaintenanceContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Collection(Lanes.Busy)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class ClusterTests(GrpcServers servers) : ClusterContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class WatchTests(GrpcServers servers) : WatchContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class WatchHistoryTests(GrpcServers servers) : WatchHistoryContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

[Trait(Tier.Name, Tier.Slow)]
public sealed class WatchResumeTests(GrpcServers servers) : WatchResumeContract, IClassFixture<GrpcServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}
