using System.Diagnostics;
using ActorOrchestrator.Tests.Jobs;
using Akka.Actor;

namespace ActorOrchestrator.Tests.Inboxes;

/// <summary>
/// Goal: a durable command changes the state of an actor exactly once, whatever the actor does with its delivery.
/// Method: hosts with real actor systems on the embedded etcd. The simulation has the rules of the inbox itself.
/// </summary>
public sealed class DurableActorTests
{
    [Theory]
    [InlineData("throw", Directive.Restart, "InvalidOperationException: boom")]
    [InlineData("throw", Directive.Resume, "InvalidOperationException: boom")]
    [InlineData("throw later", Directive.Escalate, "InvalidOperationException: boom")]
    [InlineData("forget", Directive.Restart, "was not acknowledged within")]
    [InlineData("stop", Directive.Restart, "The actor has stopped without being asked")]
    [InlineData("send to nobody", Directive.Resume, "There is no job accounts/nobody")]
    public async Task A_failed_delivery_is_repeated_on_the_stored_state(string fault, Directive directive, string error)
    {
        await using JobService service = await StartAsync(jobs =>
        {
            (jobs.Decider, jobs.AcknowledgeTimeout) = (_ => directive, TimeSpan.FromMilliseconds(500));
        });

        await service.Jobs().EnqueueAsync("x", new Charge(1));
        await service.Jobs().EnqueueAsync("x", new Charge(10, fault));
        await service.Jobs().EnqueueAsync("x", new Charge(100));

        await UntilEmptyAsync(service);
        Assert.Equal("111", (await service.Jobs().GetStatusAsync("x"))!.Checkpoint);
        Assert.Single(service.Journal, line => line.Contains(error, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("stash")]
    [InlineData("acknowledge later")]
    [InlineData("throw after the save")]
    public async Task A_delivery_is_not_repeated_if_the_actor_acknowledges_it_in_another_way(string way)
    {
        await using JobService service = await StartAsync();

        await service.Jobs().EnqueueAsync("x", new Charge(10, way));
        await service.Jobs().EnqueueAsync("x", new Charge(100));

        await UntilEmptyAsync(service);
        Assert.Equal("110", (await service.Jobs().GetStatusAsync("x"))!.Checkpoint);
        Assert.Empty(service.Journal);
    }

    [Fact]
    public async Task A_command_without_a_handler_becomes_a_dead_letter_that_names_the_missing_handler()
    {
        await using JobService service = await StartAsync(jobs => jobs.MaxDeliveries = 2);

        await service.Jobs().EnqueueAsync("x", new Add(1));
        await service.Jobs().EnqueueAsync("x", new Charge(5));

        InboxEntry dead = Assert.Single((await UntilEmptyAsync(service)).Entries);
        Assert.Contains("Add ReceiveAsync<Delivery<Add>>", dead.LastError, StringComparison.Ordinal);
        Assert.Equal("5", (await service.Jobs().GetStatusAsync("x"))!.Checkpoint);
    }

    [Fact]
    public async Task A_delivery_that_waits_in_the_mailbox_at_a_move_is_delivered_once_and_is_no_failure()
    {
        await using JobService service = await StartAsync(jobs => jobs.StopTimeout = TimeSpan.FromMilliseconds(200));
        await service.Jobs().EnqueueAsync("x", new Charge(1, "stash for good"));
        await service.Journal.UntilAsync("stashed on a");

        await service.AddAsync("b");
        await service.StopAsync("a");

        await UntilEmptyAsync(service, "b");
        Assert.Equal("1", (await service.Jobs("b").GetStatusAsync("x"))!.Checkpoint);
        Assert.Equal(["stashed on a"], service.Journal);
    }

    [Fact]
    public async Task The_handler_continues_the_trace_of_the_sender()
    {
        await using JobService service = await StartAsync();
        using Activity request = new Activity("request").Start();

        await service.Jobs().EnqueueAsync("x", new Charge(1, "trace"));

        await service.Journal.UntilAsync($"trace {request.TraceId}");
    }

    private static async Task<JobService> StartAsync(Action<JobOptions<string>>? configure = null)
    {
        JobService service = await JobService.StartAsync(o => o
            .AddJobs<Account, string, long>("accounts", jobs =>
            {
                jobs.RedeliveryDelay = jobs.RestartDelay = TimeSpan.FromMilliseconds(10);
                configure?.Invoke(jobs);
            })
            .AddMessage<Charge>().AddMessage<Add>());
        await service.Jobs().PutAsync("x", "v");
        return service;
    }

    private static async Task<InboxStatus> UntilEmptyAsync(JobService service, string member = "a")
    {
        InboxStatus? inbox = null;
        await RealTime.UntilAsync(
            async () => (inbox = await service.Jobs(member).GetInboxAsync("x")) is { Commands: 0 },
            () => $"{inbox?.Entries.FirstOrDefault()}");
        return inbox!;
    }

    /// <summary>Its first delivery is handled in the given way.</summary>
    internal sealed record Charge(long Cents, string Way = "");

    private sealed class Account : ReceiveActor, IWithStash
    {
        private readonly IJob<string, long> _job;
        private readonly Journal _journal;
        private long _balance;
        private bool _hasStashed;

        public Account(IJob<string, long> job, Journal journal)
        {
            (_job, _journal, _balance) = (job, journal, job.Checkpoint);
            Receive<Delivery<Charge>>(delivery => RunTask(() => OnChargeAsync(delivery)));
            Receive<Action>(action => action());
            Receive<StopJob>(_ => Context.Stop(Self));
        }

        public IStash Stash { get; set; } = null!;

        private async Task OnChargeAsync(Delivery<Charge> delivery)
        {
            string way = delivery.Attempt == 1 ? delivery.Message.Way : "";
            if (delivery.LastError is { } error)
            {
                _journal.Enqueue(error);
            }

            if (TryStash(way))
            {
                return;
            }

            _balance += delivery.Message.Cents;
            switch (way)
            {
                case "throw":
                    throw new InvalidOperationException("boom");
                case "throw later":
                    await Task.Yield();
                    throw new InvalidOperationException("boom");
                case "forget":
                    return;
                case "stop":
                    Self.Tell(PoisonPill.Instance);
                    return;
                case "send to nobody":
                    await _job.SaveAsync(_balance, new JobChanges().Acknowledge(delivery)
                        .Enqueue("accounts", "nobody", new Charge(1)));
                    return;
                case "acknowledge later":
                    Self.Tell(new Action(() => _ = _job.SaveAsync(_balance, delivery)));
                    return;
                case "throw after the save":
                    _ = _job.SaveAsync(_balance, delivery);
                    throw new InvalidOperationException("boom");
                case "trace":
                    _journal.Enqueue($"trace {Activity.Current?.TraceId}");
                    break;
            }

            await _job.SaveAsync(_balance, acknowledge: delivery);
        }

        private bool TryStash(string way)
        {
            if (way is "stash" && !_hasStashed)
            {
                _hasStashed = true;
                Stash.Stash();
                Self.Tell(new Action(Stash.UnstashAll));
                return true;
            }

            if (way is "stash for good" && _job.MemberId is "a")
            {
                Stash.Stash();
                _journal.Enqueue("stashed on a");
                return true;
            }

            return false;
        }
    }
}
