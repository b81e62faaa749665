using ActorOrchestrator.EtcdServer.Grpc;
using static ActorOrchestrator.EtcdServer.Tests.Electing.ElectionWorld;

namespace ActorOrchestrator.EtcdServer.Tests.Electing;

/// <summary>
/// Goal: one leader at a time, in the order of their coming, and none without its key (section 22; Q1, Q2, Q3, Q5, Q6).
/// Method: several callers over the model's store; what is refused was asked of etcd 3.4.
/// </summary>
public sealed class ElectionServiceTests
{
    private readonly ElectionWorld _world = new();

    [Fact]
    public void Q1_the_first_leads_at_once_and_the_key_is_name_and_lease_in_hex()
    {
        CampaignResponse won = _world.Call(EtcdMethods.Campaign, Candidacy(10, "one"));

        Assert.Equal(new LeaderKey { Name = Bytes("e"), Key = Bytes("e/a"), Rev = 2, Lease = 10 }, won.Leader);
        Assert.Equal((2, "one", 10), (won.Header.Revision, Leader(), LeaderResponse().Kv.Lease));
    }

    [Fact]
    public void Q2_the_others_lead_in_the_order_of_their_coming_as_those_before_them_go()
    {
        CampaignResponse first = _world.Call(EtcdMethods.Campaign, Candidacy(11, "one"));
        Task<CampaignResponse> second = _world.Begin(EtcdMethods.Campaign, Candidacy(12, "two"));
        Task<CampaignResponse> third = _world.Begin(EtcdMethods.Campaign, Candidacy(10, "three"));
        Assert.Equal((false, false, 4), (second.IsCompleted, third.IsCompleted, _world.Services.Watches));

        _world.Call(EtcdMethods.Resign, new ResignRequest { Leader = first.Leader });
        _world.Wait(1);
        Assert.Equal((true, false, "two"), (second.IsCompletedSuccessfully, third.IsCompleted, Leader()));
        _world.Ask(EtcdMethods.LeaseRevoke, new LeaseRevokeRequest { ID = 12 });
        _world.Wait(1);

        Assert.Equal((true, "three", 0), (third.IsCompletedSuccessfully, Leader(), _world.Services.Watches));
    }

    [Fact]
    public void Q2_who_waits_behind_one_that_gives_up_goes_on_waiting()
    {
        _world.Call(EtcdMethods.Campaign, Candidacy(10, "one"));
        Task<CampaignResponse> second = _world.Begin(EtcdMethods.Campaign, Candidacy(11, "two"));
        Task<CampaignResponse> third = _world.Begin(EtcdMethods.Campaign, Candidacy(12, "three"));

        _world.Ask(EtcdMethods.LeaseRevoke, new LeaseRevokeRequest { ID = 11 });
        _world.Wait(1);

        Assert.True(second.IsFaulted);
        Assert.False(third.IsCompleted);
        Assert.Equal("one", Leader());
    }

    [Fact]
    public void Q3_who_loses_its_key_while_waiting_never_leads()
    {
        _world.Call(EtcdMethods.Campaign, Candidacy(10, "one"));
        Task<CampaignResponse> second = _world.Begin(EtcdMethods.Campaign, Candidacy(11, "two"));

        _world.Ask(EtcdMethods.DeleteRange, new DeleteRangeRequest { Key = Bytes("e/b") });
        _world.Ask(EtcdMethods.Put, new PutRequest { Key = Bytes("e/b"), Lease = 11 });
        _world.Ask(EtcdMethods.DeleteRange, new DeleteRangeRequest { Key = Bytes("e/a") });
        _world.Wait(1);

        Assert.Equal(EtcdErrorTexts.ElectionNotLeader, RefusalOf(second));
        Assert.Equal("e/b", _world.Keys("e"));
    }

    [Fact]
    public void Q2_a_wait_goes_on_over_a_compaction()
    {
        CampaignResponse first = _world.Call(EtcdMethods.Campaign, Candidacy(10, "one"));
        _world.Services.WatchesTooLate = 5;
        Task<CampaignResponse> second = _world.Begin(EtcdMethods.Campaign, Candidacy(11, "two"));
        Assert.Equal((false, 0, 2), (second.IsCompleted, _world.Services.WatchesTooLate, _world.Services.Watches));

        _world.Call(EtcdMethods.Resign, new ResignRequest { Leader = first.Leader });
        _world.Wait(1);

        Assert.True(second.IsCompletedSuccessfully);
    }

