namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>
/// Goal: at the defaults, a failing or hanging delivery is neither lost, reordered nor applied twice.
/// Method: jobs that are methods, in virtual time.
/// </summary>
public sealed class FailedDeliveryTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Messages_outlast_an_outage_of_two_days_in_their_order(bool areReminders)
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = (_, _) => throw new IOException("down");
        string[] texts = ["1", "2", "3"];
        foreach (string text in texts)
        {
            await (areReminders
                ? room.Jobs.ScheduleAsync("a", text, new Note(text), room.Now)
                : room.Jobs.EnqueueAsync("a", new Note(text)));
        }

        await room.Cluster.AdvanceCalendarAsync(TimeSpan.FromDays(2));
        Assert.Equal("IOException: down", (await room.Jobs.GetInboxAsync("a"))!.LastError);
        room.Handle = Mailroom.Count;
        room.Attempts.Clear();
        await room.Cluster.AdvanceCalendarAsync(TimeSpan.FromMinutes(11));

        Assert.Equal(texts, room.Texts);
    }

    [Fact]
    public async Task An_outage_of_many_jobs_logs_a_few_lines_and_how_many_were_left_out()
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.RedeliveryDelay = TimeSpan.FromHours(1));
        room.Handle = (_, _) => throw new IOException("down");
        foreach (string job in Enumerable.Range(0, 50).Select(number => $"job{number}"))
        {
            await room.Jobs.PutAsync(job, 0);
            await room.Jobs.EnqueueAsync(job, new Note("x"));
        }

        await room.WaitAsync(70);

        foreach (string code in (string[])["AO-JOB-0311", "AO-JOB-0331"])
        {
            string[] lines = [.. room.Cluster.Log.Select(line => $"{line}")
                .Where(line => line.Contains(code, StringComparison.Ordinal))];
            Assert.Equal(Limits.LinesAtOnce + 1, lines.Length);
            Assert.Contains("40 more such lines about boxes", lines[^1], StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task No_command_is_overtaken_however_long_it_fails()
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.RedeliveryDelay = TimeSpan.FromHours(6));
        room.Handle = (_, _) => throw new IOException("down");
        await room.Jobs.EnqueueAsync("a", new Note("first"));
        await room.Jobs.EnqueueAsync("a", new Note("second"));

        await room.Cluster.AdvanceCalendarAsync(TimeSpan.FromDays(30));

        Assert.Equal((2, 0, 0), await room.SizeAsync());
        Assert.DoesNotContain("second", room.Texts);
    }

    [Fact]
    public async Task An_explicit_limit_keeps_its_duration_although_each_new_owner_tries_at_once()
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.MaxDeliveries = 30);
        room.Handle = (_, _) => throw new IOException("down");
        await room.Jobs.EnqueueAsync("a", new Note("x"));
        await room.WaitAsync(70);

        for (int move = 0; move < 3; move++)
        {
            await room.PauseAsync("a");
            await room.Jobs.ResumeAsync("a");
            await room.WaitAsync(1);
        }

        await room.Cluster.AdvanceCalendarAsync(TimeSpan.FromDays(1));
        Assert.Equal((0, 0, 1), await room.SizeAsync());
        Assert.Equal(33, room.Attempts.Count);
        Assert.InRange((room.Attempts[^1].At - room.Attempts[0].At).TotalMinutes, 24, 25);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_new_owner_tries_a_failing_message_at_once_and_then_backs_off(bool isReminder)
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.RedeliveryDelay = TimeSpan.FromHours(1));
        room.Handle = (_, _) => throw new IOException("down");
        await (isReminder
            ? room.Jobs.ScheduleAsync("a", "fee", new Note("x"), room.Now)
            : room.Jobs.EnqueueAsync("a", new Note("x")));
        await room.WaitAsync(5);

        await room.Cluster.StopAsync(room.Cluster.Members[0]);
        await room.Cluster.RestartAsync(room.Cluster.Members[0]);
        await room.WaitAsync(60);

        Assert.Equal(2, room.Attempts.Count);
    }

    [Fact]
    public async Task The_inbox_names_the_innermost_cause_behind_a_long_message()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        var cause = new TimeoutException("See the inner exception.", new IOException("UNIQUE constraint failed"));
        room.Handle = (_, _) => throw new InvalidOperationException(new string('x', 5_000), cause);

        await room.Jobs.EnqueueAsync("a", new Note("x"));
        await room.WaitAsync(5);

        string? error = (await room.Jobs.GetInboxAsync("a"))!.LastError;
        Assert.EndsWith("x… Caused by IOException: UNIQUE constraint failed", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("throws")]
    [InlineData("throws without awaiting")]
    [InlineData("crashes")]
    [InlineData("stops")]
    public async Task A_command_whose_handler_has_saved_keeps_its_place_and_is_repeated_only_by_its_key(string way)
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = async (job, delivery) =>
        {
            Task save = job.SaveAsync(job.LastCheckpoint + 1);
            await (way is "throws without awaiting" ? Task.CompletedTask : save);
            await (way is "crashes" or "stops" ? HangAsync(job, delivery) : throw new IOException("down"));
        };
        await room.Jobs.EnqueueAsync("a", new Note("x"));
        await room.WaitAsync(5);
        TestMember member = room.Cluster.Members[0];
        await (way is "crashes" ? room.Cluster.KillAsync(member) : room.Cluster.StopAsync(member));
        room.Handle = Mailroom.Count;
        await room.Cluster.RestartAsync(member);
        await room.Jobs.EnqueueAsync("a", new Note("later"));
        await room.WaitAsync(60);

        Assert.Equal((0, 0), (await room.Jobs.RetryDeadLettersAsync("a"), await room.Jobs.RetryNowAsync("a")));
        InboxEntry held = (await room.Jobs.GetInboxAsync("a"))!.Entries[0];
        Assert.Equal((InboxEntryState.Command, true, 1), (held.State, held.IsSaved, await room.CountedAsync()));
        Assert.Equal(1, await room.Jobs.RetryDeadLettersAsync("a", held.Key));
        await room.WaitAsync(1);
        Assert.Equal(["x", "x", "later"], room.Texts);
        Assert.Equal(3, await room.CountedAsync());
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 3)]
    public async Task A_committed_command_ends_the_retries_and_a_committed_reminder_does_not(bool sends, int attempts)
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.PauseAsync("b");
        room.Handle = async (job, delivery) =>
        {
            await job.CommitAsync(sends
                ? new JobChanges().Enqueue(Mailroom.Kind, "b", delivery.Message)
                : new JobChanges().Schedule("later", delivery.Message, room.Now.AddDays(1)));
            throw new IOException("down");
        };

        await room.Jobs.EnqueueAsync("a", new Note("x"));
        await room.WaitAsync(5);

        Assert.Equal(attempts, room.Attempts.Count);
    }

    [Fact]
    public async Task A_hanging_delivery_shows_its_start_and_is_cancelled_and_retried_after_its_timeout()
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.DeliveryTimeout = Mailroom.Second * 30);
        room.Handle = HangAsync;
        await room.Jobs.EnqueueAsync("a", new Note("x"));
        await room.WaitAsync(29);
        InboxEntry running = (await room.Jobs.GetInboxAsync("a"))!.Entries[0];
        room.Handle = Mailroom.Count;
        await room.WaitAsync(1.5);
        InboxEntry waiting = (await room.Jobs.GetInboxAsync("a"))!.Entries[0];
        await room.WaitAsync(60);

        Assert.Equal(room.Attempts[0].At, running.RunningSince!.Value, Mailroom.Second);
        Assert.Null(waiting.RunningSince);
        Assert.Contains("DeliveryTimeout", waiting.LastError, StringComparison.Ordinal);
        Assert.Equal((1, 1L), (await room.CountedAsync(), (await room.Jobs.GetStatusAsync("a"))!.Restarts));
    }

    [Fact]
    public async Task A_pause_interrupts_a_long_delivery_without_a_failure_or_a_stop_timeout()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = HangAsync;
        await room.Jobs.EnqueueAsync("a", new Note("x"));
        await room.WaitAsync(5);

        await room.PauseAsync("a");
        await room.WaitAsync(20);

        InboxEntry entry = (await room.Jobs.GetInboxAsync("a"))!.Entries[0];
        Assert.Equal((0, null), (entry.Attempts, entry.RunningSince));
        Assert.DoesNotContain(room.Cluster.Log, line => line.EventId is 302 or 304);
    }

    [Theory]
    [InlineData("hangs")]
    [InlineData("ignores its token")]
    [InlineData("waits for its retry")]
    public async Task A_command_that_is_discarded_while_its_job_runs_is_not_applied(string way)
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.RedeliveryDelay = TimeSpan.FromHours(1));
        room.Handle = async (job, delivery) =>
        {
            await (way switch
            {
                "hangs" => HangAsync(job, delivery),
                "ignores its token" => Task.Delay(Mailroom.Second * 5, job.Time, CancellationToken.None),
                _ => throw new IOException("down"),
            });
            await job.SaveAsync(100, delivery);
        };
        await room.Jobs.EnqueueAsync("a", new Note("bad"));
        await room.Jobs.EnqueueAsync("a", new Note("good"));
        await room.WaitAsync(1);
        room.Handle = Mailroom.Count;

        string key = (await room.Jobs.GetInboxAsync("a"))!.Entries[0].Key;
        Assert.Equal(1, await room.Jobs.DiscardDeadLettersAsync("a", key));
        await room.WaitAsync(10);

        Assert.Equal(["bad", "good"], room.Texts);
        Assert.Equal((1, (0, 0, 0)), (await room.CountedAsync(), await room.SizeAsync()));
    }

    [Fact]
    public async Task Concurrent_retries_apply_a_dead_letter_once()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = (_, _) => throw new PermanentFailureException("no");
        room.Together(3, _ => room.Concurrent.EnqueueAsync("a", new Note("x")));
        await room.WaitAsync(1);
        room.Handle = Mailroom.Count;

        int[] retried = await Task.WhenAll(room.Together(4, _ => room.Concurrent.RetryDeadLettersAsync("a")));
        await room.WaitAsync(1);

        Assert.Equal((3, 3), (retried.Sum(), await room.CountedAsync()));
    }

    [Fact]
    public async Task A_job_that_is_being_deleted_takes_no_command_from_outside_or_from_a_save()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = (job, delivery) => job.Id is "b"
            ? HangAsync(job, delivery)
            : job.SaveAsync(
                job.LastCheckpoint + 1,
                new JobChanges().Acknowledge(delivery).Enqueue(Mailroom.Kind, "b", delivery.Message));
        await room.Jobs.EnqueueAsync("b", new Note("direct"));
        await room.Jobs.EnqueueAsync("a", new Note("transfer"));
        await room.WaitAsync(1);

        room.Cluster.Time.Inside(() => _ = room.Concurrent.DeleteAsync("b"));
        await room.WaitAsync(1);
        JobException refused = await Assert.ThrowsAsync<JobException>(() => room.Jobs.EnqueueAsync("b", new Note("")));
        await room.Jobs.EnqueueAsync("a", new Note("late transfer"));
        await room.WaitAsync(10);

        Assert.Equal("AO-JOB-0301  The job boxes/b is being deleted.", refused.Message);
        Assert.Equal(1, await room.CountedAsync());
        AssertDeleted(room, "boxes/b was deleted with 2 commands");
    }

    [Fact]
    public async Task Deleting_a_paused_job_says_how_many_messages_it_drops()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.PauseAsync("a");
        room.Together(3, _ => room.Concurrent.EnqueueAsync("a", new Note("x")));

        await room.Jobs.DeleteAsync("a");
        await room.Jobs.DeleteAsync("b");

        AssertDeleted(room, "boxes/a was deleted with 3 commands");
    }

    [Theory]
    [InlineData(false, "old")]
    [InlineData(true, "new")]
    public async Task A_dead_reminder_of_release_0_4_is_retried_unless_it_was_replaced(bool isReplaced, string fired)
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.MaxDeliveries = 1);
        room.Handle = (_, _) => throw new IOException("down");
        await room.Jobs.ScheduleAsync("a", "x", new Note("old"), room.Now);
        await room.WaitAsync(1);
        room.Write(Op.Delete($"{Mailroom.Root}reminder/boxes/a/x"));
        room.Handle = Mailroom.Count;
        if (isReplaced)
        {
            await room.Jobs.ScheduleAsync("a", "x", new Note("new"), room.Now.AddSeconds(5));
        }

        await room.Jobs.RetryDeadLettersAsync("a");
        await room.Jobs.DiscardDeadLettersAsync("a");
        await room.WaitAsync(1);
        Assert.Equal(isReplaced ? 1 : 0, room.Keys("reminder/").Length);
        await room.WaitAsync(10);

        Assert.Equal(["old", fired], room.Texts);
    }

    private static Task HangAsync(IJob job, IDelivery delivery) =>
        Task.Delay(TimeSpan.FromDays(1), job.Time, delivery.CancellationToken);

    private static void AssertDeleted(Mailroom room, string text) => Assert.Contains(
        text, $"{Assert.Single(room.Cluster.Log, line => line.EventId == 314)}", StringComparison.Ordinal);
}
