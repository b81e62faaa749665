namespace ActorOrchestrator.EtcdServer.Tests.Electing;

public sealed class TenureEndTests
{
    [Fact]
    public async Task A_closed_session_is_the_reason_also_if_the_watch_of_its_key_is_faster()
    {
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync();
        await using var client = TestClient.Connect($"{etcd.Address}");
        EtcdSession session = await client.Lease.OpenSessionAsync();
        Leadership leader = await client.Election.CampaignAsync("/e", session, Google.Protobuf.ByteString.Empty);

        // Listeners run one after the other, the latest first.
        session.Lost.Register(() => SpinWait.SpinUntil(() => leader.Ended.IsCompleted));
        await session.CloseAsync();

        Assert.Equal(TenureEnd.SessionLost, await RealTime.Expect(leader.Ended, "the end of the tenure"));
    }
}
