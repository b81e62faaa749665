using ActorOrchestrator.EtcdServer.Consensus;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>
/// Goal: a member with another history than the majority's answers no linearizable read, counts for nothing, and stops.
/// Method: the mistakes of a recovery, on whole servers in virtual time. Nobody compares hashes here, so that only the
/// timelines and Raft can notice.
/// </summary>
public sealed class OtherHistoryTests
{
    private static readonly CorruptionChecks NoChecks = new(AtStart: false, AfterCompaction: null, Every: null);

    [Theory]
    [InlineData(false, 1)]
    [InlineData(false, 60)]
    [InlineData(true, 1)]
    [InlineData(true, 60)]
    public void The_last_of_a_history_stops_when_the_majority_has_gone_on_without_it(bool hasCopies, int writes) =>
        Seeds.ForEach(5, seed => new SimCluster(seed, checks: NoChecks).Play(async (cluster, old, one, other) =>
        {
            var copies = new[] { one, other }.Select(member => hasCopies ? member.Disk.Contents : null).ToList();
            await PutAsync(old, "bob", times: 30);
            cluster.Members.ForEach(member => member.CutPower());
            (one, other) = (cluster.StartWith(one, copies[0]), cluster.StartWith(other, copies[1]));
            await cluster.SettleAsync();
            await PutAsync(one, "cid", writes);

            old.Server.Start();

            await Assert.ThrowsAsync<EtcdException>(() => OwnerAsync(old));
            Assert.Equal("AO-SRV-7013", await old.EndedAsync());
            Assert.Equal("cid", await OwnerAsync(other));
            Assert.Equal([old.Id], await CorruptAsync(one));
            await PutAsync(one, "dan", times: 1);
        }));

    [Fact]
    public void The_last_of_a_history_stops_also_when_the_others_have_forgotten_the_terms_that_contradict_it() =>
        new SimCluster(checks: NoChecks).Play(async (cluster, old, one, other) =>
        {
            IReadOnlyDictionary<string, byte[]>[] copies = [one.Disk.Contents, other.Disk.Contents];
            await PutAsync(old, "bob", times: 10);
            cluster.Members.ForEach(member => member.CutPower());
            (one, other) = (cluster.StartWith(one, copies[0]), cluster.StartWith(other, copies[1]));
            for (int term = 0; term < 2 * Timeline.MaxSpans; term++)
            {
                SimMember leader = await cluster.SettleAsync();
                await leader.Core.MoveLeaderAsync(leader == one ? other.Id : one.Id);
            }

            old.Server.Start();

            Assert.Equal("AO-SRV-7013", await old.EndedAsync());
            Assert.True(one.Runs && other.Runs);
        });

    [Fact]
    public void Members_that_were_removed_and_return_with_older_folders_do_not_stop_the_one_that_is_left() =>
        new SimCluster(checks: NoChecks).Play(async (cluster, left, one, other) =>
        {
            IReadOnlyDictionary<string, byte[]>[] copies = [one.Disk.Contents, other.Disk.Contents];
            foreach (SimMember removed in new[] { one, other })
            {
                await left.Client.Cluster.MemberRemoveAsync(removed.Id);
                await removed.EndedAsync();
            }

            cluster.Isolate(left);
            (one, other) = (cluster.StartWith(one, copies[0]), cluster.StartWith(other, copies[1]));
            await PutAsync(one, "cid", times: 1);

            cluster.Heal();
            await cluster.WaitAsync(10);

            await PutAsync(left, "ann", times: 1);
        });

    [Fact]
    public void A_leader_of_the_old_history_that_wakes_up_stops_nobody_but_itself() =>
        new SimCluster(checks: NoChecks).Play(async (cluster, old, one, other) =>
        {
            await PutAsync(old, "bob", times: 30);
            old.IsFrozen = true;
            cluster.Isolate(old);
            one.CutPower();
            other.CutPower();
            (one, other) = (cluster.StartWith(one), cluster.StartWith(other));
            await cluster.UntilAsync(() => one.Core.Progress.Leader != 0);
            await PutAsync(one, "cid", times: 1);

            old.IsFrozen = false;
            cluster.Heal();

            Assert.Equal("AO-SRV-7013", await old.EndedAsync());
            Assert.Equal("cid", await OwnerAsync(other));
        });

    [Fact]
    public void A_member_that_tells_no_timeline_makes_no_majority_with_entries_that_the_leader_lacks() =>
        new SimCluster(checks: NoChecks).Play(async (cluster, old, one, other) =>
        {
            await PutAsync(old, "bob", times: 30);
            cluster.Members.ForEach(member => member.CutPower());
            (one, other) = (cluster.StartWith(one), cluster.StartWith(other));
            SimMember leader = await cluster.SettleAsync();
            cluster.HidesHistory = id => id == old.Id;
            old.Server.Start();
            await cluster.UntilAsync(() => leader.Core.Alarms.Excluded.Contains(old.Id));

            (leader == one ? other : one).CutPower();

            await Assert.ThrowsAsync<EtcdException>(() => PutAsync(leader, "cid", times: 1));
        });

    [Fact]
    public void A_member_that_was_started_with_a_wrong_folder_returns_with_its_own()
    {
        var twin = SimCluster.Twin();
        SimCluster.Run(async (cluster, leader, one, _) =>
        {
            IReadOnlyDictionary<string, byte[]> foreign = twin.Members.Single(same => same.Id == one.Id).Disk.Contents;
            one.CutPower();
            SimMember mistaken = cluster.StartWith(one, foreign);
            Assert.Equal("AO-SRV-7013", await mistaken.EndedAsync());
            await PutAsync(leader, "ann", times: 1);

            one = cluster.StartWith(mistaken, one.Disk.Contents);

            Assert.Equal("ann", await OwnerAsync(one));
        });
    }

    [Fact]
    public void The_founding_term_is_remembered_through_any_number_of_elections()
    {
        Timeline timeline = Timeline.Empty.Enter(term: 1, index: 1, previous: 0);
        for (long term = 2; term < 200; term++)
        {
            timeline = timeline.Enter(term, 10 * term, (10 * term) - 1).Name((ulong)term);
        }

        Assert.Equal(Timeline.MaxSpans, timeline.Spans.Length);
        Assert.Equal(new TermSpan(2, 2, 20, 29), timeline.Contradiction(new TermSpan(2, 77, 20, 21), applied: 2_000));
        Assert.Null(timeline.Contradiction(new TermSpan(50, 77, 500, 509), applied: 2_000));
    }

    private static async Task PutAsync(SimMember member, string owner, int times)
    {
        for (int i = 0; i < times; i++)
        {
            await member.Client.Kv.PutAsync("owner", owner);
        }
    }

    private static async Task<string> OwnerAsync(SimMember member) =>
        (await member.Client.Kv.GetAsync("owner"))!.Value.ToStringUtf8();

    private static async Task<IEnumerable<ulong>> CorruptAsync(SimMember member) =>
        (await member.Client.Maintenance.AlarmAsync(new AlarmRequest { Alarm = AlarmType.Corrupt }))
        .Alarms.Select(alarm => alarm.MemberID);
}
