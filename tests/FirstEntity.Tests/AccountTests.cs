using ActorOrchestrator;
using ActorOrchestrator.Testing;
using Akka.TestKit.Xunit2;

namespace FirstEntity.Tests;

public sealed class AccountTests() : TestKit("akka.test.single-expect-default = 30s")
{
    [Fact]
    public async Task A_repeated_deposit_counts_once()
    {
        await using TestHosts host =
            await TestHosts.StartOneAsync(Sys, o => o.AddEntities<Account, Balance>("accounts"));
        IEntities<Balance> accounts = host.Entities<Balance>();

        await accounts["ann"].CallAsync(new Deposit(500), id: "request-1");
        await accounts["ann"].CallAsync(new Deposit(500), id: "request-1");

        accounts.RefOf("ann").Tell(new Deposit(1), TestActor);
        await ExpectMsgAsync(501L);
    }
}
