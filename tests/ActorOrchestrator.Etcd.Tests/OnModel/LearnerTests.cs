using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Etcd.Tests.OnModel;

/// <summary>
/// Goal: a client leaves a learner, whichever status the learner's release refuses with.
/// Method: a voter and a learner of the model; the client begins at the learner.
/// </summary>
public sealed class LearnerTests
{
    public static TheoryData<string> Versions => ["3.5.30", "3.6.17", "3.7.4"];

    [Theory]
    [InlineData("3.5.30", GrpcStatusCode.Unavailable)]
    [InlineData("3.6.0-rc.1", GrpcStatusCode.FailedPrecondition)]
    [InlineData("3.10.1", GrpcStatusCode.FailedPrecondition)]
    public void A_refusal_of_either_status_is_the_same_transient_error(string version, GrpcStatusCode status) =>
        AtLearner(version, async (_, client) =>
        {
            EtcdException refusal = await Assert.ThrowsAsync<EtcdException>(async () => await client.Kv.PutAsync(
                new PutRequest { Key = KeyRange.Single("/a").Key }, new CallOptions { Repeat = RepeatRule.Never }));

            Assert.Equal(("AO-ETC-0583", status, ErrorClass.Transient), (refusal.Code, refusal.Status, refusal.Class));
        });

    [Theory]
    [MemberData(nameof(Versions))]
    public void A_write_goes_on_to_a_voter(string version) => AtLearner(version, async (_, client) =>
        Assert.Equal(2, (await client.Kv.PutAsync("/a", "1")).Header.Revision));

    [Theory]
    [MemberData(nameof(Versions))]
    public void A_watch_goes_on_to_a_voter(string version) => AtLearner(version, async (voter, client) =>
    {
        await voter.Kv.PutAsync("/a", "1");

        await using IEtcdWatcher watcher = client.Watch.Open(new WatchSpec(KeyRange.Single("/a")));

        Assert.Equal(2, (await watcher.Created).Revision);
    });

    [Theory]
    [MemberData(nameof(Versions))]
    public void Keep_alives_go_on_to_a_voter(string version) => AtLearner(version, async (voter, client) =>
    {
        long lease = (await voter.Lease.GrantAsync(new LeaseGrantRequest { TTL = 10 })).ID;

        Assert.Equal(10, (await client.Lease.KeepAliveOnceAsync(lease)).TTL);
    });

    [Theory]
    [MemberData(nameof(Versions))]
    public void A_session_is_opened_at_a_voter(string version) => AtLearner(version, async (_, client) =>
    {
        await using EtcdSession session = await client.Lease.OpenSessionAsync();

        Assert.False(session.IsLost);
    });

    private static void AtLearner(string version, Func<IEtcdClient, IEtcdClient, Task> test)
    {
        var etcd = new ModelEtcd(new ModelEtcdOptions { Version = version });
        IEtcdClient voter = etcd.CreateClient("voter");
        etcd.Time.Run(async () =>
            await voter.Cluster.MemberAddAsync(new() { PeerURLs = { "http://new:2380" }, IsLearner = true }));
        etcd.Start("model-2");
        etcd.Time.Advance(TimeSpan.FromSeconds(1));
        IEtcdClient client = Enumerable.Range(1, 20)
            .Select(seed => etcd.CreateClient($"client-{seed}", options => options.Seed = seed))
            .First(one => one.Status.Current == etcd.Endpoints[1]);

        etcd.Time.Run(() => test(voter, client).WaitAsync(TimeSpan.FromSeconds(30), etcd.Time));
    }
}
