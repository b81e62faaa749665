using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Tests.Campaign;

/// <summary>
/// Goal: a session has a lease and a member key, and ends with either of them, first for its writers (E1, E4, E5).
/// Method: the loop on a model etcd, with an operator who deletes and looks.
/// </summary>
public sealed class SessionLoopTests
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(0.1);
    private readonly ModelEtcd _etcd = new();
    private readonly IEtcdClient _operator;
    private readonly ProcessStand _process;

    public SessionLoopTests()
    {
        _operator = _etcd.CreateClient("operator");
        _process = new ProcessStand(_etcd, "m");
    }

    [Fact]
    public void E1_The_member_key_lives_as_long_as_the_lease()
    {
        SessionStarted started = _process.Register();

        KeyValue member = Find("/app/__ao__/member/m")!;
        Assert.Equal((started.Session.LeaseId, started.Member!.CreateRevision), (member.Lease, member.CreateRevision));
        Assert.Contains("\"incarnation\":\"inc\"", member.Value.ToStringUtf8());
        Assert.True(started.Gate.IsOpen);
        _etcd.Time.Advance(TimeSpan.FromHours(1));
        Assert.True(started.Gate.IsOpen);
    }

    [Fact]
    public void E1_A_member_id_in_use_is_waited_for_and_told_once_after_a_time_to_live()
    {
        var other = new ProcessStand(_etcd, "m");
        other.Register();
        _process.BeginSession();
        _etcd.Time.Advance(TimeSpan.FromSeconds(9));
        Assert.Empty(_process.Log.Of(1505));
        _etcd.Time.Advance(TimeSpan.FromSeconds(60));
        Assert.Single(_process.Log.Of(1505));
        _process.Session.Parent.ExpectNothing();

        other.Session.Tell(new CloseSession());
        _etcd.Time.Advance(TimeSpan.FromSeconds(10));

        Assert.True(_process.Session.Parent.Expect<SessionStarted>().Gate.IsOpen);
    }

    [Fact]
    public void E1_A_member_key_that_an_outage_of_etcd_has_kept_is_not_reported_as_another_process()
    {
        Do(async () => await _operator.Kv.PutAsync(
            "/app/__ao__/member/m", "{}", (await _operator.Lease.GrantAsync(new LeaseGrantRequest { TTL = 10 })).ID));
        _etcd.Stop(_etcd.Members[0].Name);
        _process.BeginSession();
        _etcd.Time.Advance(TimeSpan.FromSeconds(30));

        _etcd.Start(_etcd.Members[0].Name);
        _etcd.Time.Advance(TimeSpan.FromSeconds(30));

        Assert.True(_process.Session.Parent.Expect<SessionStarted>().Gate.IsOpen);
        Assert.Empty(_process.Log.Of(1505));
    }

    [Fact]
    public void E4_Without_its_member_key_the_session_is_over_and_its_lease_is_revoked()
    {
        SessionStarted started = _process.Register();
        Do(() => _operator.Kv.DeleteAsync("/app/__ao__/member/m").AsTask());
        _etcd.Time.Advance(Moment);

        Assert.False(started.Gate.IsOpen);
        Assert.Equal("AO-SES-1501", _process.Session.Parent.Expect<SessionLost>().Code);
        _etcd.Time.Advance(Moment);
        Assert.True(started.Session.IsLost);
        Assert.Empty(_process.Session.Parent.TakeAll<SessionLost>());
        _etcd.Time.Advance(TimeSpan.FromSeconds(20));
        _process.Session.Parent.ExpectNothing(); // It is lost once.
        Assert.Empty(_etcd.Time.Run(() => _operator.Lease.LeasesAsync().AsTask()).Leases);
    }

    [Fact]
    public void A_session_that_is_closed_takes_its_key_along()
    {
        SessionStarted started = _process.Register();
        _process.Session.Tell(new CloseSession());
        Assert.False(started.Gate.IsOpen);
        _etcd.Time.Advance(Moment);

        _process.Session.Parent.Expect<SessionClosed>();
        _process.Session.Parent.ExpectNothing();
        Assert.Null(Find("/app/__ao__/member/m"));
    }

    private KeyValue? Find(string key) => _etcd.Time.Run(() => _operator.Kv.GetAsync(key).AsTask());

    private void Do(Func<Task> what) => _etcd.Time.Run(what);
}
