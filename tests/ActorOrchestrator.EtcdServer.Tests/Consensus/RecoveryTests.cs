using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Tests.Peers;
using ActorOrchestrator.EtcdServer.Tests.Servers;
using ActorOrchestrator.EtcdServer.Tests.Storage;
using ActorOrchestrator.Testing.Virtual;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.EtcdServer.Tests.Consensus;

/// <summary>
/// Goal: the folder of the last member gives back every write that this member had, without a majority.
/// Method: three servers in virtual time lose their power. A folder is read, or forced into a new cluster, with a
/// power cut at each call.
/// </summary>
public sealed class RecoveryTests
{
    private const ulong NewCluster = 0xC2;

    [Fact]
    public void A_folder_has_the_write_that_its_commit_index_does_not_cover() =>
        SimCluster.Run(async (cluster, leader, follower, other) =>
        {
            long revision = await LoseAllAsync(cluster, leader, other);
            var before = new SimDisk(follower.Disk.Contents);

            StoppedMember read = Read(follower.Disk, follower.Id);
            Folders.AssertSame(before, follower.Disk);
            follower.Server.Start();

            Assert.Equal(revision, read.Content.Revision);
            Assert.True(follower.Core.View.Revision < revision, "The commit index on the disk covers the write.");
        });

    [Fact]
    public void A_torn_tail_is_left_out_and_left_there()
    {
        var time = new VirtualTime();
        time.Run(async () =>
        {
            var disk = new SimDisk();
            await using IEtcdClient client = new SimServer(time, disk).Connect();
            long whole = (await client.Kv.PutAsync("a", "1")).Header.Revision;
            await client.Kv.PutAsync("b", new string('x', 2_000));
            byte[] log = disk.Contents[disk.Last(Folders.Wal)];
            byte[] cut = log[..(log.AsSpan().LastIndexOf((byte)'x') - 1_000)];
            SimDisk torn = disk.WithFile(disk.Last(Folders.Wal), cut);

            Assert.Equal(whole, Read(torn, 0xA1).Content.Revision);
            Assert.Equal(0, torn.Calls);
        });
    }

    [Fact]
    public void A_member_that_waits_for_its_first_snapshot_has_nothing_to_recover() =>
        SimCluster.Run((cluster, _, _, _) =>
        {
            SimMember waiting = cluster.Join(4);
            waiting.CutPower();

            Assert.Equal("AO-RFT-6030", Assert.Throws<ServerException>(() => Read(waiting.Disk, 4)).Code);
            Assert.Equal("AO-RFT-6030", Assert.Throws<ServerException>(() => Force(waiting.Disk, 4)).Code);
            return Task.CompletedTask;
        });

    [Fact]
    public void Forcing_survives_a_power_cut_at_any_call() => SimCluster.Run(async (cluster, leader, follower, other) =>
    {
        long revision = await LoseAllAsync(cluster, leader, other);
        var whole = new SimDisk(follower.Disk.Contents);
        Start(cluster.Time, whole, Force(whole, follower.Id)).Kill();

        for (int run = 0; run < 2 * whole.Calls; run++)
        {
            var disk = new SimDisk(follower.Disk.Contents) { CutPowerAt = 1 + (run / 2) };
            Assert.Throws<ServerException>(() => Start(cluster.Time, disk, Force(disk, follower.Id)));
            disk.Crash(seed: run);

            SimServer server = Start(cluster.Time, disk, Force(disk, follower.Id));

            Assert.Equal(new MemberIdentity(NewCluster, follower.Id), server.Core.Identity);
            Assert.Equal((Standing.OnlyVoter, revision), (server.Core.Standing, server.Core.View.Revision));
            Assert.Single(disk.List(Folders.Wal.TrimEnd('/')));
            server.Kill();
        }
    });

