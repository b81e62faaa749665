using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>
/// Goal: the id of a command is remembered for its window and while the command waits, and is then deleted.
/// Method: jobs that are methods, in virtual time.
/// </summary>
public sealed class IdExpiryTests
{
    private static readonly Note Note = new("x");

    [Fact]
    public async Task Ids_expire_although_etcd_and_the_service_restart_more_often_than_their_window()
    {
        await using Mailroom room = await StartAsync(windowSeconds: 60);
        room.Together(500, i => room.Concurrent.EnqueueAsync("a", Note, i % 2 == 0 ? $"{i}" : null));

        for (int i = 0; i < 4; i++)
        {
            room.Cluster.Etcd.ChangeLeader();
            await room.Cluster.StopAsync(room.Cluster.Members[0]);
            await room.Cluster.RestartAsync(room.Cluster.Members[0]);
            await room.WaitAsync(30);
        }

        Assert.Empty(room.Keys("seen/").Concat(room.Keys("expiry/")));
    }

    [Fact]
    public async Task The_ids_of_one_commit_keep_their_own_windows()
    {
        await using Mailroom room = await StartAsync(windowSeconds: 600);
        room.Together(6, i => room.Concurrent.EnqueueAsync("a", Note, i % 2 == 0 ? $"{i}" : null));

        await room.WaitAsync(599);

        Assert.Equal(["seen/boxes/a/0", "seen/boxes/a/2", "seen/boxes/a/4"], room.Keys("seen/"));
    }

    [Fact]
    public async Task An_id_is_remembered_while_its_command_waits_is_a_dead_letter_or_is_retried()
    {
        await using Mailroom room = await StartAsync(windowSeconds: 1);
        room.Handle = (_, _) => throw new PermanentFailureException("no");
        await room.PauseAsync("a");
        await room.Jobs.EnqueueAsync("a", Note, "1");
        Assert.False(await IsTakenAfterAsync(100));

        await room.Jobs.ResumeAsync("a");
        Assert.False(await IsTakenAfterAsync(200));

        await room.PauseAsync("a");
        Assert.Equal(1, await room.Jobs.RetryDeadLettersAsync("a"));
        Assert.False(await IsTakenAfterAsync(500));

        room.Handle = Mailroom.Count;
        await room.Jobs.ResumeAsync("a");
        Assert.True(await IsTakenAfterAsync(2_500));

        async Task<bool> IsTakenAfterAsync(int seconds)
        {
            await room.WaitAsync(seconds);
            return await room.Jobs.EnqueueAsync("a", Note, "1");
        }
    }

    [Fact]
    public async Task An_attempt_that_found_its_segment_closed_does_not_end_the_id_of_a_waiting_command()
    {
        await using Mailroom room = await StartAsync(windowSeconds: 1);
        await room.PauseAsync("a");
        await room.Jobs.EnqueueAsync("a", Note);
        room.Write(Op.Put($"{Mailroom.Root}cursor/boxes/a/tail", ""));
        await room.Jobs.EnqueueAsync("a", Note, "1");

        await room.WaitAsync(100);

        Assert.Equal(["seen/boxes/a/1"], room.Keys("seen/"));
    }

    [Fact]
    public async Task A_leader_whose_clock_is_ahead_keeps_an_id_while_its_request_may_be_repeated()
    {
        await using Mailroom room = await StartAsync(windowSeconds: 1);
        for (int i = 0; i < 4; i++)
        {
            await room.Jobs.EnqueueAsync("a", Note, $"{i}");
            room.Cluster.Time.JumpWallClock(TimeSpan.FromHours(1));
            await room.WaitAsync(9);

            Assert.Contains($"seen/boxes/a/{i}", room.Keys("seen/"), StringComparer.Ordinal);
        }
    }

    [Fact]
    public async Task A_full_store_and_a_damaged_record_do_not_stop_the_expiry()
    {
        await using Mailroom room = await StartAsync(windowSeconds: 1);
        await room.PauseAsync("a");
        await room.Jobs.EnqueueAsync("a", Note, "waits");
        room.Write(Op.Put($"{Mailroom.Root}expiry/0000000000000001/x", "[{}]"));
        for (int i = 0; i < 150; i++)
        {
            await room.Jobs.EnqueueAsync("b", Note, $"{i}");
        }

        await room.WaitAsync(10);
        room.Cluster.Etcd.RaiseAlarm(AlarmType.Nospace);
        await room.WaitAsync(60);

        Assert.Equal(["seen/boxes/a/waits"], room.Keys("seen/"));
        Assert.Single(room.Cluster.Log, line => $"{line}".Contains("01/x is damaged", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_id_of_release_0_4_is_honored_for_the_time_of_its_lease_although_an_election_renews_that()
    {
        await using Mailroom room = await StartAsync(windowSeconds: 1);
        IEtcdClient etcd = room.Cluster.Members[0].Etcd;
        long lease = room.Cluster.Time.Run(() => etcd.Lease.GrantAsync(new() { TTL = 690 }).AsTask()).ID;
        room.Write(Op.Put($"{Mailroom.Root}seen/boxes/a/1", $"{room.Now.UtcTicks:x16}0000abcd-1", lease));

        await room.WaitAsync(680);
        Assert.False(await room.Jobs.EnqueueAsync("a", Note, "1"));
        room.Cluster.Etcd.ChangeLeader();
        await room.WaitAsync(30);

        Assert.True(await room.Jobs.EnqueueAsync("a", Note, "1"));
    }

    private static Task<Mailroom> StartAsync(int windowSeconds) =>
        Mailroom.StartAsync(jobs => jobs.DuplicateWindow = Mailroom.Second * windowSeconds);
}
