using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Keys;

/// <summary>
/// Goal: names keep their meaning in conversions and messages.
/// Method: messages go through a simulated member.
/// </summary>
public sealed class TwinTests
{
    [Fact]
    public void A_result_without_a_value_converts_without_loss()
    {
        PatchResult result = Patch.Abort("SOLD", "It is sold out.");

        Assert.Equal<PatchResult>(Patch.Abort("SOLD", "It is sold out."), result);
        Assert.Equal<PatchResult<long>>(Patch.Abort("SOLD", "It is sold out."), result);
    }

    [Fact]
    public async Task ReadyForSnapshot_asks_for_the_next_snapshot()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 1, configure: o => o.AddReactor<Hosting.Teller>(App.Prefix));
        TestMember member = await cluster.LeaderAsync();
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        var subscriber = new HandPeer("subscriber");
        member.Process.Send(new Subscribe(), subscriber);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        await member.AskAsync(new Submit([PatchGroup.Named("a").Mutate(App.Numbers, "a", _ => Patch.Set(7L))]));

        member.Process.Send(new ReadyForSnapshot(), subscriber);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));

        Assert.Equal(7, subscriber.TakeAll<SnapshotIs>()[^1].Snapshot.Get(App.Numbers, "a").OrElse(0));
    }
}
