using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>
/// Goal: inboxes are bounded, cost the same whatever they hold, and end with their jobs.
/// Method: jobs that are methods, in virtual time, and the history of the model.
/// </summary>
public sealed class InboxLimitTests
{
    [Theory]
    [InlineData(1, 100)]
    [InlineData(2_000, 25)]
    [InlineData(10_000, 6)]
    [InlineData(60_000, 1)]
    public async Task An_inbox_takes_commands_by_their_size_until_it_is_full_and_again_with_room(int size, int fit)
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.InboxLimit = 100);
        var note = new Note(new string('x', size));
        await room.PauseAsync("a");

        Task<bool>[] calls = room.Together(150, _ => room.Concurrent.EnqueueAsync("a", note));

        Assert.Equal(fit, calls.Count(call => call.IsCompletedSuccessfully));
        JobException refused = await Assert.ThrowsAsync<JobException>(() => room.Jobs.EnqueueAsync("a", note));
        Assert.Equal(("AO-JOB-0330", false), (refused.Code, refused.IsOutcomeUnknown));
        Assert.True(await room.Jobs.EnqueueAsync("b", note));
        await room.Jobs.ResumeAsync("a");
        await room.WaitAsync(5);
        Assert.True(await room.Jobs.EnqueueAsync("a", note));
    }

    [Fact]
    public async Task A_job_that_keeps_up_is_never_refused()
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.InboxLimit = 5);

        for (int i = 0; i < 100; i++)
        {
            await room.Jobs.EnqueueAsync("a", new Note("x"));
            await room.WaitAsync(0.02);
        }

        Assert.Equal(100, await room.CountedAsync());
    }

    [Fact]
    public async Task A_full_inbox_still_recognizes_a_repeated_id_and_replaces_a_reminder()
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.InboxLimit = 2);
        await room.PauseAsync("a");
        await room.Jobs.EnqueueAsync("a", new Note("x"), id: "1");
        await room.Jobs.ScheduleAsync("a", "r", new Note("old"), room.Now);

        Assert.False(await room.Jobs.EnqueueAsync("a", new Note("x"), id: "1"));
        await room.Jobs.ScheduleAsync("a", "r", new Note("new"), room.Now);

        await Assert.ThrowsAsync<JobException>(() => room.Jobs.EnqueueAsync("a", new Note("y"), id: "2"));
        await Assert.ThrowsAsync<JobException>(() => room.Jobs.ScheduleAsync("a", "s", new Note("y"), room.Now));
        await room.Jobs.ResumeAsync("a");
        await room.WaitAsync(5);
        Assert.Equal(["x", "new"], room.Texts);
    }

    [Fact]
    public async Task The_total_limit_holds_for_several_senders_and_jobs_can_still_work_a_full_backlog_off()
    {
        await using Mailroom room = await Mailroom.StartAsync(
            members: 3, options: o => o.Advanced.TotalInboxLimit = 200);
        await room.PauseAsync("a");
        await room.PauseAsync("b");
        int stored = 0;
        for (int i = 0; i < 300; i++)
        {
            IJobs<int> jobs = room.Cluster.Members[i % 3].Jobs<int>();
            stored += await Record.ExceptionAsync(() => jobs.EnqueueAsync("a", new Note("x"))) is null ? 1 : 0;
        }

        Assert.InRange(stored, 200, 202);
        JobException refused = await Assert.ThrowsAsync<JobException>(() => room.Jobs.EnqueueAsync("b", new Note("x")));
        Assert.Contains("TotalInboxLimit", refused.Message, StringComparison.Ordinal);
        room.Handle = (job, delivery) =>
            job.CommitAsync(new JobChanges().Acknowledge(delivery).Enqueue(Mailroom.Kind, "b", delivery.Message));
        await room.Jobs.ResumeAsync("a");
        await room.WaitAsync(10);
        Assert.Equal(stored, (await room.SizeAsync("b")).Commands);
        Assert.Equal(stored, room.Attempts.Count);
    }

    [Theory]
    [InlineData("3.6.0", 1 << 30)]
    [InlineData("3.4.23", 8 << 20)]
    public async Task A_backlog_leaves_a_fifth_of_a_small_store_to_checkpoints(string version, long assumedQuota)
    {
        await using Mailroom room = await Mailroom.StartAsync(
            options: o => o.Advanced.AssumedQuotaBytes = assumedQuota,
            etcd: new ModelEtcdOptions { QuotaBytes = 8 << 20, Version = version, HistoryMax = 0 });
        await room.Jobs.EnqueueAsync("b", new Note("x"));
        await room.PauseAsync("a");
        var note = new Note(new string('x', 60_000));

        Task<bool>[] calls = room.Together(150, _ => room.Concurrent.EnqueueAsync("a", note));

        JobException refused = await Assert.ThrowsAsync<JobException>(() => calls[^1]);
        Assert.Contains("quota of 8 MiB, and the rest is kept", refused.Message, StringComparison.Ordinal);
        await room.Jobs.ResumeAsync("a");
        await room.WaitAsync(10);
        Assert.Equal(calls.Count(call => call.IsCompletedSuccessfully), await room.CountedAsync());
    }

    [Fact]
    public async Task A_full_store_refuses_commands_and_lets_an_operator_remove_entries()
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.MaxDeliveries = 1);
        room.Handle = (_, _) => throw new FormatException();
        await room.Jobs.EnqueueAsync("a", new Note("dies"));
        await room.Jobs.ScheduleAsync("a", "x", new Note("x"), room.Now.AddDays(1));
        await room.WaitAsync(1);

        room.Cluster.Etcd.RaiseAlarm(AlarmType.Nospace);

        JobException refused = await Assert.ThrowsAsync<JobException>(() => room.Jobs.EnqueueAsync("a", new Note("y")));
        Assert.Equal(("AO-JOB-0305", true), (refused.Code, refused.IsOutcomeUnknown));
        Assert.True(await room.Jobs.CancelReminderAsync("a", "x"));
        Assert.Equal(1, await room.Jobs.DiscardDeadLettersAsync("a"));
        Assert.Equal((0, 0, 0), await room.SizeAsync());
    }

    [Theory]
    [InlineData("", "x", 1)]
    [InlineData("a", "", 1)]
    [InlineData("a", "half", 1)]
    [InlineData("a", "x", 65_536)]
    public async Task An_id_a_name_or_a_message_beyond_its_limit_is_refused(string job, string name, int size)
    {
        await using Mailroom room = await Mailroom.StartAsync();
        var note = new Note(new string('x', size));
        name = name is "half" ? "\ud800" : name;

        JobException[] refused =
        [
            await Assert.ThrowsAsync<JobException>(() => room.Jobs.EnqueueAsync(job, note, name)),
            await Assert.ThrowsAsync<JobException>(() => room.Jobs.ScheduleAsync(job, name, note, room.Now)),
        ];

        Assert.All(refused, one => Assert.Equal("AO-JOB-0302", one.Code));
    }

    [Fact]
    public async Task The_longest_ids_and_names_fit_into_shared_requests()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        string job = new('€', 256);
        await room.Jobs.PutAsync(job, 0);

        Task<bool>[] calls = room.Together(200, async i =>
        {
            string name = $"{i}".PadRight(256, '€');
            await room.Concurrent.ScheduleAsync(job, name, new Note(new string('x', 7_000)), room.Now)
                .ConfigureAwait(false);
            return true;
        });
        await room.WaitAsync(10);

        Assert.All(calls, call => Assert.True(call.IsCompletedSuccessfully));
        Assert.Equal(200, await room.CountedAsync(job));
    }

    [Fact]
    public async Task A_new_owner_reads_no_more_keys_when_the_inbox_holds_ten_times_as_much()
    {
        Assert.InRange(await KeysWalkedAtFailoverAsync(3_000), 1, await KeysWalkedAtFailoverAsync(300));

        static async Task<long> KeysWalkedAtFailoverAsync(int size)
        {
            await using Mailroom room = await Mailroom.StartAsync();
            await room.PauseAsync("a");
            room.Together(size, i => room.Concurrent.EnqueueAsync("a", new Note("x")));
            room.Together(size, async i =>
            {
                await room.Concurrent.ScheduleAsync("a", $"{i}", new Note("x"), room.Now.AddDays(1))
                    .ConfigureAwait(false);
                return true;
            });
            int before = room.Cluster.Etcd.History.Calls.Length;
            await room.Jobs.ResumeAsync("a");
            await room.Cluster.RunUntilAsync(() => room.Attempts.Count == 10);
            return room.Cluster.Etcd.History.Calls[before..].Sum(call => Walked(call.Response as TxnResponse));
        }

        static long Walked(TxnResponse? response) =>
            response?.Responses.Sum(one => (one.ResponseRange?.Count ?? 0) + Walked(one.ResponseTxn)) ?? 0;
    }

    [Fact]
    public async Task A_reactor_at_the_root_neither_lists_nor_keeps_the_inboxes()
    {
        List<Snapshot> seen = [];
        await using Mailroom room = await Mailroom.StartAsync(options: o => o.AddReactor(
            "root", KeyPrefix.Of("/simulated/"), () => new Observer(seen), ReactorScope.Owner,
            reactor => reactor.Advanced.PageKeys = 100));
        await room.PauseAsync("a");
        room.Together(3_000, _ => room.Concurrent.EnqueueAsync("a", new Note("x")));
        room.Write(Op.Put("/simulated/last", "x"));
        await room.WaitAsync(1);
        int keptFromWatch = seen[^1].Reserved.Count;
        int before = room.Cluster.Etcd.History.Calls.Length;

        await room.Cluster.StopAsync(room.Cluster.Members[0]);
        await room.Cluster.RestartAsync(room.Cluster.Members[0]);
        await room.WaitAsync(5);

        int listed = room.Cluster.Etcd.History.Calls[before..]
            .Sum(call => (call.Response as RangeResponse)?.Kvs.Count ?? 0);
        Assert.InRange(listed, 1, 500);
        Assert.InRange(Math.Max(keptFromWatch, seen[^1].Reserved.Count), 1, 20);
        Assert.Single(seen[^1].Keys);
    }

    [Fact]
    public async Task Deleting_a_job_deletes_its_inbox_also_while_other_jobs_send_to_it()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.Jobs.ScheduleAsync("b", "x", new Note(new string('x', 5_000)), room.Now.AddDays(1));
        room.Handle = (job, delivery) => job.Id is "a"
            ? job.CommitAsync(new JobChanges().Acknowledge(delivery).Enqueue(Mailroom.Kind, "b", delivery.Message))
            : job.AcknowledgeAsync(delivery);
        room.Together(200, i => room.Concurrent.EnqueueAsync("a", new Note("x")));
        await room.Jobs.EnqueueAsync("b", new Note("x"), id: "1");

        Assert.True(await room.Jobs.DeleteAsync("b"));

        await room.WaitAsync(0.5);
        Assert.DoesNotContain(room.Keys(""), key => key.Contains("boxes/b", StringComparison.Ordinal));
        await Assert.ThrowsAsync<JobException>(() => room.Jobs.EnqueueAsync("b", new Note("x")));
        await room.Jobs.PutAsync("b", 0);
        Assert.True(await room.Jobs.EnqueueAsync("b", new Note("x"), id: "1"));
        await room.WaitAsync(10);
        Assert.Equal((0, 0, 0), await room.SizeAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_inbox_that_release_0_3_leaves_behind_a_deleted_job_is_not_delivered_and_goes(bool isPutAgain)
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.PauseAsync("a");
        await room.Jobs.EnqueueAsync("a", new Note("old"), id: "1");
        await room.Jobs.ScheduleAsync("a", "x", new Note("old"), room.Now);
        room.Write(Op.Delete($"{Mailroom.Root}plan/spec/boxes/a"));

        if (isPutAgain)
        {
            await room.Jobs.PutAsync("a", 0);
            await room.WaitAsync(5);
            Assert.Equal((0, 0, 0), await room.SizeAsync());
            Assert.True(await room.Jobs.EnqueueAsync("a", new Note("new"), id: "1"));
        }
        else
        {
            Assert.False(await room.Jobs.DeleteAsync("a"));
        }

        await room.WaitAsync(5);
        Assert.Equal(isPutAgain ? ["new"] : [], room.Texts);
        Assert.Empty(room.Keys("inbox/").Concat(room.Keys("reminder/")));
    }

    private sealed class Observer(List<Snapshot> seen) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            seen.Add(snapshot);
            return TickResult.Nothing;
        }
    }
}
