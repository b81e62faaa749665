using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>
/// Goal: a reminder fires once, never early, unless it is replaced or cancelled; and waiting for it costs nothing.
/// Method: jobs that are methods, in virtual time.
/// </summary>
public sealed class ReminderTests
{
    [Fact]
    public async Task Reminders_fire_in_the_order_of_their_times_and_the_last_setting_of_a_name_counts()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        DateTimeOffset start = room.Now;
        (string Name, int Seconds)[] set = [("x", 10), ("y", 500), ("z", 20), ("x", 300), ("y", 30), ("past", -9)];
        foreach ((string name, int seconds) in set)
        {
            await room.Jobs.ScheduleAsync("a", name, new Note($"{name} {seconds}"), start.AddSeconds(seconds));
        }

        Assert.Equal((true, false), (await Cancel("z"), await Cancel("z")));
        Assert.Equal(start.AddSeconds(30), (await room.Jobs.GetInboxAsync("a"))!.NextReminderAt);
        await room.WaitAsync(600);

        Assert.Equal(["past -9", "y 30", "x 300"], room.Texts);
        Assert.All(
            room.Attempts[1..], one => Assert.InRange((one.At - one.Delivery.DueAt!.Value).TotalSeconds, 0, 0.1));
        Assert.Empty(room.Keys("inbox/").Concat(room.Keys("reminder/")));

