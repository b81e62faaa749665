using ActorOrchestrator.Etcd.Tests.Contract;

namespace ActorOrchestrator.Interop.Tests.Contracts;

/// <summary>Runs the contracts on a follower of three embedded members, which forwards what it cannot answer.
/// </summary>
[CollectionDefinition(nameof(OnFollower))]
public sealed class OnFollower : ICollectionFixture<FollowerServer>
{
    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class CallTests(FollowerServer server) : CallContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class CompareTests(FollowerServer server) : CompareContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class ElectionTests(FollowerServer server) : ElectionContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class KvTests(FollowerServer server) : KvContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class LeaseTests(FollowerServer server) : LeaseContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class LockTests(FollowerServer server) : LockContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class PagingTests(FollowerServer server) : PagingContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class RangeTests(FollowerServer server) : RangeContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class SessionTests(FollowerServer server) : SessionContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class TxnTests(FollowerServer server) : TxnContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class TxnLimitTests(FollowerServer server) : TxnLimitContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class WatchTests(FollowerServer server) : WatchContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }

    [Collection(nameof(OnFollower))]
    [Trait(Tier.Name, Tier.Slow)]
    public sealed class WatchHistoryTests(FollowerServer server) : WatchHistoryContract
    {
        protected override Task OnEtcdAsync(Func<EtcdUnderTest, Task> test) => server.RunAsync(test);
    }
}
