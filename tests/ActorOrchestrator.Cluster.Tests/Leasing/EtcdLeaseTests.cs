using Akka.Coordination;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using AkkaLease = Akka.Coordination.Lease;

namespace ActorOrchestrator.Cluster.Tests.Leasing;

/// <summary>
/// Goal: Akka's contract of a lease, and that a silent etcd never reads as "another has it".
/// Method: two actor systems on an embedded etcd, each behind a proxy that a test cuts or holds.
/// </summary>
public sealed class EtcdLeaseTests : Scene
{
    private const string Prefix = "/akka/lease/";

    [Fact]
    public async Task One_owner_holds_it_until_it_releases_and_each_hold_has_a_higher_token()
    {
        (AkkaLease one, AkkaLease other) = (Of(await StartAsync(), "one"), Of(await StartAsync(), "other"));
        Assert.False(one.CheckLease());

        Assert.Equal((true, true, false), (await one.Acquire(), await one.Acquire(), await other.Acquire()));
        Assert.Equal((true, false), (one.CheckLease(), other.CheckLease()));
        KeyValue first = Assert.Single(await KeysAsync(Prefix));
        Assert.Equal((true, true), (await other.Release(), one.CheckLease()));

        Task<bool> released = one.Release();
        Assert.False(one.CheckLease());
        Assert.Equal((true, true, false), (await released, await other.Acquire(), await one.Acquire()));
        KeyValue second = Assert.Single(await KeysAsync(Prefix));
        Assert.Equal(("one", "other"), (first.Value.ToStringUtf8(), second.Value.ToStringUtf8()));
        Assert.True(second.CreateRevision > first.CreateRevision);
    }

    [Fact]
    public async Task Of_owners_that_ask_at_once_exactly_one_gets_it()
    {
        Node[] nodes = await Task.WhenAll(StartAsync(), StartAsync(), StartAsync());
        for (int round = 0; round < 50; round++)
        {
            bool[] answers = await Task.WhenAll(nodes.Select(node => Of(node, "me", $"race-{round}").Acquire()));

            Assert.Single(answers, answer => answer);
        }

        Assert.Equal(50, (await KeysAsync(Prefix)).Length);
    }

    [Fact]
    public async Task Names_that_lie_inside_each_other_are_separate_leases_on_one_session()
    {
        Node node = await StartAsync();
        string[] names = ["akka://shop/user/a/b", "akka://shop/user/a", "akka:%2F%2Fshop%2Fuser%2Fa", "ü\n"];

        foreach (string name in names)
        {
            Assert.True(await Of(node, "me", name).Acquire(), name);
        }

        Assert.Single((await Etcd.Lease.LeasesAsync()).Leases);
    }

    [Fact]
    public async Task A_deleted_key_is_a_loss_but_a_release_is_not()
    {
        Node node = await StartAsync();
        using var meters = new Meters(node);
        AkkaLease lease = Of(node, "me");
        var (released, deleted) = (new TaskCompletionSource<Exception>(), new TaskCompletionSource<Exception>());
        await lease.Acquire(released.SetResult);
        await lease.Release();
        await lease.Acquire(deleted.SetResult);
        await lease.Acquire();

        await Etcd.Kv.DeleteAsync(KeyRange.Prefix(Prefix));

        Assert.StartsWith("AO-CLU-0210", (await RealTime.Expect(deleted.Task, "the loss")).Message);
        Assert.Equal((false, false), (lease.CheckLease(), released.Task.IsCompleted));
        Assert.Equal((0, 1, 3), (meters["leases.held"], meters["leases.lost"], meters["acquire.duration acquired"]));
        Assert.True(await lease.Acquire());
    }

    [Fact]
    public async Task A_holder_that_is_cut_off_has_let_go_before_another_gets_it()
    {
        Node node = await StartAsync(akka => akka.WithEtcdLease(o => o.Ttl = TimeSpan.FromSeconds(3)));
        (AkkaLease one, AkkaLease other) = (Of(node, "one"), Of(await StartAsync(), "other"));
        var lost = new TaskCompletionSource<Exception>();
        await one.Acquire(lost.SetResult);

        node.Line.Up.Pause();
        await RealTime.UntilAsync(() => other.Acquire());

        Assert.False(one.CheckLease());
        await RealTime.Expect(lost.Task, "the loss");
        Assert.Equal(HealthStatus.Degraded, (await node.HealthAsync("etcd")).Status);
        node.Line.Up.Resume();
    }

