using ActorOrchestrator.Etcd.Tests.Contract;

namespace ActorOrchestrator.Interop.Tests.Contracts;

/// <summary>Runs the contract on real servers.</summary>
public sealed class MaintenanceTests(SingleServers servers) : MaintenanceContract, IClassFixture<SingleServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}

/// <summary>Runs the contract on real servers.</summary>
[Collection(Lanes.Busy)]
public sealed class ClusterTests(SingleServers servers) : ClusterContract, IClassFixture<SingleServers>
{
    protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => servers.RunAsync(test);
}
