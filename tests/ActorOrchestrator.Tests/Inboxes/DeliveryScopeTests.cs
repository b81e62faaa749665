using ActorOrchestrator.Tests.Jobs;
using Akka.Actor;

namespace ActorOrchestrator.Tests.Inboxes;

/// <summary>
/// Goal: only the saves and failures of a delivery's own work count against it.
/// Method: a real actor runs the steps that each test gives it, as its handler or as other work.
/// </summary>
public sealed class DeliveryScopeTests
{
    [Theory]
    [InlineData("handler")]
    [InlineData("task")]
    [InlineData("piped message")]
    public async Task A_save_of_its_own_work_keeps_a_failed_command_from_being_applied_again(string where)
    {
        await using JobService service = await StartAsync((job, self, delivery) =>
        {
            if (where is "handler")
            {
                return SaveAndThrowAsync();
            }

            Task work = where is "task" ? SaveAndThrowAsync() : RealTime.DelayAsync(TimeSpan.FromMilliseconds(1));
            _ = work.PipeTo(self, success: () => new Step(SaveAndThrowAsync));
            return Task.CompletedTask;

            async Task SaveAndThrowAsync()
            {
                await RealTime.DelayAsync(TimeSpan.FromMilliseconds(20)).ConfigureAwait(false);
                await job.SaveAsync(job.LastCheckpoint + 100);
                throw new IOException("no receipt");
            }
        });

        await service.Jobs().EnqueueAsync("x", new Add(1));

        InboxEntry dead = Assert.Single((await UntilHandledAsync(service)).Entries);
        Assert.EndsWith("apply it twice. IOException: no receipt", dead.LastError, StringComparison.Ordinal);
        Assert.Equal("100", (await service.Jobs().GetStatusAsync("x"))!.Checkpoint);
    }

    [Theory]
    [InlineData("saves")]
    [InlineData("answers")]
    public async Task A_command_that_was_passed_to_a_child_is_not_applied_again_after_a_save(string child)
    {
        await using JobService service = await StartAsync((job, self, _) =>
        {
            self.Tell(new ForChild(async () =>
            {
                await (child is "saves" ? SaveAsync() : Task.CompletedTask);
                self.Tell(new Step(async () =>
                {
                    await (child is "answers" ? SaveAsync() : Task.CompletedTask);
                    throw new IOException("no receipt");
                }));
            }));
            return Task.CompletedTask;

            Task SaveAsync() => job.SaveAsync(job.LastCheckpoint + 100);
        });

        await service.Jobs().EnqueueAsync("x", new Add(1));

        InboxEntry dead = Assert.Single((await UntilHandledAsync(service)).Entries);
        Assert.EndsWith("apply it twice. IOException: no receipt", dead.LastError, StringComparison.Ordinal);
        Assert.Equal("100", (await service.Jobs().GetStatusAsync("x"))!.Checkpoint);
    }

    [Fact]
    public async Task A_command_that_was_passed_to_a_timer_is_not_applied_again_after_a_save()
    {
        await using JobService service = await StartAsync((_, self, _) =>
        {
            self.Tell(new Do("start a timer"));
            return Task.CompletedTask;
        });

        await service.Jobs().EnqueueAsync("x", new Add(1));

        InboxEntry dead = Assert.Single((await UntilHandledAsync(service)).Entries);
        Assert.True(dead.IsSaved);
        Assert.Equal(1, dead.Attempts);
    }

