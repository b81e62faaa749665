using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>
/// Goal: what clients see of a leader that dies, is cut off or is replaced, and of a member that lags.
/// Method: three whole servers in virtual time; each client talks to one of them and never repeats a call.
/// </summary>
public sealed class FailoverTests
{
    private static readonly CallOptions Once = new() { Repeat = RepeatRule.Never, Deadline = TimeSpan.FromSeconds(20) };

    [Fact]
    public void A_write_that_is_lost_with_its_leader_is_applied_once_without_an_error() =>
        SimCluster.Run(async (cluster, leader, one, _) =>
        {
            leader.CutPower();

            await one.Client.Kv.PutAsync("a", "1", options: Once);

            Assert.Equal(1, (await one.Client.Kv.GetAsync("a"))!.Version);
        });

    [Fact]
    public void A_write_that_outlives_its_leader_is_not_proposed_again() =>
        SimCluster.Run(async (cluster, leader, one, _) =>
        {
            cluster.Drops = (_, to, frame) => to == leader.Id && Is(frame, MessageKind.AppendAnswer);

            ValueTask<PutResponse> put = one.Client.Kv.PutAsync("a", "1", options: Once);
            await cluster.WaitAsync(0.05);
            leader.CutPower();
            await put;
            await cluster.WaitAsync(1);

            Assert.Equal(1, (await one.Client.Kv.GetAsync("a"))!.Version);
        });

    [Fact]
    public void A_write_that_reaches_the_leader_of_a_later_term_is_not_applied_twice() =>
        SimCluster.Run(async (cluster, leader, one, other) =>
        {
            PeerFrame? late = null;
            cluster.Drops = (_, _, frame) => late is null && Is(frame, MessageKind.Propose) && (late = frame) == frame;
            ValueTask<PutResponse> put = one.Client.Kv.PutAsync("a", "1", options: Once);
            await cluster.UntilAsync(() => late is not null);
            await leader.Core.MoveLeaderAsync(other.Id);
            await other.Core.MoveLeaderAsync(leader.Id);
            await put;

            leader.Core.Receive(one.Id, late!);
            await cluster.WaitAsync(1);

            Assert.Equal(1, (await one.Client.Kv.GetAsync("a"))!.Version);
        });

    [Fact]
    public void Keep_alives_share_a_confirmation_and_no_successor_ends_a_lease_before_their_promise() =>
        SimCluster.Run(async (cluster, leader, one, _) =>
        {
            const int Ttl = 2;
            long lease = (await leader.Client.Lease.GrantAsync(new() { TTL = Ttl })).ID;
            var keep = new LeaseKeepAliveRequest { ID = lease };
            await leader.Core.AskLeaderAsync(keep);
            cluster.Drops = (_, to, _) => to == leader.Id;
            one.Core.Receive(leader.Id, new PeerFrame.Consensus(
                new Raft.Message(Raft.MessageKind.TimeoutNow, leader.Id, one.Id, leader.Core.Progress.Term)));
            await cluster.WaitAsync(0.045);
            Assert.True(one.Core.Leases.IsPrimary);

            var kept = (LeaseKeepAliveResponse)await leader.Core.AskLeaderAsync(keep);

            Assert.Equal(Ttl, kept.TTL);
            Assert.True(one.Core.Leases.UntilNextEnd >= TimeSpan.FromSeconds(Ttl));
            await cluster.WaitAsync(0.01);
            await Assert.ThrowsAsync<RefusedException>(async () => await leader.Core.AskLeaderAsync(keep));
        });

    [Fact]
    public void A_leader_that_was_replaced_unawares_answers_neither_old_values_nor_keep_alives() =>
        SimCluster.Run(async (cluster, leader, one, _) =>
        {
            long lease = (await leader.Client.Lease.GrantAsync(new() { TTL = 60 })).ID;
            await leader.Client.Kv.PutAsync("a", "old");
            leader.IsFrozen = true;
            cluster.Isolate(leader);
            await one.Client.Kv.PutAsync("a", "new", options: Once);

            Task<KeyValue?> read = leader.Client.Kv.GetAsync("a", Once).AsTask();
            Task kept = leader.Core.AskLeaderAsync(new LeaseKeepAliveRequest { ID = lease }).AsTask();
            await cluster.WaitAsync(2);

            Assert.Equal(leader.Id, leader.Core.Progress.Leader);
            Assert.False(read.IsCompleted || kept.IsCompleted);
            leader.IsFrozen = false;
            cluster.Heal();
            Assert.Equal("new", (await read)!.Value.ToStringUtf8());
            await kept;
        });