        Task<bool> Cancel(string name) => room.Jobs.CancelReminderAsync("a", name);
    }

    [Fact]
    public async Task Waiting_for_a_reminder_neither_writes_nor_reads_the_inbox()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.Jobs.ScheduleAsync("a", "x", new Note("x"), room.Now.AddHours(1));
        await room.Jobs.ScheduleAsync("b", "never", new Note("never"), DateTimeOffset.MaxValue);
        await room.WaitAsync(50);
        (long revision, int transactions) = (room.Cluster.Etcd.Revision, Transactions());

        await room.WaitAsync(3_480);

        Assert.Equal((revision, transactions), (room.Cluster.Etcd.Revision, Transactions()));
        await room.WaitAsync(100);
        Assert.Equal(["x"], room.Texts);

        int Transactions() => room.Cluster.Etcd.History.Calls.Count(call => call.Request is TxnRequest txn
            && !txn.Success.All(op => op.RequestRange?.Key.Span.IndexOf("/expiry/"u8) >= 0));
    }

    [Fact]
    public async Task A_reminder_follows_the_clock_of_its_owner_when_that_is_set()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.Jobs.ScheduleAsync("a", "x", new Note("x"), room.Now.AddSeconds(30));
        room.Cluster.Etcd.ClockOf("node-1").Jump(TimeSpan.FromHours(-1));
        await room.WaitAsync(300);
        Assert.Empty(room.Attempts);

        room.Cluster.Etcd.ClockOf("node-1").Jump(TimeSpan.FromHours(1));
        await room.WaitAsync(11);

        Assert.Equal(["x"], room.Texts);
    }

    [Fact]
    public async Task Overdue_reminders_fire_after_an_outage_in_the_order_in_which_they_and_commands_became_ready()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.PauseAsync("a");
        for (int i = 0; i < 3; i++)
        {
            await room.Jobs.ScheduleAsync("a", $"r{i}", new Note($"r{i}"), room.Now.AddMinutes(1));
            await room.Jobs.EnqueueAsync("a", new Note($"c{i}"));
            await room.WaitAsync(40);
        }

        await room.Cluster.KillAsync(room.Cluster.Members[0]);
        await room.WaitAsync(3_600);
        await room.Cluster.RestartAsync(room.Cluster.Members[0]);
        await room.Jobs.ResumeAsync("a");
        await room.WaitAsync(10);

        Assert.Equal(["c0", "c1", "r0", "c2", "r1", "r2"], room.Texts);
    }

    [Fact]
    public async Task A_save_sets_replaces_and_cancels_reminders_whoever_has_set_them()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.Jobs.ScheduleAsync("a", "replaced", new Note("old"), room.Now.AddSeconds(20));
        await room.Jobs.ScheduleAsync("a", "cancelled", new Note(new string('x', 9_000)), room.Now.AddSeconds(20));
        room.Handle = (job, delivery) =>
        {
            JobChanges changes = new JobChanges().Acknowledge(delivery);
            if (delivery.Message is Note("go"))
            {
                changes.Schedule("replaced", new Note("new"), room.Now.AddSeconds(30)).CancelReminder("cancelled")
                    .CancelReminder("absent").Schedule("tick", new Note("tick"), room.Now.AddSeconds(1));
            }
            else if (delivery.ReminderName is "tick" && job.LastCheckpoint < 3)
            {
                changes.Schedule("tick", delivery.Message, delivery.DueAt!.Value);
            }

            return job.SaveAsync(job.LastCheckpoint + 1, changes);
        };

        await room.Jobs.EnqueueAsync("a", new Note("go"));
        await room.WaitAsync(60);

        Assert.Equal(["go", "tick", "tick", "tick", "new"], room.Texts);
        Assert.Empty(room.Keys("inbox/").Concat(room.Keys("reminder/")).Concat(room.Keys("weight/")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_reminder_that_is_replaced_during_its_delivery_keeps_its_replacement(bool fails)
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = async (job, delivery) =>
        {
            await Task.Delay(Mailroom.Second, job.Time);
            bool throws = fails && delivery.Message is Note("old");
            await (throws ? throw new FormatException() : Mailroom.Count(job, delivery));
        };
        await room.Jobs.ScheduleAsync("a", "x", new Note("old"), room.Now);
        await room.Cluster.RunUntilAsync(() => room.Attempts.Count == 1);

        await room.Jobs.ScheduleAsync("a", "x", new Note("new"), room.Now.AddSeconds(30));
        await room.WaitAsync(10);

        Assert.Equal(["inbox", "reminder"], room.Keys("").Select(key => key.Split('/')[0]).Where(IsOfReminder));
        await room.WaitAsync(30);
        Assert.Equal(["old", "new"], room.Texts);

        static bool IsOfReminder(string family) => family is "inbox" or "reminder";
    }

    [Fact]
    public async Task A_failing_reminder_holds_up_only_later_reminders_and_can_be_cancelled_even_as_a_dead_letter()
    {
        await using Mailroom room = await Mailroom.StartAsync(
            jobs => (jobs.MaxDeliveries, jobs.RedeliveryDelay) = (2, Mailroom.Second * 10));
        room.Handle = (job, delivery) =>
            delivery.Message is Note("good") ? Mailroom.Count(job, delivery) : throw new FormatException();
        foreach (string name in new[] { "dies", "cancelled", "good" })
        {
            await room.Jobs.ScheduleAsync("a", name, new Note(name), room.Now);
        }

        await room.Jobs.EnqueueAsync("a", new Note("good"));
        await room.WaitAsync(12);
        Assert.True(await room.Jobs.CancelReminderAsync("a", "cancelled"));
        await room.WaitAsync(1);

        Assert.Equal(["dies", "good", "dies", "cancelled", "good"], room.Texts);
        InboxEntry dead = Assert.Single((await room.Jobs.GetInboxAsync("a"))!.Entries);
        Assert.Equal((InboxEntryState.DeadLetter, "dies"), (dead.State, dead.Name));
        Assert.True(await room.Jobs.CancelReminderAsync("a", "dies"));
        Assert.Empty(room.Keys("reminder/").Concat(room.Keys("inbox/")));
    }

    [Theory]
    [InlineData(false, false, "old")]
    [InlineData(false, true, "old")]
    [InlineData(true, false, "old new")]
    public async Task A_running_handler_cannot_undo_a_cancellation_or_a_replacement(
        bool replaces, bool commitsTwice, string fired)
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = async (job, delivery) =>
        {
            await Task.Delay(Mailroom.Second, job.Time);
            JobChanges next = new JobChanges().Schedule("x", delivery.Message, room.Now.AddSeconds(30));
            await job.SaveAsync(job.LastCheckpoint + 1, (commitsTwice ? new JobChanges() : next).Acknowledge(delivery));
            await (commitsTwice ? job.CommitAsync(next) : Task.CompletedTask);
        };
        await room.Jobs.ScheduleAsync("a", "x", new Note("old"), room.Now);
        await room.Cluster.RunUntilAsync(() => room.Attempts.Count == 1);

        await (replaces
            ? room.Jobs.ScheduleAsync("a", "x", new Note("new"), room.Now.AddSeconds(40))
            : room.Jobs.CancelReminderAsync("a", "x"));
        await room.WaitAsync(50);

        Assert.Equal(fired.Split(' '), room.Texts);
        Assert.Equal(room.Attempts.Count, await room.CountedAsync());
    }

    [Fact]
    public async Task A_handler_can_set_its_own_reminder_in_several_saves()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = async (job, delivery) =>
        {
            await job.CommitAsync(new JobChanges().Schedule("x", new Note("provisional"), room.Now.AddSeconds(30)));
            await job.CommitAsync(
                new JobChanges().Acknowledge(delivery).Schedule("x", new Note("final"), room.Now.AddSeconds(30)));
        };

        await room.Jobs.ScheduleAsync("a", "x", new Note("first"), room.Now);
        await room.WaitAsync(40);

        Assert.Equal(["first", "final"], room.Texts);
        Assert.Equal((0, 1, 0), await room.SizeAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_reminder_that_sets_its_next_occurrence_and_then_fails_is_kept(bool crashes)
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = async (job, delivery) =>
        {
            await job.CommitAsync(new JobChanges().Schedule("x", new Note("next"), room.Now.AddDays(30)));
            await (crashes ? Task.Delay(TimeSpan.FromDays(1), job.Time) : throw new IOException("down"));
        };
        await room.Jobs.ScheduleAsync("a", "x", new Note("first"), room.Now);
        await room.WaitAsync(5);
        await room.Cluster.KillAsync(room.Cluster.Members[0]);
        room.Handle = Mailroom.Count;
        await room.Cluster.RestartAsync(room.Cluster.Members[0]);
        await room.WaitAsync(60);
        Assert.Equal((0, 2, 0), await room.SizeAsync());

        await room.Jobs.RetryDeadLettersAsync("a", (await room.Jobs.GetInboxAsync("a"))!.Entries[0].Key);
        await room.WaitAsync(1);

        Assert.Equal(["first", "first"], room.Texts);
        Assert.True(await room.Jobs.CancelReminderAsync("a", "x"));
        Assert.Equal((0, 0, 0), await room.SizeAsync());
    }

    [Fact]
    public async Task A_reminder_neither_survives_its_cancellation_nor_overtakes_a_command_although_the_watch_lags()
    {
        FaultPlan faults = new FaultPlan(1, []).With(
            new FaultTrigger.Chance(1), new Fault.WatchDelay(Mailroom.Second * 8),
            new FaultMatch(KeyPrefix: $"{Mailroom.Root}inbox/"));
        await using Mailroom room = await Mailroom.StartAsync(etcd: new ModelEtcdOptions { Faults = faults });
        await room.Jobs.ScheduleAsync("a", "x", new Note("x"), room.Now.AddSeconds(20));
        await room.Jobs.ScheduleAsync("a", "y", new Note("y"), room.Now.AddSeconds(21));
        await room.WaitAsync(19.5);

        await room.Jobs.CancelReminderAsync("a", "x");
        await room.WaitAsync(1);
        await room.Jobs.EnqueueAsync("a", new Note("command"));
        await room.WaitAsync(30);

        Assert.Equal(["command", "y"], room.Texts);
    }
}
