using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: a leader whose reactor always throws makes way without being told to; nobody else loses anything by it.
/// Method: the loop of the state with the default options; the test is a reactor that throws.
/// </summary>
public sealed class StateLoopFaultingTests
{
    [Theory]
    [InlineData(ReactorScope.Owner, 1)]
    [InlineData(ReactorScope.Member, 0)]
    [InlineData(ReactorScope.Unfenced, 0)]
    public void After_ten_ticks_that_threw_a_leader_gives_up_and_others_go_on(ReactorScope scope, int times)
    {
        var stand = new StateStand(scope: scope);
        stand.List(10);
        for (int tick = 1; tick <= 12; tick++)
        {
            stand.Reactor.Expect<ReactorProtocol.Tick>();
            stand.Tell(new ReactorProtocol.TickFaulted(tick, "AO-REA-2502", "no"));
            stand.Wait(60);
        }

        Assert.Equal(times, stand.Tree.Carrier.Parent.TakeAll<StateProtocol.ReactorGivenUp>().Length);
    }
}
