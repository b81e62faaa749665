using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: each reader is answered on time, and their number is bounded.
/// Method: the state loop, with a watch that the test plays.
/// </summary>
public sealed class SnapshotReadersTests
{
    private readonly StateStand _stand = new();

    [Fact]
    public void Each_request_times_out_at_its_own_deadline()
    {
        _stand.Tree.Carrier.Tell(new GetSnapshot(), _stand.User);
        _stand.Wait(3);
        _stand.Tree.Carrier.Tell(new GetSnapshot(), _stand.User);

        _stand.Wait(2);
        Assert.Single(_stand.User.TakeAll<Refused>());
        _stand.Wait(3);
        Assert.Single(_stand.User.TakeAll<Refused>());
    }

    [Fact]
    public void A_request_beyond_the_limit_is_refused()
    {
        for (int request = 0; request < Limits.Waiting; request++)
        {
            _stand.Tell(new GetSnapshot());
        }

        Assert.Equal("AO-ORC-0102", _stand.Ask<Refused>(new GetSnapshot()).Code);
    }
}
