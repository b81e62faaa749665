using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>
/// Goal: a durable command is delivered until it is acknowledged, in order, and is never lost when it fails.
/// Method: jobs that are methods, in virtual time.
/// </summary>
public sealed class CommandTests
{
    [Fact]
    public async Task A_backlog_from_several_senders_arrives_in_the_order_of_its_commits_after_a_pause_and_a_crash()
    {
        await using Mailroom room = await Mailroom.StartAsync(members: 3);
        room.Cluster.Etcd.ClockOf("node-2").Jump(TimeSpan.FromHours(-1));
        await room.PauseAsync("a");
        string[] sent = [.. Enumerable.Range(0, 300).Select(number => $"{number}")];
        foreach ((int number, string text) in sent.Index())
        {
            await room.Cluster.Members[number % 3].Jobs<int>().EnqueueAsync("a", new Note(text));
        }

        await room.Jobs.ResumeAsync("a");
        await room.Cluster.RunUntilAsync(() => room.Attempts.Count >= 150);
        string owner = (await room.Jobs.GetStatusAsync("a"))!.Member!;
        await room.Cluster.KillAsync(
            room.Cluster.Members.Single(member => member.Name.Equals(owner, StringComparison.Ordinal)));
        await room.WaitAsync(40);

        Assert.Equal(sent, room.Texts.Distinct());
        Assert.Equal(300, await room.CountedAsync());
        Assert.Equal((0, 0, 0), await room.SizeAsync());
    }

    [Fact]
    public async Task Concurrent_commands_share_commits_keep_their_order_and_have_their_own_results()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.PauseAsync("a");
        await room.Jobs.EnqueueAsync("a", new Note("first"), id: "7");
        long before = room.Cluster.Etcd.Revision;

        Task<bool>[] calls = room.Together(
            250, i => room.Concurrent.EnqueueAsync(i == 9 ? "absent" : "a", new Note($"{i}"), id: $"{i}"));

