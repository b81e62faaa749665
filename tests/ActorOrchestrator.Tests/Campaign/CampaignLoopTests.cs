using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Tests.Campaign;

/// <summary>
/// Goal: one leads at a time, in the order of the queue, and whoever is told to stay out does (E8 to E17, S11 to S15).
/// Method: the loops of two or three processes on a model etcd, with an operator who deletes keys.
/// </summary>
public sealed class CampaignLoopTests
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(0.1);
    private readonly ModelEtcd _etcd = new();
    private readonly ProcessStand _a;
    private readonly ProcessStand _b;

    public CampaignLoopTests()
    {
        _a = new ProcessStand(_etcd, "a");
        _b = new ProcessStand(_etcd, "b");
    }

    [Fact]
    public void S11_The_queue_is_first_come_first_served_and_tokens_rise()
    {
        _a.Stand();
        _b.Stand();
        Leading first = _a.Told<Leading>().Single();
        Assert.Equal((true, false), (_a.IsLeader, _b.IsLeader));
        Assert.Equal("a", _b.Told<LeaderSeen>()[^1].Leader!.Member.Id);

        _a.Campaign.Tell(new GiveBack(StayOut: false));
        _etcd.Time.Advance(Moment);

        Leading second = _b.Told<Leading>().Single();
        Assert.False(first.Gate.IsOpen);
        Assert.True(second.Gate.IsOpen);
        Assert.True(second.Token.CreateRevision > first.Token.CreateRevision);
        Assert.Equal((false, true), (_a.IsLeader, _b.IsLeader));
    }

    [Fact]
    public void E12_Who_gives_back_is_last_in_the_queue_and_has_left_his_token()
    {
        // S12.
        _a.Stand();
        _b.Stand();
        long token = _a.Told<Leading>().Single().Token.CreateRevision;
        _a.Campaign.Tell(new GiveBack(StayOut: false));
        _etcd.Time.Advance(Moment);
        Assert.Equal(TenureEnd.GivenBack, _a.Told<GivenBack>().Single().End);
        Assert.Equal($"{token}", Value("/app/__ao__/resigned"));

        _b.Campaign.Tell(new GiveBack(StayOut: false));
        _etcd.Time.Advance(Moment);

        Assert.Equal((true, false), (_a.IsLeader, _b.IsLeader));
    }

    [Fact]
    public void E13_Who_stays_out_does_not_lead_even_alone()
    {
        // S15.
        _a.Stand();
        _a.Campaign.Tell(new GiveBack(StayOut: true));
        _etcd.Time.Advance(TimeSpan.FromMinutes(10));
        Assert.False(_a.IsLeader);
        Assert.Null(_a.Told<LeaderSeen>()[^1].Leader);

        _a.Campaign.Tell(new Rejoin());
        _etcd.Time.Advance(Moment);
        Assert.True(_a.IsLeader);
    }

    [Fact]
    public void E13_Who_stays_out_leaves_the_queue()
    {
        _a.Stand();
        _b.Stand();
        _b.Campaign.Tell(new GiveBack(StayOut: true));
        _etcd.Time.Advance(Moment);
        Assert.Null(_b.Told<GivenBack>().Single().End);
        _a.Campaign.Tell(new GiveBack(StayOut: false));
        _etcd.Time.Advance(TimeSpan.FromSeconds(2));

        Assert.Equal((true, false), (_a.IsLeader, _b.IsLeader));
    }

    [Fact]
    public void E11_A_leader_whose_key_is_deleted_has_retired_and_stands_again()
    {
        // S14.
        _a.Stand();
        Leading tenure = _a.Told<Leading>().Single();
        Delete(tenure.Token);

        Assert.False(tenure.Gate.IsOpen);
        Assert.False(_a.Told<Retired>().Single().KeyStays);
        Assert.Null(Value("/app/__ao__/resigned"));
        _etcd.Time.Advance(Moment);
        Assert.True(_a.IsLeader);
    }

    [Fact]
    public void E5_With_its_session_the_campaign_is_over()
    {
        _a.Stand();
        _a.Session.Tell(new CloseSession());
        Assert.False(_a.IsLeader);
        _etcd.Time.Advance(TimeSpan.FromMinutes(1));

        Assert.Single(_a.Log.Of(1000)); // It does not stand again.
        Assert.Empty(_a.Told<Retired>());
    }

    [Fact]
    public void E10_There_is_one_campaign_a_second_after_two_at_once()
    {
        _a.Stand();
        Delete(_a.Setting.Board.Token!);
        _etcd.Time.Advance(Moment);
        Delete(_a.Setting.Board.Token!);
        _etcd.Time.Advance(TimeSpan.FromSeconds(0.5));
        Assert.False(_a.IsLeader);

        _etcd.Time.Advance(TimeSpan.FromSeconds(0.5));
        Assert.True(_a.IsLeader);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void E17_A_successor_waits_unless_the_leader_has_resigned(bool resigns)
    {
        var careful = new ProcessStand(_etcd, "c", options => options.Advanced.TakeoverDelay = TimeSpan.FromSeconds(5));
        _a.Stand();
        careful.Stand();
        if (resigns)
        {
            _a.Campaign.Tell(new GiveBack(StayOut: true));
        }
        else
        {
            Delete(_a.Setting.Board.Token!);
        }

        _etcd.Time.Advance(TimeSpan.FromSeconds(4.5));
        Assert.Equal(resigns, careful.IsLeader);
        _etcd.Time.Advance(TimeSpan.FromSeconds(1));
        Assert.True(careful.IsLeader);
    }

    [Fact]
    public void E14_A_win_that_crosses_the_word_to_stay_out_is_given_back_and_never_seen()
    {
        // S13.
        _a.Campaign.HoldsBack = message => message is Campaigned;
        _a.Stand();
        _b.Stand();
        _a.Campaign.Tell(new GiveBack(StayOut: true));
        _a.Campaign.LetThrough();
        _etcd.Time.Advance(Moment);

        ImmutableArray<object> told = _a.Told<object>();
        Assert.Empty(told.OfType<Leading>());
        Assert.Single(told.OfType<GivenBack>());
        Assert.Equal((false, true), (_a.IsLeader, _b.IsLeader));
    }

    [Fact]
    public void E14_Who_is_told_to_stay_out_before_he_has_begun_to_lead_is_never_seen()
    {
        var careful = new ProcessStand(_etcd, "c", options => options.Advanced.TakeoverDelay = TimeSpan.FromSeconds(5));
        careful.Stand();
        careful.Campaign.Tell(new GiveBack(StayOut: true));
        _etcd.Time.Advance(TimeSpan.FromSeconds(10));

        Assert.Empty(careful.Told<Leading>());
        Assert.False(careful.IsLeader);
    }

    private string? Value(string key)
    {
        IEtcdClient client = _etcd.CreateClient("operator");
        return _etcd.Time.Run(() => client.Kv.GetAsync(key).AsTask())?.Value.ToStringUtf8();
    }

    private void Delete(FenceToken token)
    {
        IEtcdClient client = _etcd.CreateClient("operator");
        _etcd.Time.Run(() => client.Kv.DeleteAsync(token.Key.ToString()).AsTask());
        _etcd.Time.Advance(TimeSpan.FromSeconds(0.01));
    }
}
