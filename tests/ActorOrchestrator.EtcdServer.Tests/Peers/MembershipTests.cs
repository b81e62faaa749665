using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Tests.Storage;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>
/// Goal: members come and go while the cluster serves, and no change is allowed that would stop it.
/// Method: whole servers in virtual time; changes are asked of a follower wherever there is one.
/// </summary>
public sealed class MembershipTests
{
    private static readonly CallOptions Once = new() { Repeat = RepeatRule.Never };

    [Fact]
    public void A_learner_serves_old_values_only_and_is_promoted_when_it_has_the_log() =>
        SimCluster.Run(async (cluster, _, one, _) =>
        {
            await one.Client.Kv.PutAsync("a", "1");
            ulong id = await AddAsync(one, "n4", isLearner: true);

            await RefusedAsync(EtcdErrorTexts.TooManyLearners, () => AddAsync(one, "n5", isLearner: true));
            await RefusedAsync(EtcdErrorTexts.LearnerNotReady, () => PromoteAsync(one, id));
            SimMember learner = cluster.Join(id);
            await RefusedAsync(EtcdErrorTexts.NoLeader, () => GetAsync(learner, Once with { Serializable = true }));
            await cluster.SettleAsync();
            await RefusedAsync(EtcdErrorTexts.NotSupportedForLearner, () => GetAsync(learner, Once));
            Assert.NotNull(await GetAsync(learner, Once with { Serializable = true }));
            Assert.True((await learner.Client.Maintenance.StatusAsync()).IsLearner);

            await PromoteAsync(one, id);
            await cluster.SettleAsync();

            Assert.NotNull(await GetAsync(learner, Once));
            await RefusedAsync(EtcdErrorTexts.MemberNotLearner, () => PromoteAsync(one, id));
        });

    [Fact]
    public void No_change_is_taken_that_would_leave_too_few_running_members() =>
        SimCluster.Run(async (cluster, leader, one, other) =>
        {
            other.CutPower();
            await cluster.WaitAsync(1);

            await RefusedAsync(EtcdErrorTexts.UnhealthyCluster, () => AddAsync(one, "n4"));
            await RefusedAsync(EtcdErrorTexts.UnhealthyCluster, () => RemoveAsync(one, leader.Id));
            await RefusedAsync(EtcdErrorTexts.BadLeaderTransferee, () => leader.Core.MoveLeaderAsync(99));
            await RefusedAsync(EtcdErrorTexts.NotLeader, () => one.Core.MoveLeaderAsync(one.Id));
            await RemoveAsync(one, other.Id);
            await RefusedAsync(EtcdErrorTexts.PeerUrlExists, () => AddAsync(one, $"n{one.Id}"));
            await AddAsync(one, "n4");
            await RefusedAsync(EtcdErrorTexts.NotEnoughStartedMembers, () => AddAsync(one, "n5"));
        });

    [Fact]
    public void A_removed_member_ends_whether_it_leads_or_returns_later() =>
        SimCluster.Run(async (cluster, leader, one, other) =>
        {
            other.CutPower();
            await cluster.WaitAsync(1);
            await RemoveAsync(one, other.Id);
            other.Server.Start();
            await cluster.UntilAsync(() => other.Core.IsOver);

            await RemoveAsync(leader, leader.Id);
            await one.Client.Kv.PutAsync("a", "1");
            await cluster.UntilAsync(() => leader.Core.IsOver);

            Assert.Equal(Standing.OnlyVoter, one.Core.Standing);
            Assert.Equal("AO-SRV-7007", Assert.IsType<ServerException>(await leader.Core.Ended).Code);
            Assert.Equal("AO-SRV-7007", Assert.IsType<ServerException>(await other.Core.Ended).Code);
        });

    [Fact]
    public void A_member_that_began_alone_does_not_lead_alone_again_after_a_power_cut()
    {
        var cluster = new SimCluster(members: 1);
        cluster.Time.Run(async () =>
        {
            SimMember first = cluster.Members[0];
            await first.Client.Kv.PutAsync("a", "1");
            ulong id = await AddAsync(first, "n2");

            first.CutPower();
            first.Server.Start();

            Assert.Equal((Standing.Voter, 0UL), (first.Core.Standing, first.Core.Progress.Leader));
            SimMember second = cluster.Join(id);
            second.CutPower();
            second.Server.Start();
            await cluster.SettleAsync();
            Assert.NotNull(await GetAsync(second, Once));
        });
    }

    [Fact]
    public void A_member_whose_folder_was_replaced_ends_and_says_so() => SimCluster.Run(async (cluster, _, one, _) =>
    {
        var older = new SimDisk(one.Disk.Contents);
        await one.Client.Kv.PutAsync("a", "1");
        await cluster.SettleAsync();
        one.CutPower();

        var again = new SimMember(cluster, one.Id, [], older);
        cluster.Members.Add(again);
        await cluster.UntilAsync(() => again.Core.IsOver);

        Assert.Equal("AO-SRV-7008", Assert.IsType<ServerException>(await again.Core.Ended).Code);
    });

    private static async Task<ulong> AddAsync(SimMember via, string host, bool isLearner = false) =>
        (await via.Client.Cluster.MemberAddAsync(
            new() { PeerURLs = { $"http://{host}:2380" }, IsLearner = isLearner }, Once)).Member.ID;

    private static async Task RemoveAsync(SimMember via, ulong id) =>
        await via.Client.Cluster.MemberRemoveAsync(id, Once);

    private static async Task PromoteAsync(SimMember via, ulong id) =>
        await via.Client.Cluster.MemberPromoteAsync(id, Once);

    private static async Task<KeyValue?> GetAsync(SimMember via, CallOptions options) =>
        await via.Client.Kv.GetAsync("a", options);

    private static async Task RefusedAsync(EtcdError expected, Func<Task> call)
    {
        Exception refused = await Assert.ThrowsAnyAsync<Exception>(call);
        Assert.Equal(expected.Text, refused is EtcdException answer ? answer.Text : refused.Message);
    }
}
