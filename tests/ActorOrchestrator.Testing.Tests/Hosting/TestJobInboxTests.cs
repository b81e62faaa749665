using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>
/// Goal: a test delivers commands and reminders to one actor or method, and sees what its saves commit.
/// Method: a <see cref="TestJob{TValue, TCheckpoint}"/> under Akka's TestKit.
/// </summary>
public sealed class TestJobInboxTests() : TestKit(RealTime.TestKitSettings("akka.loglevel = OFF"))
{
    [Fact]
    public async Task An_actor_commits_its_state_its_commands_and_its_reminder_with_each_acknowledgement()
    {
        var job = new TestJob<string, long>("ann");
        job.Start<Subscription>(Sys);

        await job.DeliverAsync(new Subscribe(900));
        await job.RemindAsync("renew");

        Assert.Equal([900, 1800], job.Saves);
        Assert.Equal(("ledgers", "main", new Bill(900)), job.Commands[^1]);
        Assert.Equal(new Renew(900), job.Reminders["renew"].Message);
    }

    [Fact]
    public async Task A_handler_that_throws_fails_its_delivery_and_the_next_one_meets_the_saved_state()
    {
        var job = new TestJob<string, long>("ann", checkpoint: 5);
        job.Start<Subscription>(Sys);

        (Task bad, Task good) = (job.DeliverAsync(new Subscribe(-1)), job.RemindAsync("renew", new Renew(2)));

        JobException failure = await Assert.ThrowsAsync<JobException>(() => RealTime.Expect(bad, "it fails"));
        await RealTime.Expect(good, "the next one is acknowledged");
        Assert.IsType<ArgumentOutOfRangeException>(failure.InnerException);
        Assert.Equal([7], job.Saves);
        Assert.Equal(1, job.Restarts);
    }

    [Theory]
    [InlineData(42, "no handler")]
    [InlineData("ignored", "not acknowledged")]
    public async Task A_delivery_that_the_actor_does_not_acknowledge_fails(object command, string why)
    {
        var job = new TestJob<string, long>("ann") { Options = { AcknowledgeTimeout = TimeSpan.FromMilliseconds(20) } };
        job.Start<Subscription>(Sys);

        Assert.Contains(why, (await FailureOfAsync(job.DeliverAsync(command))).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_delivery_fails_if_the_actor_cannot_be_created()
    {
        var job = new TestJob<string, long>("ann");
        Task delivered = job.DeliverAsync("count");

        job.Start<Counter>(Sys);

        await Assert.ThrowsAsync<InvalidOperationException>(() => RealTime.Expect(delivered, "it fails"));
    }

    [Fact]
    public async Task Deliveries_to_a_job_that_is_lost_fail()
    {
        var job = new TestJob<string, long>("ann");
        Task waiting = job.DeliverAsync(1L);

        job.Lose();

        Assert.Equal("AO-JOB-0321", (await FailureOfAsync(waiting)).Code);
        Assert.Equal("AO-JOB-0321", (await FailureOfAsync(job.DeliverAsync(2L))).Code);
    }

    [Fact]
    public async Task A_method_receives_until_it_throws_and_continues_from_its_last_save()
    {
        var job = new TestJob<string, long>("ann");
        Task first = job.RunAsync(SumAsync);
        await job.DeliverAsync(3L);

        Assert.IsType<InvalidCastException>((await FailureOfAsync(job.DeliverAsync("four"))).InnerException);
        await Assert.ThrowsAsync<InvalidCastException>(() => first);

        Task second = job.RunAsync(SumAsync);
        await job.DeliverAsync(4L);
        job.AskToStop();
        await RealTime.Expect(second, "the method returns");
        Assert.Equal([3, 7], job.Saves);
    }

    [Fact]
    public async Task A_method_that_receives_again_without_an_acknowledgement_fails_its_delivery()
    {
        var job = new TestJob<string, long>("ann") { Options = { AcknowledgeTimeout = TimeSpan.FromMilliseconds(20) } };
        Task running = job.RunAsync(async own => _ = (await own.ReceiveAsync(), await own.ReceiveAsync()));

        Assert.Equal("AO-JOB-0331", (await FailureOfAsync(job.DeliverAsync(1L))).Code);
        await FailureOfAsync(running);
    }

    [Fact]
    public async Task A_reminder_is_gone_when_it_is_acknowledged_or_cancelled()
    {
        var job = new TestJob<string, long>("ann");
        _ = job.RunAsync(SumAsync);
        await job.CommitAsync(new JobChanges().Schedule("a", 1L, default).Schedule("b", 2L, default));

        await job.RemindAsync("a");
        await job.CommitAsync(new JobChanges().CancelReminder("b"));

        Assert.Empty(job.Reminders);
        Assert.Equal([1], job.Saves);
        await Assert.ThrowsAsync<KeyNotFoundException>(() => job.RemindAsync("b"));
    }

    [Fact]
    public async Task A_save_with_too_many_commands_is_refused_as_a_whole()
    {
        var job = new TestJob<string, long>("ann");
        JobChanges changes = Enumerable.Range(0, 21).Aggregate(new JobChanges(), (all, i) => all.Enqueue("k", "j", i));

        Assert.Equal("AO-JOB-0302", (await Assert.ThrowsAsync<JobException>(() => job.SaveAsync(1, changes))).Code);
        Assert.Equal((0, 0), (job.Saves.Count, job.Commands.Count));
    }

    [Fact]
    public void Each_save_is_committed_when_its_call_returns_and_its_commands_fill_no_inbox()
    {
        var job = new TestJob<string, long>("ann") { Options = { InboxLimit = 10 } };

        for (int i = 1; i <= 300; i++)
        {
            Assert.True(job.SaveAsync(i, new JobChanges().Enqueue("test", job.Id, i)).IsCompletedSuccessfully);
        }

        Assert.Equal(300, job.Saves.Count);
        Assert.Equal(Enumerable.Range(1, 300).Cast<object>(), job.Commands.Select(sent => sent.Command));
        Assert.False(job.ReceiveAsync().IsCompleted);
    }

    [Fact]
    public async Task A_backlog_of_commands_and_reminders_is_delivered_in_the_order_of_the_calls()
    {
        var job = new TestJob<string, long>("ann");
        long[] numbers = [.. Enumerable.Range(1, 300).Select(number => (long)number)];
        Task[] waiting = [.. numbers.Select(n => n % 3 == 0 ? job.RemindAsync("same", n) : job.DeliverAsync(n))];

        _ = job.RunAsync(SumAsync);

        await RealTime.Expect(Task.WhenAll(waiting), "all are acknowledged");
        Assert.Equal(numbers.Select(n => n * (n + 1) / 2), job.Saves);
    }

    private static Task<JobException> FailureOfAsync(Task task) =>
        Assert.ThrowsAsync<JobException>(() => RealTime.Expect(task, "it fails"));

    private static async Task SumAsync(IJob<string, long> job)
    {
        long sum = job.Checkpoint;
        while (await job.ReceiveAsync() is { } delivery)
        {
            await job.SaveAsync(sum += (long)delivery.Message, acknowledge: delivery);
        }
    }
}
