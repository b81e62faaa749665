using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: a submission is never left waiting for a tick that cannot take it.
/// Method: the state loop, with a reactor that the test plays.
/// </summary>
public sealed class SubmissionsTests
{
    private readonly StateStand _stand = new();

    [Fact]
    public void A_submission_before_the_first_load_is_refused()
    {
        Assert.Equal("AO-ORC-0106", _stand.Ask<Refused>(new Submit([StateStand.Group("a")])).Code);
    }

    [Fact]
    public void An_empty_submission_does_not_wait_for_the_running_tick()
    {
        _stand.List(10);

        Assert.Empty(_stand.Ask<Submitted>(new Submit([])).Groups);
    }

    [Fact]
    public void Groups_held_back_for_a_tick_count_toward_the_limit()
    {
        _stand.List(10);
        var full = new Submit([.. Enumerable.Repeat(StateStand.Group("a"), Limits.GroupsPerSubmission)]);
        for (int held = 0; held < Limits.PendingGroups; held += full.Groups.Length)
        {
            _stand.Tell(full);
        }

        Assert.Equal("AO-ORC-0102", _stand.Ask<Refused>(new Submit([StateStand.Group("b")])).Code);
    }
}
