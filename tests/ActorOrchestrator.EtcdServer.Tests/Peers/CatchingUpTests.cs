using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Peers;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>
/// Goal: a member that is behind gets entries while the leader has them, and else a snapshot, which survives a bad
/// network; its watches go on without a gap, or learn that they are compacted.
/// Method: three whole servers in virtual time, and more megabytes than the log keeps.
/// </summary>
public sealed class CatchingUpTests
{
    private const int Megabyte = 1 << 20;

    [Fact]
    public void A_member_that_was_away_shortly_gets_entries() => SimCluster.Run(async (cluster, leader, one, _) =>
    {
        Func<int> parts = CountParts(cluster);
        one.CutPower();
        await cluster.WaitAsync(1);
        await WriteAsync(leader, megabytes: 34);

        one.Server.Start();
        await cluster.SettleAsync();

        Assert.Equal(0, parts());
    });

    [Fact]
    public void One_that_was_away_for_long_gets_a_snapshot_and_its_watches_go_on_or_are_compacted() =>
        SimCluster.Run(async (cluster, leader, one, _) =>
        {
            await using IEtcdWatcher behind = Watch(one, from: 1);
            await cluster.WaitAsync(0.1);
            long kept = await LeaveBehindAsync(cluster, leader, one);
            await using IEtcdWatcher ahead = Watch(one, kept);
            long lease = (await leader.Client.Lease.GrantAsync(new() { TTL = 600 })).ID;
            await leader.Client.Kv.PutAsync("w", "in the snapshot", lease);

            cluster.Drops = (_, _, _) => false;
            await cluster.SettleAsync();
            await one.Client.Kv.PutAsync("w", "in the log");

            Assert.Equal(["kept", "in the snapshot", "in the log"], await ValuesAsync(ahead, 3));
            var gone = await Assert.ThrowsAsync<EtcdException>(() => ValuesAsync(behind, 1));
            Assert.Equal(EtcdErrorTexts.Compacted.Code, gone.Code);
            one.CutPower();
            one.Server.Start();
            await cluster.SettleAsync();
            Assert.Equal(leader.Core.View.HashKv(0), one.Core.View.HashKv(0));
            Assert.True(one.Core.Leases.Exists(lease));
        });

    [Fact]
    public void A_snapshot_continues_after_a_broken_connection_and_begins_again_later_if_it_is_damaged() =>
        SimCluster.Run(async (cluster, leader, _, _) =>
        {
            SimMember one = await JoinAsync(cluster, leader);
            List<PeerFrame.SnapshotPart> sent = [];
            cluster.Drops = (from, _, frame) =>
            {
                if (frame is not PeerFrame.SnapshotPart part)
                {
                    return false;
                }

                sent.Add(part);
                if (sent.Count == 3)
                {
                    byte[] wrong = [.. Enumerable.Repeat<byte>(1, part.Bytes.Length)];
                    cluster.After(1, () => one.Core.Receive(from, part with { Bytes = wrong }));
                }

                return sent.Count is 3 or (> 4 and < 10);
            };

            await cluster.WaitAsync(4);
            Assert.Single(sent.DistinctBy(part => part.Transfer));
            await cluster.SettleAsync();

            Assert.Equal(2, sent.Select(part => part.Transfer).Distinct().Count());
            Assert.Single(sent, part => part.Transfer == sent[0].Transfer && part.Offset == 0);
            Assert.Equal(leader.Core.View.HashKv(0), one.Core.View.HashKv(0));
        });

    [Fact]
    public void A_snapshot_begins_again_if_its_receiver_restarts() => SimCluster.Run(async (cluster, leader, _, _) =>
    {
        SimMember one = await JoinAsync(cluster, leader);
        bool isHalf = false;
        cluster.Drops = (_, _, frame) => frame is PeerFrame.SnapshotPart { Offset: > Megabyte / 2 } && (isHalf = true);
        await cluster.UntilAsync(() => isHalf);
        await cluster.WaitAsync(0.1);

        one.CutPower();
        one.Server.Start();
        cluster.Drops = (_, _, _) => false;
        await cluster.SettleAsync();

        Assert.Equal(leader.Core.View.HashKv(0), one.Core.View.HashKv(0));
    });

    private static async Task<SimMember> JoinAsync(SimCluster cluster, SimMember leader)
    {
        await WriteAsync(leader, megabytes: 1);
        MemberAddResponse added = await leader.Client.Cluster.MemberAddAsync(
            new() { PeerURLs = { "http://n4:2380" }, IsLearner = true });
        return cluster.Join(added.Member.ID);
    }

    // The store stays small, so that its snapshot is quick. Returns the revision that it is compacted to.
    private static async Task<long> LeaveBehindAsync(SimCluster cluster, SimMember leader, SimMember one)
    {
        // Heartbeats still come, so that it keeps its leader and its watches.
        cluster.Drops = (from, to, frame) => from == one.Id
            || (to == one.Id && frame is not PeerFrame.Consensus { Message.Kind: Raft.MessageKind.Heartbeat });
        await cluster.WaitAsync(1);
        await WriteAsync(leader, megabytes: 82);
        long kept = (await leader.Client.Kv.PutAsync("w", "kept")).Header.Revision;
        await leader.Client.Kv.CompactAsync(new() { Revision = kept, Physical = true });
        return kept;
    }

    private static async Task WriteAsync(SimMember leader, int megabytes)
    {
        var value = ByteString.CopyFrom(new byte[Megabyte]);
        var put = new PutRequest { Key = ByteString.CopyFromUtf8("big"), Value = value };
        for (int i = 0; i < megabytes; i++)
        {
            await leader.Core.ProposeAsync(new() { Put = put }, AuthCaller.Server);
        }
    }

    private static Func<int> CountParts(SimCluster cluster)
    {
        int parts = 0;
        cluster.Drops = (_, _, frame) => frame is PeerFrame.SnapshotPart && ++parts < 0;
        return () => parts;
    }

    private static IEtcdWatcher Watch(SimMember member, long from) =>
        member.Client.Watch.Open(new WatchSpec(KeyRange.Single("w")) { StartRevision = from });

    private static async Task<List<string>> ValuesAsync(IEtcdWatcher watcher, int count)
    {
        List<string> values = [];
        await foreach (WatchBatch batch in watcher.ReadAllAsync())
        {
            values.AddRange(batch.Events.Select(change => change.Kv.Value.ToStringUtf8()));
            if (values.Count >= count)
            {
                break;
            }
        }

        return values;
    }
}
