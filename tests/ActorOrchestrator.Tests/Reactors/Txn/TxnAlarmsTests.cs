using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: lasting trouble is reported, but not at every attempt.
/// Method: the alarms alone; the test is their state and their parent.
/// </summary>
public sealed class TxnAlarmsTests
{
    private readonly TreeStand _tree = new();
    private readonly HandPeer _state = new("state");

    [Fact]
    public void Every_hundredth_conflict_is_reported()
    {
        var alarms = new TxnAlarms(_tree.Carrier, _tree.Context, _state) { Conflicts = 198 };
        alarms.OnConflict("g");
        _state.ExpectNothing();

        alarms.OnConflict("g");

        Assert.Equal("AO-TXN-3010", _state.Expect<TxnProtocol.Troubled>().What.Code);
    }

    [Fact]
    public void A_denied_member_reports_it_and_keeps_its_tree()
    {
        var alarms = new TxnAlarms(_tree.Carrier, _tree.Context with { Scope = ReactorScope.Member }, _state);

        alarms.OnDenied(new StoreFailure(ErrorClass.Permanent, EtcdErrorTexts.PermissionDenied.Code, "denied"));

        Assert.Equal("AO-TXN-3022", _state.Expect<TxnProtocol.Troubled>().What.Code);
        _tree.Carrier.Parent.ExpectNothing();
    }
}
