using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Master;
using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.Configs;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.DataMigration.Tests.Master;

/// <summary>
/// Goal: a leader resigns when the store holds its groups for too long, and for no other reason.
/// Method: statuses by hand, to the pure part and to the actor, whose parent and clock are the test's.
/// </summary>
public sealed class MasterPatienceTests() : TestKit(TestConfigs.TestSchedulerConfig)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    [Theory]
    [InlineData(WaitReason.PendingGroups, 31, "AO-TXN-3009", true)]
    [InlineData(WaitReason.PendingGroups, 31, "", true)]
    [InlineData(WaitReason.Loading, 31, "AO-WAT-2004", true)]
    [InlineData(WaitReason.Barrier, 31, "AO-WAT-2007", true)]
    [InlineData(WaitReason.PendingGroups, 30, "AO-TXN-3009", false)]
    [InlineData(WaitReason.PendingGroups, 31, "AO-TXN-3010", false)]
    [InlineData(WaitReason.TickRunning, 31, "AO-REA-2503", false)]
    [InlineData(WaitReason.FaultBackoff, 31, "AO-REA-2501", false)]
    [InlineData(WaitReason.NotDue, 999, "AO-STA-2401", false)]
    public void Waiting_for_the_store_ends_a_leadership(WaitReason waits, int seconds, string trouble, bool isOver)
    {
        OrchestratorStatus status = Status(waits, seconds, trouble);
        var patience = new MasterPatience(Limit);

        Assert.Equal(isOver, patience.WhyResign(status) is not null);
        Assert.Null(patience.WhyResign(status with { IsLeader = false }));
        Assert.Null(patience.WhyResign(
            status with { Trees = [status.Trees[0] with { Reactor = "dm-worker" }] }));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Who_may_not_write_makes_way_and_who_wants_the_impossible_does_not(bool isForbidden)
    {
        var patience = new MasterPatience(Limit);
        var refused = new GroupOutcome.Rejected("AO-TXN-3006", "refused") { IsForbidden = isForbidden };

        Assert.False(IsOver(0, refused));
        Assert.False(IsOver(20, refused));
        Assert.False(IsOver(31, refused, new GroupOutcome.Committed(9, 1)));
        Assert.False(IsOver(40, refused));
        Assert.False(IsOver(70, refused));
        Assert.Equal(isForbidden, IsOver(71, refused));

        bool IsOver(int seconds, params GroupOutcome[] outcomes) => patience.IsOver(
            [.. outcomes.Select(outcome => new SettledGroup("sch/one", outcome))],
            TimeSpan.FromSeconds(seconds));
    }

    [Fact]
    public void Who_was_refused_once_and_has_nothing_more_to_write_goes_on_leading()
    {
        var patience = new MasterPatience(Limit);
        ImmutableArray<SettledGroup> refused =
        [
            new("sch/one", new GroupOutcome.Rejected("AO-TXN-3006", "refused") { IsForbidden = true }),
        ];

        Assert.False(patience.IsOver(refused, TimeSpan.Zero));
        for (int second = 1; second < 100; second++)
        {
            Assert.False(patience.IsOver([], TimeSpan.FromSeconds(second)));
        }

        Assert.False(patience.IsOver(refused, TimeSpan.FromSeconds(100)));
    }

    [Fact]
    public async Task The_guard_asks_every_second_and_resigns_for_the_leader()
    {
        IActorRef guard = await ChildActorOfAsync(MasterGuardActor.Props(Limit));
        guard.Tell(Status(WaitReason.PendingGroups, 2, ""), TestActor);
        guard.Tell(Status(WaitReason.PendingGroups, 31, "AO-TXN-3009"), TestActor);

        var resign = await ExpectMsgAsync<OrchestratorProtocol.Resign>();
        Assert.StartsWith("AO-MST-4304", resign.Reason, StringComparison.Ordinal);
        Assert.Contains("AO-TXN-3009", resign.Reason, StringComparison.Ordinal);

        // It has answered, so its timer runs.
        for (int i = 0; i < 2; i++)
        {
            ((TestScheduler)Sys.Scheduler).Advance(TimeSpan.FromSeconds(1));
            await ExpectMsgAsync<OrchestratorProtocol.GetStatus>();
        }
    }

    private static OrchestratorStatus Status(WaitReason waits, int seconds, string trouble)
    {
        var since = TimeSpan.FromSeconds(seconds);
        var master = new TreeStatus(MigrationReactors.Master, ReactorScope.Owner, TreePhase.Ready)
        {
            Waits = waits,
            WaitsFor = "3 groups are being committed",
            WaitsSince = since,
            Troubles = trouble is "" ? [] : [new Trouble(trouble, "as told", IsFatal: true, since)],
        };
        return new OrchestratorStatus(
            "dm", "n1", OrchestratorPhase.Running, "i1", since, IsLeader: true, Leader: null, IsEvicted: false,
            [master]);
    }
}
