using ActorOrchestrator.Testing.Model.Faults;
using ActorOrchestrator.Tests.Context.Telemetry;

namespace ActorOrchestrator.Tests.Runtime;

/// <summary>
/// Goal: the status tells what health is judged by, and forgets it when it is over.
/// Method: one process in virtual time, whose reactor or store is made to fail.
/// </summary>
public sealed class TroubleTests
{
    [Fact]
    public void A_reactor_that_throws_is_a_trouble_from_the_third_time_on()
    {
        var bank = new SimulatedBank("faults");

        bank.Etcd.Foreign(new ForeignWrite("/bank/note/b", "throw"));
        bank.Advance(seconds: 2);
        Assert.Empty(bank.Troubles());
        bank.Advance(seconds: 2);
        Assert.Equal([("AO-REA-2502", false)], bank.Troubles());
        bank.Etcd.Foreign(new ForeignWrite("/bank/note/b"));
        bank.Advance(seconds: 10);
        Assert.Empty(bank.Troubles());
    }

    [Fact]
    public void A_reactor_that_wants_nothing_does_not_hold_up_a_process_that_stops()
    {
        var bank = new SimulatedBank("drain", scope: ReactorScope.Member);

        Assert.IsType<OrchestratorProtocol.Drained>(bank.Ask(new OrchestratorProtocol.Drain(), seconds: 1));
    }

    [Fact]
    public void A_full_store_is_a_trouble_until_something_is_written()
    {
        var bank = new SimulatedBank("full");
        bank.Etcd.RaiseAlarm(AlarmType.Nospace);

        bank.Tell(new OrchestratorProtocol.SendInput("hello"));
        bank.Advance(seconds: 15); // The client itself tries for ten.

        Assert.Equal([("AO-TXN-3009", true)], bank.Troubles());
    }

    [Fact]
    public void A_quiet_watch_is_asked_before_it_is_given_up()
    {
        var bank =
            new SimulatedBank("quiet", new ReactorOptions { Advanced = { WatchSilent = TimeSpan.FromSeconds(6) } });

        // Heard of between two looks: the first one finds nothing to ask for, the second one a long silence.
        bank.Etcd.Foreign(new ForeignWrite("/bank/note/b", "hello"));
        bank.Advance(seconds: 60);

        Assert.Empty(bank.Log.Of(2002));
    }

    [Fact]
    public void A_snapshot_that_stays_behind_is_a_trouble_after_a_minute()
    {
        var bank = new SimulatedBank("lag", new ReactorOptions
        {
            Advanced = { LagLimit = 2, WatchIdle = TimeSpan.FromMinutes(9), WatchSilent = TimeSpan.FromMinutes(10) },
        });

        for (int i = 0; i < 3; i++)
        {
            bank.Etcd.Foreign(new ForeignWrite("/elsewhere", "again"));
        }

        bank.Tell(new OrchestratorProtocol.GetLeader()); // Its answer tells how far the store is.

        bank.Advance(seconds: 10);
        Assert.Empty(bank.Troubles());
        bank.Advance(seconds: 61);

        Assert.Equal([("AO-WAT-2011", true)], bank.Troubles());
    }
}
