using Akka.TestKit;
using Akka.TestKit.TestActors;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>
/// Goal: a probe plays the reactor, as docs/library/testing.md shows it.
/// Method: the guide's code is cut from here.
/// </summary>
public sealed class ProbeAsReactorTests() : TestKit(RealTime.TestKitSettings())
{
    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/shop/");

    private static readonly KeyFamily<string, string> Stock =
        KeySchema.Under(Prefix).Table<string, string>("stock/{item}", Codec.Utf8);

    [Fact]
    public async Task What_a_probe_replies_is_committed()
    {
        TestProbe probe = CreateTestProbe();
        await using var hosts = new TestHosts(services => services.AddActorOrchestrator("shop", o => o
            .UseEtcd("http://etcd:2379")
            .AddReactorActor("probe", Prefix, _ => ForwardActor.Props(probe))));
        await hosts.StartAsync("a");

        await probe.ExpectMsgAsync<ReactorTick>();
        probe.Reply(TickResult.Commit(PatchGroup.Named("fill").Mutate(Stock, "tea", _ => Patch.Set("full"))));

        ReactorTick next = await probe.ExpectMsgAsync<ReactorTick>();
        Assert.Equal("full", next.Snapshot.Get(Stock, "tea").OrElse(""));

        // A graceful shutdown would wait for the probe's next reply.
        await hosts.KillAsync(hosts["a"]);
    }
}
