using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.EtcdServer.Tests.Servers;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>
/// Goal: a member whose data differs is found, named by an alarm and taken out of service, and the others serve on.
/// Method: whole servers in virtual time, in whose memory a bit is flipped.
/// </summary>
public sealed class CorruptionCheckTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void After_a_compaction_the_member_that_differs_stops_and_the_others_serve(bool isLeader) =>
        new SimCluster(checks: new(AtStart: true, Second, Every: null)).Play(async (cluster, leader, one, other) =>
        {
            SimMember odd = isLeader ? leader : one;
            long revision = await DamageAsync(cluster, odd);
            await cluster.WaitAsync(10);
            Assert.True(odd.Runs);

            await other.Client.Kv.CompactAsync(new() { Revision = revision });

            Assert.Equal("AO-SRV-7014", await odd.EndedAsync());
            await cluster.UntilAsync(() => other.Core.Alarms.Excluded.Contains(odd.Id));
            Assert.Equal([odd.Id], await CorruptAsync(other));
            await other.Client.Kv.PutAsync("after", "");
        });

    [Fact]
    public void A_member_that_starts_with_other_data_answers_nothing_and_stops() =>
        new SimCluster(snapshotCount: 1).Play(async (cluster, leader, one, _) =>
        {
            await DamageAsync(cluster, one);
            await CauseSnapshotAsync(cluster, leader);
            one.CutPower();

            one.Server.Start();

            await Assert.ThrowsAsync<EtcdException>(async () => await one.Client.Kv.GetAsync("key"));
            Assert.Equal("AO-SRV-7014", await one.EndedAsync());
            Assert.Equal([one.Id], await CorruptAsync(leader));
        });

    [Fact]
    public void Two_that_differ_without_a_third_stop_all_writes_until_the_alarm_is_disarmed() =>
        new SimCluster(checks: new(AtStart: true, Second, Every: null)).Play(async (cluster, leader, one, other) =>
        {
            long revision = await DamageAsync(cluster, one);
            other.CutPower();

            await leader.Client.Kv.CompactAsync(new() { Revision = revision });
            await cluster.WaitAsync(10);

            Assert.Equal([0], await CorruptAsync(leader));
            await Assert.ThrowsAsync<EtcdException>(async () => await leader.Client.Kv.PutAsync("after", ""));
            await leader.Client.Maintenance.AlarmAsync(new AlarmRequest { Action = AlarmAction.Deactivate });
            await cluster.WaitAsync(5);
            await leader.Client.Kv.PutAsync("after", "");
        });

    [Fact]
    public void The_alarm_survives_a_snapshot_and_ends_with_its_member() =>
        new SimCluster(snapshotCount: 1, checks: new(true, null, Second)).Play(async (cluster, leader, one, other) =>
        {
            await DamageAsync(cluster, one);
            await cluster.UntilAsync(() => other.Core.Alarms.Excluded.Contains(one.Id));
            await CauseSnapshotAsync(cluster, leader);
            other.CutPower();
            other.Server.Start();
            Assert.Equal([one.Id], await CorruptAsync(other));

            await leader.Client.Cluster.MemberRemoveAsync(one.Id);

            Assert.Empty(await CorruptAsync(other));
        });

    [Fact]
    public void Lost_digests_are_asked_for_again() =>
        new SimCluster(checks: new(AtStart: true, Second, Every: null)).Play(async (cluster, leader, one, _) =>
        {
            long revision = await DamageAsync(cluster, one);
            cluster.Drops = (_, _, frame) => frame is PeerFrame.Digest;
            await leader.Client.Kv.CompactAsync(new() { Revision = revision });
            await cluster.WaitAsync(20);
            Assert.Empty(await CorruptAsync(leader));

            cluster.Drops = (_, _, _) => false;

            Assert.Equal("AO-SRV-7014", await one.EndedAsync());
        });

    [Fact]
    public void Compactions_restarts_and_snapshots_make_no_member_differ() => Seeds.ForEach(10, seed =>
        new SimCluster(seed, snapshotCount: 20, checks: new(AtStart: true, Second / 10, Second / 5))
            .Play(async (cluster, leader, one, other) =>
            {
                var writes = new RandomWrites(seed);
                for (int i = 0; i < 200; i++)
                {
                    InternalRaftRequest request = writes.Next(leader.Core.View.Revision) switch
                    {
                        PutRequest put => new() { Put = put },
                        TxnRequest txn => new() { Txn = txn },
                        DeleteRangeRequest delete => new() { DeleteRange = delete },
                        CompactionRequest compaction => new() { Compaction = compaction },
                        var grant => new() { LeaseGrant = (LeaseGrantRequest)grant },
                    };

                    // A compaction behind the last one is refused, alike on all members.
                    await ((Task)leader.Core.ProposeAsync(request, AuthCaller.Server).AsTask()).ConfigureAwait(
                        ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
                    await cluster.WaitAsync(0.03);
                    if (i % 40 == 39)
                    {
                        SimMember restarted = cluster.Random.Next(2) == 0 ? one : other;
                        restarted.CutPower();
                        restarted.Server.Start();
                        await leader.Client.Auth.RoleAddAsync(new() { Name = $"role{i}" });
                    }
                }

                await cluster.SettleAsync();
                Assert.All(cluster.Members, member => Assert.True(member.Runs));
                Assert.Empty(await CorruptAsync(leader));
            }));

    [Fact]
    public void The_hash_of_a_revision_stays_when_it_is_compacted() => SimCluster.Run(async (_, leader, _, _) =>
    {
        await leader.Client.Kv.PutAsync("key", "old");
        long revision = (await leader.Client.Kv.PutAsync("key", "new")).Header.Revision;
        HashKVResponse before = await leader.Client.Maintenance.HashKvAsync();

        await leader.Client.Kv.CompactAsync(new() { Revision = revision });
        HashKVResponse after = await leader.Client.Maintenance.HashKvAsync(revision);

        Assert.Equal((before.Hash, -1, revision), (after.Hash, after.CompactRevision, after.HashRevision));
        Assert.Equal(revision, before.HashRevision);
    });

    // One is due when the log is larger than the store was at the last.
    private static async Task CauseSnapshotAsync(SimCluster cluster, SimMember leader)
    {
        await leader.Client.Kv.PutAsync("later", new string('x', 10_000));
        await cluster.WaitAsync(1);
    }

    private static async Task<long> DamageAsync(SimCluster cluster, SimMember member)
    {
        long revision = (await member.Client.Kv.PutAsync("key", "value")).Header.Revision;
        await cluster.SettleAsync();
        member.Corrupt(revision);
        return revision;
    }

    private static async Task<IEnumerable<ulong>> CorruptAsync(SimMember member) =>
        (await member.Client.Maintenance.AlarmAsync(new AlarmRequest { Alarm = AlarmType.Corrupt }))
        .Alarms.Select(alarm => alarm.MemberID);
}