    [Fact]
    public void Who_goes_away_while_waiting_leaves_no_key()
    {
        _world.Call(EtcdMethods.Campaign, Candidacy(10, "one"));
        using var leaving = new CancellationTokenSource();
        Task<CampaignResponse> second = _world.Begin(
            EtcdMethods.Campaign, Candidacy(11, "two"), new ServerCall { Cancelled = leaving.Token });
        Assert.Equal("e/a e/b", _world.Keys("e"));

        _world.Cancel(leaving);

        Assert.True(second.IsCanceled);
        Assert.Equal(("e/a", 0), (_world.Keys("e"), _world.Services.Watches));
    }

    [Fact]
    public void Who_goes_away_while_its_key_is_written_leaves_none_either()
    {
        _world.Call(EtcdMethods.Campaign, Candidacy(10, "one"));
        using var leaving = new CancellationTokenSource();
        // The request takes a millisecond to get there.
        using ITimer leaves = _world.Time.CreateTimer(
            _ => leaving.Cancel(), null, TimeSpan.FromMicroseconds(500), Timeout.InfiniteTimeSpan);
        Task<CampaignResponse> second = _world.Begin(
            EtcdMethods.Campaign, Candidacy(11, "two"), new ServerCall { Cancelled = leaving.Token });

        Assert.True(second.IsCanceled);
        Assert.Equal("e/a", _world.Keys("e"));
    }

    [Fact]
    public void Who_campaigns_again_with_its_lease_keeps_its_key_and_changes_the_value()
    {
        CampaignResponse first = _world.Call(EtcdMethods.Campaign, Candidacy(10, "one"));

        CampaignResponse again = _world.Call(EtcdMethods.Campaign, Candidacy(10, "uno"));

        Assert.Equal((first.Leader, "uno"), (again.Leader, Leader()));
    }

    [Fact]
    public void Q5_a_leader_proclaims_and_a_former_one_cannot()
    {
        CampaignResponse won = _world.Call(EtcdMethods.Campaign, Candidacy(10, "one"));
        var proclaim = new ProclaimRequest { Leader = won.Leader, Value = Bytes("new") };
        var resign = new ResignRequest { Leader = won.Leader };
        _world.Call(EtcdMethods.Proclaim, proclaim);
        Assert.Equal(("new", 10), (Leader(), LeaderResponse().Kv.Lease));

        _world.Call(EtcdMethods.Resign, resign);

        Assert.Equal(EtcdErrorTexts.ElectionNotLeader, _world.Refusal(EtcdMethods.Proclaim, proclaim));
        Assert.Equal(5, _world.Call(EtcdMethods.Resign, resign).Header.Revision + 1);
        Assert.Equal(EtcdErrorTexts.LeaderFieldMissing, _world.Refusal(EtcdMethods.Proclaim, new ProclaimRequest()));
        Assert.Equal(EtcdErrorTexts.LeaderFieldMissing, _world.Refusal(EtcdMethods.Resign, new ResignRequest()));
        Assert.Equal(
            EtcdErrorTexts.ElectionNoLeader,
            _world.Refusal(EtcdMethods.Leader, new LeaderRequest { Name = Bytes("e") }));
    }

    [Fact]
    public void Who_has_no_lease_gets_one_that_is_kept_while_it_waits()
    {
        CampaignResponse first = _world.Call(EtcdMethods.Campaign, Candidacy(10, "one"));
        Task<CampaignResponse> second = _world.Begin(EtcdMethods.Campaign, Candidacy(0, "two"));
        _world.Wait(300);
        Assert.False(second.IsCompleted);

        _world.Call(EtcdMethods.Resign, new ResignRequest { Leader = first.Leader });
        _world.Wait(1);
        Assert.Equal((true, "two"), (second.IsCompletedSuccessfully, Leader()));
        _world.Wait(61);

        Assert.Equal("", _world.Keys("e"));
    }

    [Fact]
    public void A_refusal_inside_has_its_text_and_no_status()
    {
        EtcdError refusal = _world.Refusal(EtcdMethods.Campaign, Candidacy(99, "x"));

        Assert.Equal((GrpcStatusCode.Unknown, EtcdErrorTexts.LeaseNotFound.Text), (refusal.Status, refusal.Text));
    }

    private static EtcdError RefusalOf(Task task) =>
        Assert.IsType<RefusedException>(task.Exception?.InnerException).Error;

    private LeaderResponse LeaderResponse() =>
        _world.Call(EtcdMethods.Leader, new LeaderRequest { Name = Bytes("e") });

    private string Leader() => LeaderResponse().Kv.Value.ToStringUtf8();
}