    [Fact]
    public void Without_a_majority_callers_are_refused_in_time_and_old_values_can_still_be_asked_for() =>
        SimCluster.Run(async (cluster, leader, one, other) =>
        {
            await leader.Client.Kv.PutAsync("a", "1");
            one.CutPower();
            other.CutPower();
            CancellationToken lost = leader.Core.LeaderLost;

            var write = await Assert.ThrowsAsync<EtcdException>(
                async () => await leader.Client.Kv.PutAsync("a", "2", options: Once));
            var read = await Assert.ThrowsAsync<RefusedException>(async () => await leader.Core.CatchUpAsync());
            var needsLeader = await Assert.ThrowsAsync<EtcdException>(
                async () => await leader.Client.Kv.GetAsync("a", Once with { RequireLeader = true }));

            Assert.Equal((EtcdErrorTexts.RequestTimedOut.Text, ErrorClass.Ambiguous), (write.Text, write.Class));
            Assert.Equal(EtcdErrorTexts.RequestTimedOut, read.Error);
            Assert.Equal(EtcdErrorTexts.NoLeader.Text, needsLeader.Text);
            Assert.True(lost.IsCancellationRequested);
            KeyValue? old = await leader.Client.Kv.GetAsync("a", new CallOptions { Serializable = true });
            Assert.Equal("1", old!.Value.ToStringUtf8());
            Assert.Equal([EtcdErrorTexts.NoLeader.Text], (await leader.Client.Maintenance.StatusAsync()).Errors);
        });

    [Fact]
    public void A_write_is_acknowledged_only_when_two_disks_have_it_and_heartbeats_do_not_wait_for_them() =>
        SimCluster.Run(async (cluster, leader, one, other) =>
        {
            long term = leader.Core.Progress.Term;
            (leader.DiskHangs, one.DiskHangs) = (true, true);

            Task put = leader.Client.Kv.PutAsync("a", "1", options: Once).AsTask();
            await cluster.WaitAsync(1.2);

            Assert.False(put.IsCompleted);
            Assert.Null(await one.Client.Kv.GetAsync("a"));
            leader.MendDisk();
            await put;
            Assert.Equal(term, other.Core.Progress.Term);
        });

    [Fact]
    public void A_write_that_has_waited_for_a_leader_until_its_call_ended_is_refused_as_not_applied() =>
        SimCluster.Run(async (cluster, _, one, _) =>
        {
            cluster.Isolate(one);
            await cluster.UntilAsync(() => one.Core.Progress.Leader == 0);
            var put = new PutRequest { Key = KeyRange.Single("a").Key };
            var ended = new ServerCall { Cancelled = new CancellationToken(canceled: true) };
            cluster.After(100, cluster.Heal);

            var refused = await Assert.ThrowsAsync<RefusedException>(
                async () => await one.Server.Entrance!.Services.CallAsync(EtcdMethods.Put, put, ended));

            Assert.Equal(ErrorClass.Transient, refused.Error.Class);
            Assert.Null(await one.Client.Kv.GetAsync("a"));
        });

    [Fact]
    public void A_leader_whose_disk_hangs_hands_over() => SimCluster.Run(async (cluster, leader, one, _) =>
    {
        leader.DiskHangs = true;

        await one.Client.Kv.PutAsync("a", "1");

        await cluster.UntilAsync(() => cluster.Leader is { } next && next != leader);
    });

    [Fact]
    public void A_new_leader_gives_leases_their_full_time_and_ends_them_afterwards() =>
        SimCluster.Run(async (cluster, leader, one, _) =>
        {
            long lease = (await one.Client.Lease.GrantAsync(new() { TTL = 10 })).ID;
            await cluster.WaitAsync(8);

            await leader.Core.HandOverAsync();
            await cluster.WaitAsync(8);

            Assert.False(leader.Core.Leases.IsPrimary);
            Assert.InRange((await leader.Client.Lease.TimeToLiveAsync(lease)).TTL, 1, 2);
            await cluster.WaitAsync(2.5);
            Assert.All(cluster.Members, member => Assert.False(member.Core.Leases.Exists(lease)));
        });

    [Fact]
    public void A_token_counts_at_a_member_that_has_not_applied_its_login_yet() =>
        SimCluster.Run(async (cluster, leader, one, _) =>
        {
            await leader.Client.Auth.UserAddAsync(new() { Name = "root", Password = "secret" });
            await leader.Client.Auth.UserGrantRoleAsync(new() { User = "root", Role = "root" });
            await leader.Client.Auth.EnableAsync(new());
            await cluster.SettleAsync();
            cluster.Drops = (_, to, _) => to == one.Id;
            AuthenticateResponse login =
                await leader.Client.Auth.AuthenticateAsync(new() { Name = "root", Password = "secret" });

            cluster.After(100, () => cluster.Drops = (_, _, _) => false);

            await one.Client.Kv.PutAsync("a", "1", options: Once with { Token = login.Token });
        });

    private static bool Is(PeerFrame frame, MessageKind kind) =>
        frame is PeerFrame.Consensus consensus && consensus.Message.Kind == kind;
}
