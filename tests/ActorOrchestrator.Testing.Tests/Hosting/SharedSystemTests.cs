using Akka.Actor;
using Akka.Hosting;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>Goal: the actor system of a TestKit outlives a host. Method: two hosts, one after the other.</summary>
public sealed class SharedSystemTests() : TestKit(RealTime.TestKitSettings())
{
    [Fact]
    public async Task A_second_host_starts_in_the_same_actor_system_and_its_singleton_answers()
    {
        foreach (string greeting in (string[])["first", "second"])
        {
            await using TestHosts host =
                await TestHosts.StartOneAsync(Sys, o => o.AddSingleton<Echo>("echo").AddMessage<string>());
            await host.WhereIsAsync("echo");

            (await ActorRegistry.For(Sys).GetAsync<Echo>()).Tell(greeting, TestActor);

            await ExpectMsgAsync(greeting);
        }
    }

    private sealed class Echo : ReceiveActor
    {
        public Echo() => Receive<string>(text => Sender.Tell(text));
    }
}