    [Fact]
    public async Task The_saves_and_failures_of_queries_and_timers_do_not_count_against_an_open_delivery()
    {
        var journal = new Journal();
        IActorRef? actor = null;
        await using JobService service = await StartAsync((job, self, delivery) =>
        {
            actor = self;
            journal.Enqueue($"call {journal.Count + 1} is attempt {delivery.Attempt}");
            return journal.Count == 3 ? job.AcknowledgeAsync(delivery) : Task.CompletedTask;
        });
        await service.Jobs().EnqueueAsync("x", new Add(1));
        await journal.UntilAsync("call 1 is attempt 1");

        await service.Jobs().SendAsync("x", new Do("save and throw"));
        await journal.UntilAsync("call 2 is attempt 1");

        // Another test's TestKit may have left its implicit sender on this thread, which would count as a child.
        actor!.Tell(new Do("start a timer"), ActorRefs.NoSender);

        await journal.UntilAsync("call 3 is attempt 1");
        Assert.Empty((await UntilHandledAsync(service)).Entries);
    }

    [Fact]
    public async Task A_background_save_during_a_failing_handler_does_not_end_the_retries()
    {
        var entered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var provider = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task? background = null;
        await using JobService service = await StartAsync(
            (job, _, delivery) => entered.TrySetResult() ? provider.Task : job.AcknowledgeAsync(delivery),
            construct: job => background ??= Task.Run(async () =>
            {
                await entered.Task;
                await job.SaveAsync(7);
            }));
        await service.Jobs().EnqueueAsync("x", new Add(1));

        await RealTime.UntilAsync(() => background is { IsCompletedSuccessfully: true });
        provider.SetException(new IOException("down"));

        Assert.Empty((await UntilHandledAsync(service)).Entries);
    }

    [Fact]
    public async Task A_stop_waits_for_a_piped_acknowledgement()
    {
        var journal = new Journal();
        await using JobService service = await StartAsync((job, self, delivery) =>
        {
            _ = CallProviderAsync().PipeTo(self, success: () => new Step(() => job.SaveAsync(100, delivery)));
            journal.Enqueue("begun");
            return Task.CompletedTask;

            async Task CallProviderAsync()
            {
                await Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await RealTime.DelayAsync(TimeSpan.FromMilliseconds(300));
            }
        });
        await service.Jobs().EnqueueAsync("x", new Add(1));
        await journal.UntilAsync("begun");

        await service.Jobs().PauseAsync("x");

        Assert.Equal("100", (await service.UntilAsync("x", job => job.State is JobState.Paused)).Checkpoint);
    }

    [Fact]
    public async Task A_reminder_that_is_cancelled_in_the_stash_does_not_fire()
    {
        await using JobService service = await StartAsync((job, _, delivery) => job.AcknowledgeAsync(delivery));
        await service.Jobs().ScheduleAsync("x", "fee", new Do("stash"), RealTime.Clock.GetUtcNow());
        await service.Journal.UntilAsync("stashed");
        service.Journal.Released.SetResult();

        await service.Jobs().SendAsync("x", new Do("wait and cancel"));
        await service.Jobs().EnqueueAsync("x", new Add(1));

        await UntilHandledAsync(service);
        Assert.Equal(["stashed"], service.Journal);
    }

    [Fact]
    public async Task A_permanent_failure_makes_a_dead_letter_in_the_first_attempt()
    {
        await using JobService service = await StartAsync((_, _, _) => throw new PermanentFailureException("expired"));

        await service.Jobs().EnqueueAsync("x", new Add(1));

        Assert.Equal(1, Assert.Single((await UntilHandledAsync(service)).Entries).Attempts);
    }

    [Theory]
    [InlineData("wait and cancel")]
    [InlineData("wait")]
    public async Task A_due_reminder_that_is_cancelled_while_the_actor_is_busy_does_not_fire(string work)
    {
        var delivered = new Journal();
        await using JobService service = await StartAsync((job, _, delivery) =>
        {
            delivered.Enqueue(delivery.ReminderName ?? "command");
            return job.AcknowledgeAsync(delivery);
        });
        await service.Jobs().SendAsync("x", new Do(work));
        await service.Jobs().ScheduleAsync("x", "fee", new Add(1), RealTime.Clock.GetUtcNow());
        await service.Jobs().EnqueueAsync("x", new Sum(0, "a type that cannot be decoded"));
        await service.Jobs().EnqueueAsync("x", new Add(2));

        // Gives the reminder time to reach the actor's queue. The result must be the same if it has not.
        await RealTime.DelayAsync(TimeSpan.FromMilliseconds(500));
        if (work is "wait")
        {
            // The first command fails without the actor, which shows that the owner has passed the reminder.
            await service.Jobs().CancelReminderAsync("x", "fee");
            await RealTime.UntilAsync(async () => await service.Jobs().GetInboxAsync("x") is { DeadLetters: 1 });
        }

        service.Journal.Released.SetResult();
        await UntilHandledAsync(service);
        Assert.Equal(["command"], delivered);
    }