        Assert.InRange(room.Cluster.Etcd.Revision - before, 1, 6);
        Assert.False(await calls[7]);
        Assert.Equal("AO-JOB-0301", (await Assert.ThrowsAsync<JobException>(() => calls[9])).Code);
        await room.Jobs.ResumeAsync("a");
        await room.WaitAsync(5);
        Assert.Equal(["first", .. Enumerable.Range(0, 250).Except([7, 9]).Select(i => $"{i}")], room.Texts);
    }

    [Fact]
    public async Task A_repeated_id_is_ignored_within_the_window_also_after_its_acknowledgement_and_only_for_its_job()
    {
        await using Mailroom room = await Mailroom.StartAsync(members: 2);
        Task<bool>[] twins = room.Together(2, _ => room.Concurrent.EnqueueAsync("a", new Note("1"), id: "x/1"));
        await room.WaitAsync(599);

        bool[] stored =
        [
            await twins[0], await twins[1],
            await room.Cluster.Members[1].Jobs<int>().EnqueueAsync("a", new Note("2"), id: "x/1"),
            await room.Jobs.EnqueueAsync("b", new Note("3"), id: "x/1"),
        ];
        await room.WaitAsync(700);

        Assert.Equal([true, false, false, true], stored);
        Assert.Empty(room.Keys("seen/"));
        Assert.True(await room.Jobs.EnqueueAsync("a", new Note("4"), id: "x/1"));
        await room.WaitAsync(1);
        Assert.Equal(["1", "3", "4"], room.Texts);
        Assert.Equal("x/1", room.Attempts[0].Delivery.Id);
    }

    [Fact]
    public async Task Lost_answers_neither_repeat_a_command_without_an_id_nor_one_that_a_save_has_enqueued()
    {
        FaultPlan faults = new FaultPlan(2, [])
            .With(new FaultTrigger.Chance(0.3), new Fault.DropResponse(), new FaultMatch(Method: "Txn"));
        await using Mailroom room = await Mailroom.StartAsync(members: 2, etcd: new() { Faults = faults });
        await room.Jobs.MoveAsync("a", "node-1");
        await room.Jobs.MoveAsync("b", "node-2");
        room.Handle = (job, delivery) => job.Id is "a"
            ? job.CommitAsync(new JobChanges().Acknowledge(delivery).Enqueue(Mailroom.Kind, "b", delivery.Message))
            : Mailroom.Count(job, delivery);

        for (int i = 0; i < 60; i++)
        {
            Assert.True(await room.Jobs.EnqueueAsync("a", new Note($"{i}")));
        }

        await room.WaitAsync(120);
        Assert.Equal(60, await room.CountedAsync("b"));
    }

    [Fact]
    public async Task A_failing_command_is_retried_with_backoff_holds_later_ones_back_and_then_becomes_a_dead_letter()
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => (jobs.MaxDeliveries, jobs.MaxAttempts) = (4, 1));
        room.Handle = (job, delivery) =>
            delivery.Message is Note("bad") ? throw new FormatException("boom") : Mailroom.Count(job, delivery);

        await room.Jobs.EnqueueAsync("a", new Note("bad"), id: "x");
        await room.Jobs.EnqueueAsync("a", new Note("good"));
        await room.WaitAsync(2);
        await room.Jobs.RestartAsync("a");
        await room.WaitAsync(60);

        Assert.Equal(["bad", "bad", "bad", "bad", "good"], room.Texts);
        Assert.Equal([1, 2, 3, 4, 1], room.Attempts.Select(attempt => attempt.Delivery.Attempt));
        Assert.Equal([0, 1, 3, 7], room.Attempts[..4].Select(one => (int)(one.At - room.Attempts[0].At).TotalSeconds));
        InboxEntry dead = Assert.Single((await room.Jobs.GetInboxAsync("a"))!.Entries);
        Assert.Equal(
            (InboxEntryState.DeadLetter, "Note", """{"text":"bad"}""", "x", 4, "FormatException: boom"),
            (dead.State, dead.Type, dead.Body, dead.Id, dead.Attempts, dead.LastError));
        Assert.Single(room.Cluster.Log, line => line.EventId == 312);
        Assert.Equal(JobState.Running, (await room.Jobs.GetStatusAsync("a"))!.State);
    }

    [Fact]
    public async Task Dead_letters_are_retried_or_discarded_one_at_a_time_or_all_together()
    {
        await using Mailroom room = await Mailroom.StartAsync(jobs => jobs.MaxDeliveries = 1);
        room.Handle = (_, _) => throw new FormatException("boom");
        room.Together(120, i => room.Concurrent.EnqueueAsync("a", new Note(i == 1 ? new string('x', 5_000) : $"{i}")));
        await room.WaitAsync(10);
        ImmutableArray<InboxEntry> dead = (await room.Jobs.GetInboxAsync("a"))!.Entries;
        string firstId = room.Attempts[0].Delivery.Id;

        Assert.Equal(120, await room.Jobs.RetryDeadLettersAsync("a"));
        await room.WaitAsync(10);
        Assert.Equal(0, await room.Jobs.RetryDeadLettersAsync("a", dead[0].Key));
        dead = (await room.Jobs.GetInboxAsync("a"))!.Entries;
        room.Attempts.Clear();
        room.Handle = Mailroom.Count;
        Assert.Equal(1, await room.Jobs.RetryDeadLettersAsync("a", dead[0].Key));
        Assert.Equal(1, await room.Jobs.DiscardDeadLettersAsync("a", dead[2].Key));
        await room.WaitAsync(1);

        IDelivery retried = Assert.Single(room.Attempts).Delivery;
        Assert.Equal((new Note("0"), 1, firstId), (retried.Message, retried.Attempt, retried.Id));
        Assert.Equal(118, await room.Jobs.DiscardDeadLettersAsync("a"));
        Assert.Empty(room.Keys("inbox/").Concat(room.Keys("weight/")));
    }

    [Fact]
    public async Task A_command_that_is_not_acknowledged_fails_after_its_timeout_and_a_slow_handler_does_not()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = async (job, delivery) =>
        {
            if (delivery.Attempt > 1)
            {
                await Task.Delay(TimeSpan.FromMinutes(5), job.Time);
                await Mailroom.Count(job, delivery);
            }
        };

        await room.Jobs.EnqueueAsync("a", new Note("x"));
        await room.WaitAsync(59);
        Assert.Single(room.Attempts);
        await room.WaitAsync(400);

        Assert.Equal(2, room.Attempts.Count);
        Assert.Contains("was not acknowledged within", room.Attempts[1].Delivery.LastError, StringComparison.Ordinal);
        Assert.Equal(1, await room.CountedAsync());
    }

    [Fact]
    public async Task A_command_whose_handler_saves_without_acknowledging_it_is_not_applied_again()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = (job, _) => job.SaveAsync(job.LastCheckpoint + 1);

        await room.Jobs.EnqueueAsync("a", new Note("x"));
        await room.WaitAsync(200);

        Assert.Equal((1, (1, 0, 0)), (await room.CountedAsync(), await room.SizeAsync()));
    }

    [Fact]
    public async Task A_command_of_an_unknown_type_waits_for_a_deploy_that_knows_it()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.Jobs.MoveAsync("a", "node-1");
        TestMember sender = await room.Cluster.AddMemberAsync(o => o.AddMessage<Uri>());
        await sender.Jobs<int>().EnqueueAsync("a", new Uri("urn:new"));
        await room.WaitAsync(30);
        InboxEntry waiting = Assert.Single((await room.Jobs.GetInboxAsync("a"))!.Entries);
        Assert.Contains("No message \"Uri\" is registered", waiting.LastError, StringComparison.Ordinal);

        await room.Cluster.StopAsync(room.Cluster.Members[0]);
        await room.WaitAsync(60);

        Assert.Equal(new Uri("urn:new"), Assert.Single(room.Attempts).Delivery.Message);
    }

    [Theory]
    [InlineData("c/0000000000000001/0-1", "no header")]
    [InlineData("c/0000000000000001/0-1", "{\"version\":2,\"type\":\"Note\"}\n{}")]
    [InlineData("r/0000000000000000/0-1", "[\n")]
    public async Task An_entry_that_cannot_be_read_is_kept_as_a_dead_letter_with_its_bytes(string name, string value)
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.Jobs.EnqueueAsync("a", new Note("before"));
        room.Write(Op.Put($"{Mailroom.Root}inbox/boxes/a/{name}", value));
        await room.Jobs.EnqueueAsync("a", new Note("after"));
        await room.WaitAsync(1);

        Assert.Equal(["before", "after"], room.Texts);
        InboxEntry dead = Assert.Single((await room.Jobs.GetInboxAsync("a"))!.Entries);
        Assert.Equal((InboxEntryState.DeadLetter, value), (dead.State, dead.Body));
    }

    [Fact]
    public async Task A_save_for_an_absent_job_commits_nothing_and_no_later_save_of_that_instance_does()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        List<Exception?> thrown = [];
        room.Handle = async (job, delivery) =>
        {
            JobChanges changes = new JobChanges().Acknowledge(delivery);
            if (job.Id is "a")
            {
                changes.Enqueue(Mailroom.Kind, "b", new Note("b")).Enqueue(Mailroom.Kind, "c", new Note("c"));
            }

            thrown.Add(await Record.ExceptionAsync(() => job.SaveAsync(1, changes)));
            if (thrown[^1] is not null)
            {
                thrown.Add(await Record.ExceptionAsync(() => job.SaveAsync(2)));
            }
        };

        await room.Jobs.EnqueueAsync("a", new Note("a"));
        await room.WaitAsync(0.5);

        Assert.Equal("AO-JOB-0301", Assert.IsType<JobException>(thrown[0]).Code);
        Assert.IsType<OperationCanceledException>(thrown[1]);
        Assert.Equal(0, await room.CountedAsync());
        await room.Jobs.PutAsync("c", 0);
        await room.WaitAsync(10);
        Assert.Equal(["a", "a", "b", "c"], room.Texts.Order());
        Assert.Contains("There is no job boxes/c", room.Attempts[1].Delivery.LastError, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("handles", 7, 1)]
    [InlineData("ignores", 9, 2)]
    [InlineData("saves again", 9, 2)]
    public async Task A_job_can_continue_after_a_refused_save_that_it_has_awaited(string way, int saved, int attempts)
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Handle = async (job, delivery) =>
        {
            if (delivery.Attempt > 1)
            {
                await job.SaveAsync(job.Checkpoint + 9, delivery);
                return;
            }

            Task refused = job.SaveAsync(1, new JobChanges { ContinueOnRefusal = true }
                .Acknowledge(delivery).Enqueue(Mailroom.Kind, "absent", delivery.Message));
            if (way is "handles")
            {
                await Assert.ThrowsAsync<JobException>(() => refused);
                await job.SaveAsync(7, delivery);
            }
            else if (way is "saves again")
            {
                await job.SaveAsync(2, new JobChanges());
            }
        };

        await room.Jobs.EnqueueAsync("a", new Note("x"));
        await room.WaitAsync(70);

        Assert.Equal((saved, attempts), (await room.CountedAsync(), room.Attempts.Count));
    }

    [Fact]
    public async Task Saves_that_are_not_awaited_are_committed_in_their_order_also_at_a_graceful_stop()
    {
        await using Mailroom room = await Mailroom.StartAsync(members: 2);
        await room.PauseAsync("b");
        await room.Jobs.MoveAsync("a", "node-2");
        await room.WaitAsync(5);
        room.Handle = (job, delivery) =>
        {
            for (int i = 1; i <= 100; i++)
            {
                _ = job.SaveAsync(-i, new JobChanges().Enqueue(Mailroom.Kind, "b", new Note($"{i}")));
                _ = job.SaveAsync(i);
            }

            _ = job.AcknowledgeAsync(delivery);
            job.Finish();
            return Task.CompletedTask;
        };

        await room.Jobs.EnqueueAsync("a", new Note("go"));
        await room.Cluster.RunUntilAsync(() => room.Attempts.Count == 1);
        await room.Cluster.StopAsync(room.Cluster.Members[1]);
        room.Handle = Mailroom.Count;
        await room.Jobs.ResumeAsync("b");
        await room.WaitAsync(10);

        Assert.Equal(["go", .. Enumerable.Range(1, 100).Select(i => $"{i}")], room.Texts);
        Assert.Equal(100, await room.CountedAsync());
    }

    [Fact]
    public async Task Many_jobs_can_each_save_twenty_large_commands_at_once_and_no_more()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        string[] ids = [.. Enumerable.Range(0, 120).Select(i => $"j{i}")];
        room.Together(ids.Length, i => room.Concurrent.TryAddAsync(ids[i], 0));
        await room.WaitAsync(5);
        Exception? refused = null;
        room.Handle = async (job, delivery) =>
        {
            JobChanges changes = new JobChanges().Acknowledge(delivery);
            if (delivery.Message is Note("fan out"))
            {
                Array.ForEach(ids[..20], id => changes.Enqueue(Mailroom.Kind, id, new Note(new string('x', 2_000))));
                var tooMany = new JobChanges();
                Array.ForEach(ids[..21], id => tooMany.CancelReminder(id));
                refused = await Record.ExceptionAsync(() => job.CommitAsync(tooMany));
            }

            await job.SaveAsync(job.LastCheckpoint + 1, changes);
        };

        room.Together(ids.Length, i => room.Concurrent.EnqueueAsync(ids[i], new Note("fan out")));
        await room.WaitAsync(30);

        Assert.Equal(121, await room.CountedAsync("j19"));
        Assert.Equal("AO-JOB-0302", Assert.IsType<JobException>(refused).Code);
    }

    [Fact]
    public async Task A_command_is_not_missed_when_its_receiver_reads_its_inbox_in_the_same_commit()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        room.Together(5, i => room.Concurrent.TryAddAsync($"sender {i}", 0));
        var random = new Random(1);
        room.Handle = async (job, delivery) =>
        {
            for (int i = 0; i < 10 && job.Id is not "a"; i++)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(random.Next(1, 5)), job.Time);
                await job.CommitAsync(new JobChanges().Enqueue(Mailroom.Kind, "a", delivery.Message));
            }

            await Mailroom.Count(job, delivery);
        };

        // The job reads its inbox when it is resumed, while the others are sending.
        for (int round = 1; round <= 20; round++)
        {
            await room.PauseAsync("a");
            room.Together(5, i => room.Concurrent.EnqueueAsync($"sender {i}", new Note("x")));
            await room.Jobs.ResumeAsync("a");
            await room.WaitAsync(1);

            Assert.Equal(round * 50, await room.CountedAsync());
        }
    }

    [Fact]
    public async Task A_delivery_cannot_be_acknowledged_twice_or_by_another_job()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        List<Exception?> thrown = [];
        room.Handle = async (job, delivery) =>
        {
            if (job.Id is "b")
            {
                thrown.Add(await Record.ExceptionAsync(() => job.AcknowledgeAsync(room.Attempts[0].Delivery)));
                await job.AcknowledgeAsync(delivery);
                thrown.Add(await Record.ExceptionAsync(() => job.SaveAsync(5, delivery)));
            }
        };

        await room.Jobs.EnqueueAsync("a", new Note("open"));
        await room.WaitAsync(1);
        await room.Jobs.EnqueueAsync("b", new Note("x"));
        await room.WaitAsync(1);

        Assert.Equal(2, thrown.Count(one => one is InvalidOperationException));
        Assert.Equal((1L, 0), ((await room.SizeAsync()).Commands, await room.CountedAsync("b")));
    }

    [Fact]
    public async Task A_job_with_a_backlog_still_notices_a_new_value_and_reports_its_saves()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        int handledWithOldValue = 0;
        room.Handle = (job, delivery) =>
        {
            handledWithOldValue += 1 - job.Value;
            return Mailroom.Count(job, delivery);
        };
        room.Together(2_000, i => room.Concurrent.EnqueueAsync("a", new Note($"{i}")));

        await room.Jobs.PutAsync("a", 1);
        await room.WaitAsync(30);

        Assert.InRange(handledWithOldValue, 1, 500);
        Assert.Equal(2_000, await room.CountedAsync());
        Assert.NotNull((await room.Jobs.GetStatusAsync("a"))!.SavedAt);
    }

    [Fact]
    public async Task A_declared_job_takes_a_command_in_the_first_moment_of_its_process()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o
            .AddJobs<int>("boxes", job => job.ReceiveAsync(), jobs => jobs.Declare("a", 0)).AddMessage<Note>());

        Assert.True(await cluster.Members[0].Jobs<int>().EnqueueAsync("a", new Note("x")));
    }

    [Fact]
    public async Task Commands_continue_after_etcd_was_restored_to_an_earlier_segment()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.Jobs.EnqueueAsync("a", new Note("kept"));
        await room.WaitAsync(1);
        long backup = room.Cluster.Etcd.Revision;
        for (int i = 0; i < 100; i++)
        {
            await room.Jobs.EnqueueAsync("a", new Note("lost"));
        }

        await room.WaitAsync(1);
        room.Cluster.Etcd.RestoreBackup(backup);
        await room.WaitAsync(60);
        await room.Jobs.EnqueueAsync("a", new Note("new"));
        await room.WaitAsync(5);

        Assert.Equal(("new", 2), (room.Texts[^1], await room.CountedAsync()));
    }
}