    [Fact]
    public void The_flag_acts_once_until_the_member_is_started_without_it() =>
        SimCluster.Run(async (cluster, leader, follower, other) =>
        {
            await LoseAllAsync(cluster, leader, other);
            SimDisk disk = follower.Disk;
            SimServer grown = Start(cluster.Time, disk, Force(disk, follower.Id));
            await using IEtcdClient client = grown.Connect();
            await client.Cluster.MemberAddAsync(new() { PeerURLs = { "http://n4:2380" } });
            grown.Kill();

            MemberIdentity leftOn = Force(disk, follower.Id, 0xC3);
            int members = Read(disk, follower.Id).Members.All.Count;
            new ForcedCluster(disk, Folders.Path, NullLogger.Instance).Rearm();
            MemberIdentity again = Force(disk, follower.Id, 0xC3);

            Assert.Equal((NewCluster, 2), (leftOn.ClusterId, members));
            Assert.Equal((0xC3UL, 1), (again.ClusterId, Read(disk, follower.Id).Members.All.Count));
        });

    [Fact]
    public void A_member_whose_removal_of_the_other_was_never_committed_is_forced_too() =>
        SimCluster.Run(async (cluster, leader, follower, other) =>
        {
            await cluster.WaitAsync(6);
            await leader.Client.Cluster.MemberRemoveAsync(other.Id);
            cluster.Drops = (from, _, _) => from == follower.Id;
            Task removing = leader.Client.Cluster.MemberRemoveAsync(follower.Id).AsTask();
            await cluster.WaitAsync(0.1);
            leader.CutPower();
            await Assert.ThrowsAnyAsync<EtcdException>(() => removing);

            Assert.Single(Read(leader.Disk, leader.Id).Members.All);
            SimServer forced = Start(cluster.Time, leader.Disk, Force(leader.Disk, leader.Id));
            Assert.Equal(Standing.OnlyVoter, forced.Core.Standing);
        });

    [Fact]
    public void A_folder_says_whether_a_corrupt_alarm_names_its_member() =>
        SimCluster.Run(async (cluster, leader, follower, _) =>
        {
            await leader.Client.Maintenance.AlarmAsync(new AlarmRequest
            {
                Action = AlarmRequest.Types.AlarmAction.Activate,
                Alarm = AlarmType.Corrupt,
                MemberID = follower.Id,
            });
            await cluster.WaitAsync(1);

            Assert.True(Read(follower.Disk, follower.Id).IsCorrupt);
            Assert.False(Read(leader.Disk, leader.Id).IsCorrupt);
        });

    [Fact]
    public void A_member_that_is_alone_keeps_its_cluster()
    {
        var disk = new SimDisk();
        SimServer server = Start(new VirtualTime(), disk, Folders.Identity);
        Assert.Equal("AO-RFT-6005", Assert.Throws<ServerException>(() => Force(disk, 0xA1)).Code);
        server.Kill();

        Assert.Equal(Folders.Identity, Force(disk, 0xA1));
    }

    /// <returns>The revision of a write that only the leader and one follower have.</returns>
    private static async Task<long> LoseAllAsync(SimCluster cluster, SimMember leader, SimMember without)
    {
        await leader.Client.Kv.PutAsync("a", "1");
        cluster.Isolate(without);
        long revision = (await leader.Client.Kv.PutAsync("a", "2")).Header.Revision;
        cluster.Members.ForEach(member => member.CutPower());
        return revision;
    }

    private static StoppedMember Read(SimDisk disk, ulong id) =>
        StoppedMember.Read(disk, Folders.Path, new Member { ID = id }, new VirtualTime(), default);

    private static MemberIdentity Force(SimDisk disk, ulong id, ulong cluster = NewCluster) =>
        new ForcedCluster(disk, Folders.Path, NullLogger.Instance)
            .Force(default, new Member { ID = id }, cluster, new VirtualTime(), default);

    private static SimServer Start(VirtualTime time, SimDisk disk, MemberIdentity identity) =>
        new(time, disk, change: setting => setting with { Identity = identity });
}