    private static async Task<JobService> StartAsync(
        Func<IJob<string, long>, IActorRef, IDelivery, Task> handle, Action<IJob<string, long>>? construct = null)
    {
        JobService? service = null;
        service = await JobService.StartAsync(o => o
            .AddJobProps<string, long>(
                "accounts", job => Props.Create(() => new Scripted(job, service!.Journal, handle, construct)), jobs =>
                {
                    jobs.MaxDeliveries = 3;
                    jobs.StopTimeout = TimeSpan.FromMinutes(10);
                    jobs.RedeliveryDelay = TimeSpan.FromMilliseconds(10);
                    jobs.RestartDelay = TimeSpan.FromMilliseconds(10);
                })
            .AddMessage<Add>().AddMessage<Do>().AddMessage("Sum", new Undecodable()));
        await service.Jobs().PutAsync("x", "v");
        return service;
    }

    private static async Task<InboxStatus> UntilHandledAsync(JobService service)
    {
        await RealTime.UntilAsync(async () => await service.Jobs().GetInboxAsync("x") is { Commands: 0 });
        return (await service.Jobs().GetInboxAsync("x"))!;
    }

    private sealed record Step(Func<Task> Run);

    private sealed record ForChild(Func<Task> Run);

    private sealed class Child : ReceiveActor
    {
        public Child() => Receive<ForChild>(work => RunTask(work.Run));
    }

    private sealed class Undecodable : ICodec<Sum>
    {
        public void Write(Sum value, System.Buffers.IBufferWriter<byte> to)
        {
        }

        public Sum Read(ReadOnlySpan<byte> from) => throw new FormatException();
    }

    private sealed class Scripted : ReceiveActor, IWithTimers, IWithStash
    {
        public Scripted(
            IJob<string, long> job, Journal journal, Func<IJob<string, long>, IActorRef, IDelivery, Task> handle,
            Action<IJob<string, long>>? construct)
        {
            construct?.Invoke(job);
            Receive<ForChild>(work => Context.ActorOf(Props.Create<Child>()).Tell(work));
            Receive<Delivery<Do>>(_ =>
            {
                Stash.Stash();
                journal.Enqueue("stashed");
            });
            Receive<IDelivery>(delivery => RunTask(() => handle(job, Self, delivery)));
            Receive<Step>(step => RunTask(step.Run));
            Receive<Do>(
                work => work.What is "start a timer",
                _ => Timers.StartSingleTimer("t", new Do("save and throw"), TimeSpan.FromMilliseconds(1)));
            Receive<Do>(work => RunTask(async () =>
            {
                if (work.What is "save and throw")
                {
                    await job.SaveAsync(7);
                    throw new IOException("unrelated");
                }

                await journal.Released.Task;
                if (work.What is "wait and cancel")
                {
                    _ = job.CommitAsync(new JobChanges().CancelReminder("fee"));
                    Stash.UnstashAll();
                }
            }));
        }

        public IStash Stash { get; set; } = null!;

        public ITimerScheduler Timers { get; set; } = null!;

        // A timer that was running before a delivery must not make the delivery responsible for timers.
        protected override void PreStart() => Timers.StartSingleTimer("earlier", "never", TimeSpan.FromDays(1));
    }
}