    [Fact]
    public async Task The_key_of_its_own_lost_session_is_not_taken_for_another_holder()
    {
        Node node = await StartAsync(akka => akka.WithEtcdLease(o =>
            (o.Ttl, o.Patience) = (TimeSpan.FromSeconds(3), TimeSpan.FromMinutes(1))));
        AkkaLease lease = Of(node, "me");
        await lease.Acquire();
        KeyValue old = Assert.Single(await KeysAsync(Prefix));

        // As an etcd does that comes back: the lease lives on, although its holder has given it up.
        await using EtcdSession prolonged = await Etcd.Lease.OpenSessionAsync(new() { LeaseId = old.Lease });
        node.CutFromEtcd();
        await RealTime.UntilAsync(() => !lease.CheckLease());
        Task<bool> again = lease.Acquire();
        await node.LoggedAsync("AO-CLU-0201");
        node.Line.Accept();

        Assert.True(await again);
        Assert.NotEqual(old.Lease, Assert.Single(await KeysAsync(Prefix)).Lease);
    }

    [Fact]
    public async Task A_silent_etcd_is_a_timeout_and_the_lock_that_comes_too_late_is_given_back()
    {
        Node node = await StartAsync(akka => akka.WithEtcdLease(o =>
            (o.Ttl, o.OperationTimeout) = (TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(2))));
        await RealTime.UntilAsync(
            async () => await Record.ExceptionAsync(() => Of(node, "me", "warm").Acquire()) is null);
        await using IEtcdWatcher changes = Etcd.Watch.Open(new WatchSpec(KeyRange.Prefix($"{Prefix}job/")));
        await changes.Created;
        AkkaLease lease = Of(node, "me");

        node.Line.Down.Pause();
        Exception late = await Assert.ThrowsAsync<LeaseTimeoutException>(() => lease.Acquire());
        node.Line.Down.Resume();

        Assert.StartsWith("AO-CLU-0211", late.Message);
        Event[] seen = await RealTime.Expect(
            changes.ReadAllAsync().SelectMany(batch => batch.Events).Take(2).ToArrayAsync().AsTask(), "put and delete");
        Assert.Equal([Event.Types.EventType.Put, Event.Types.EventType.Delete], seen.Select(change => change.Type));
        Assert.False(lease.CheckLease());
    }

    [Fact]
    public async Task A_release_ends_an_acquisition_that_waits_for_etcd()
    {
        Node node = await StartAsync(akka => akka.WithEtcdLease(o =>
            (o.Patience, o.OperationTimeout) = (TimeSpan.FromHours(1), TimeSpan.FromMinutes(1))));
        AkkaLease lease = Of(node, "me");
        node.CutFromEtcd();
        Task<bool> waiting = lease.Acquire();

        Task<bool> released = lease.Release();
        Assert.False(await RealTime.Expect(waiting, "the answer"));
        node.Line.Accept();

        Assert.True(await released);
        Assert.Empty(await KeysAsync(Prefix));
    }

    [Fact]
    public async Task An_actor_system_that_terminates_frees_its_leases_and_fails_later_calls()
    {
        Node node = await StartAsync(akka => akka.WithEtcdLease(o => o.Ttl = TimeSpan.FromHours(1)));
        AkkaLease lease = Of(node, "me");
        await lease.Acquire();

        await node.StopAsync();

        Assert.Empty(await KeysAsync(Prefix));
        await Assert.ThrowsAsync<LeaseException>(() => lease.Acquire());
    }

    private static AkkaLease Of(Node node, string owner, string name = "job") =>
        LeaseProvider.Get(node.System).GetLease(name, EtcdLease.Option.ConfigPath, owner);
}
