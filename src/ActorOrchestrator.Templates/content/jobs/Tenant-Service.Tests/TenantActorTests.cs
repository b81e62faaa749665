using ActorOrchestrator.Testing;
using Akka.Actor;
using Akka.TestKit.Xunit2;

namespace Tenant_Service.Tests;

public sealed class TenantActorTests() : TestKit("akka.test.single-expect-default = 30s")
{
    [Fact]
    public async Task An_order_gets_the_next_number_which_is_saved_first()
    {
        var job = new TestJob<TenantInfo, long>(new TenantInfo("Ann"), checkpoint: 41);
        IActorRef actor = job.Start<TenantActor>(Sys);

        actor.Tell(new PlaceOrder(), TestActor);

        await ExpectMsgAsync(42L);
        Assert.Equal([42], job.Saves);
    }
}
