using ActorOrchestrator.Campaign;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Campaign.CampaignProtocol;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: a process campaigns only while it wants to lead, and ends its work before it resigns.
/// Method: the root in virtual time; the test plays its children and its user.
/// </summary>
public sealed class CandidacyTests
{
    [Fact]
    public void A_follower_cannot_resign()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Register();

        root.Ask<NotLeader>(new Resign("test"));
    }

    [Fact]
    public void The_key_is_given_back_after_the_owner_tree_has_finished()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();
        root.Tell(new Resign("test"));
        Assert.False(root.Tree().Expect<TreeProtocol.Finish>().TicksOn);
        root.Campaign.ExpectNothing();

        root.FinishTree();

        Assert.False(root.Campaign.Expect<GiveBack>().StayOut);
        root.Tell(new GivenBack(TenureEnd.GivenBack), root.Campaign);
        root.User.Expect<Resigned>();
    }

    [Fact]
    public void A_resign_waits_for_a_leader_service_until_its_deadline()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();
        using LeaderWork? work = ((ILeaderWorks)root.Setting.Board).Begin();
        root.Tell(new Resign("test"));
        root.FinishTree();
        root.Campaign.ExpectNothing();

        root.Wait(root.Setting.Options.Advanced.ResignDrain);

        root.Campaign.Expect<GiveBack>();
    }

    [Fact]
    public void A_resign_is_answered_when_the_session_is_lost()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();
        root.Tell(new Resign("test"));

        root.LoseSession();

        root.User.Expect<ResignedByExpiry>();
    }

    [Fact]
    public void An_evicted_process_campaigns_only_after_the_eviction_is_cancelled()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Ask<Evicted>(new Evict("test"));
        root.Register();
        Assert.Empty(root.Started("campaign"));

        root.Ask<EvictionCancelled>(new CancelEvict());

        Assert.Single(root.Started("campaign"));
    }

    [Fact]
    public void An_eviction_during_a_resign_takes_the_process_out_of_the_election()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();
        root.Tell(new Resign("test"));
        root.FinishTree();
        root.Campaign.Expect<GiveBack>();

        root.Tell(new Evict("test"));
        root.Tell(new GivenBack(TenureEnd.GivenBack), root.Campaign);

        Assert.True(root.Campaign.Expect<GiveBack>().StayOut);
        root.Tell(new GivenBack(null), root.Campaign);
        root.Campaign.ExpectNothing();
    }

    [Fact]
    public void The_win_of_a_stopped_campaign_starts_no_tree()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Register();
        root.LoseSession();

        root.Tell(root.NewTenure(), root.Campaign);

        Assert.Empty(root.Started("tree"));
    }

    [Fact]
    public void A_stopped_campaign_cannot_end_the_next_tenure()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Register();
        HandPeer old = root.Campaign;
        root.LoseSession();
        root.Lead();

        root.Tell(new Retired(KeyStays: true), old);

        root.Tree().ExpectNothing();
    }

    [Fact]
    public void The_same_leader_is_announced_once()
    {
        var root = new RootStand(ReactorScope.Owner);
        var leader = new LeaderInfo(new MemberInfo("m", "", "", "", default), root.Register().Member!);

        root.Tell(new LeaderSeen(leader), root.Campaign);
        root.Tell(new LeaderSeen(leader), root.Campaign);

        Assert.True(Assert.Single(root.Events<OrchestratorEvent.LeadershipChanged>()).IsSelf);
    }
}
