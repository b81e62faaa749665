using ActorOrchestrator;
using ActorOrchestrator.Testing;
using Akka.Hosting;
using Xunit;

public sealed class CounterTests : Akka.Hosting.TestKit.TestKit
{
    protected override void ConfigureAkka(AkkaConfigurationBuilder builder, IServiceProvider provider)
    {
    }

    [Fact]
    public async Task An_entity_gets_months_of_reminders()
    {
        CancellationToken cancel = TestContext.Current.CancellationToken;
        await using TestHosts host = await TestHosts.StartOneAsync(Sys, o => o.AddEntities<Counter, int>("counters"));
        host.Entities<int>().RefOf("a").Tell("count", TestActor);
        await ExpectMsgAsync(1, host.Timeout, cancellationToken: cancel);

        await host.AdvanceCalendarAsync(TimeSpan.FromDays(100));

        Assert.Equal(4, await host.Entities<int>().GetStateAsync("a", cancel));
    }

    private sealed class Counter : EntityActor<int>
    {
        public Counter()
            : base(0) => Command<string, int>(command =>
            {
                Schedule("next", command, Time.GetUtcNow().AddDays(30));
                return ++State;
            });
    }
}
