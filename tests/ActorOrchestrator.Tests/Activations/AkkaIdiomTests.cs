using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Tests.Hosting;
using ActorOrchestrator.Tests.Jobs;
using Akka;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Hosting;
using Akka.Persistence;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Activations;

/// <summary>
/// Goal: what Akka.NET developers write for any actor also works for a job.
/// Method: hosts with real actor systems. Stop timeouts and backoffs are so long that waiting for one fails the test.
/// </summary>
public sealed class AkkaIdiomTests
{
    private const string Remote = """
        akka.loglevel = OFF
        akka.actor.provider = remote
        akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
        """;

    [Theory]
    [InlineData(typeof(Machine), true)]
    [InlineData(typeof(Untyped), true)]
    [InlineData(typeof(Ledger), false)]
    public async Task An_actor_that_drops_the_stop_message_silently_gets_its_timeout_and_a_warning(
        Type actor, bool isSilent)
    {
        await using JobService service = await JobService.StartAsync(o => o.AddMessage<Add>().AddMessage<Sum>()
            .AddJobProps<string>(
                "work", _ => Props.Create(actor), jobs => jobs.StopTimeout = TimeSpan.FromSeconds(isSilent ? 2 : 600)));
        await service.Jobs().PutAsync("x", "v");
        Assert.Equal(7, (await service.Jobs().AskAsync<Sum>("x", new Add(7))).Total);

        await service.Jobs().PauseAsync("x");

        Assert.Equal(0, (await service.UntilAsync("x", job => job.State is JobState.Paused)).Restarts);
        Assert.Equal(isSilent, service.Log.Of(304).Count > 0);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_untyped_actor_that_handles_the_stop_message_gets_its_time(bool isInChild)
    {
        var journal = new Journal();
        var slow = Props.Create(() => new SlowToStop(journal));
        await using JobService service = await StartAsync(_ => isInChild ? Props.Create(() => new Parent(slow)) : slow);
        await service.Jobs().SendAsync("x", new Add(1));

        await service.Jobs().PauseAsync("x");

        await service.UntilAsync("x", job => job.State is JobState.Paused);
        Assert.Equal(["flushed"], journal);
    }

    [Fact]
    public async Task A_kind_can_have_its_own_stop_message()
    {
        await using JobService service =
            await JobService.StartAsync(o => Adder.AddTo(o, jobs => jobs.StopMessage = PoisonPill.Instance));
        await service.PutAsync("x", "v", "a");

        await service.Jobs().PauseAsync("x");

        await service.Journal.UntilAsync("x disposed");
        Assert.DoesNotContain("x saved 0", service.Journal);
    }

    [Fact]
    public async Task A_persistent_actor_keeps_the_commands_that_it_has_stashed_when_it_fails()
    {
        await using JobService service = await StartAsync(_ => Props.Create<Ledger>());

        Task<Sum>[] replies =
            [.. Enumerable.Range(0, 30).Select(i => service.Jobs().AskAsync<Sum>("x", new Add(i == 10 ? -1 : 1)))];

        await Assert.ThrowsAsync<JobException>(() => replies[10]);
        Assert.Equal(29, (await replies[^1]).Total);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_persistent_actor_with_a_backlog_stops_between_two_events_and_keeps_the_order(bool handlesStop)
    {
        var journal = new Journal();
        await using JobService service = await JobService.StartAsync(o => o.AddMessage<Add>().AddMessage<Sum>()
            .AddJobProps<string>(
                "work", job => handlesStop
                    ? Props.Create(() => new StoppableSlowLedger(job, journal))
                    : Props.Create(() => new SlowLedger(job, journal)),
                jobs => jobs.StopTimeout = TimeSpan.FromSeconds(12)));
        await service.Jobs().PutAsync("x", "v");
        await Task.WhenAll(Enumerable.Range(0, 200).Select(i => service.Jobs().SendAsync("x", new Add(i))));

        await service.Jobs().PutAsync("x", "fast");

        await journal.UntilAsync("199");
        Assert.Equal(Enumerable.Range(0, 200).Select(i => $"{i}"), journal.Where(line => line is not "stopped"));
        Assert.InRange(journal.ToList().IndexOf("stopped"), 0, 199);
    }

    [Fact]
    public async Task A_bounded_Akka_mailbox_drops_no_accepted_message()
    {
        var system = ActorSystem.Create("test", """
            akka.loglevel = OFF
            small.mailbox-type = "Akka.Dispatch.BoundedMailbox"
            small { mailbox-capacity = 2, mailbox-push-timeout-time = 0s }
            """);
        try
        {
            IActorRef job = TestJob.Of("v").Start(system, _ => Props.Create<Untyped>().WithMailbox("small"));

            Sum[] replies =
                await Task.WhenAll(Enumerable.Range(0, 50).Select(i => job.Ask<Sum>(new Add(i), RealTime.Patience)));

            Assert.Equal(49, replies[^1].Total);
        }
        finally
        {
            await system.Terminate();
        }
    }

    [Fact]
    public async Task The_failure_of_a_child_waits_for_the_running_handler_and_is_not_blamed_on_its_message()
    {
        var journal = new Journal();
        await using JobService service = await StartAsync(_ => Props.Create(() => new Escalating(journal)));

        await service.Jobs().SendAsync("x", new Add(1));

        JobStatus status = await service.UntilAsync("x", job => job.State is JobState.Retrying);
        Assert.Equal(("ActorKilledException: Kill", "left"), (status.LastError, Assert.Single(journal)));
    }

    [Fact]
    public async Task The_actor_of_a_reactor_finishes_its_handler_when_its_tree_is_stopped()
    {
        var journal = new Journal();
        await using JobService service = await JobService.StartAsync(
            o => o.AddReactorActor("slow", Hosts.Prefix, _ => Props.Create(() => new SlowReactor(journal))));
        await journal.UntilAsync("entered");

        await service.Orchestrator().AskAsync(new OrchestratorProtocol.Drain { Force = true });
        await RealTime.DelayAsync(TimeSpan.FromMilliseconds(200));
        journal.Released.SetResult();

        await journal.UntilAsync("left");
    }

    [Theory]
    [InlineData(typeof(Introspective), "", "Introspective")]
    [InlineData(typeof(Demanding), "priority", "ActorBase")]
    public async Task An_actor_keeps_its_type_for_its_log_unless_it_requires_a_queue(
        Type actor, string mailbox, string expected)
    {
        var system = ActorSystem.Create(
            "test", $"akka.loglevel = OFF\npriority.mailbox-type = \"{typeof(Priority).AssemblyQualifiedName}\"");
        try
        {
            IActorRef job = TestJob.Of("v").Start(system, _ => Props.Create(actor).WithMailbox(mailbox));

            Assert.Equal(expected, (await job.Ask<Sum>(new Add(0), RealTime.Patience)).Member);
        }
        finally
        {
            await system.Terminate();
        }
    }

    [Fact]
    public async Task Wrong_Props_fail_only_their_own_job()
    {
        await using JobService service = await StartAsync(
            job => job.Id is "x" ? Props.Create<Untyped>().WithDispatcher("missing") : Props.Create<Introspective>());
        await service.Jobs().PutAsync("y", "v");

        JobStatus status = await service.UntilAsync("x", job => job.State is JobState.Retrying);

        Assert.Contains("Dispatcher [missing]", status.LastError, StringComparison.Ordinal);
        Assert.Equal(new Sum(0, nameof(Introspective)), await service.Jobs().AskAsync<Sum>("y", new Add(1)));
    }

    [Fact]
    public async Task A_reference_and_a_forwarded_message_work_across_Akka_Remote()
    {
        var other = (ExtendedActorSystem)ActorSystem.Create("other", Remote);
        other.ActorOf(Props.Create<Untyped>(), "adder");
        string far = $"{other.Provider.DefaultAddress}/user/adder";
        using IHost host = Hosts.Build(services => services.AddInMemoryEtcd().AddOrchestrators().AddAkka(
            "app", akka => akka.AddHocon(Remote, HoconAddMode.Prepend).WithOrchestrator("app", o => o.UseEmbeddedEtcd()
                .AddJobProps<string>("relays", _ => Props.Create(() => new Relay(far)), jobs => jobs.Declare("a/ü", ""))
                .AddMessage<Add>().AddMessage<Sum>())));
        try
        {
            await host.StartAsync();
            IJobs<string> jobs = host.Services.GetRequiredService<IJobs<string>>();
            await RealTime.UntilAsync(async () => await jobs.GetStatusAsync("a/ü") is { State: JobState.Running });
            var own = (ExtendedActorSystem)host.Services.GetRequiredService<ActorSystem>();
            IActorRef remote = other.Provider.ResolveActorRef(
                jobs.RefOf("a/ü").Path.ToSerializationFormatWithAddress(own.Provider.DefaultAddress));

            Assert.Equal(1, (await jobs.AskAsync<Sum>("a/ü", new Add(1), RealTime.Patience)).Total);
            Assert.Equal(2, (await jobs.RefOf("a/ü").Ask<Sum>(new Add(2), RealTime.Patience)).Total);
            Assert.Equal(3, (await remote.Ask<Sum>(new Add(3), RealTime.Patience)).Total);
            await Assert.ThrowsAsync<JobException>(() => jobs.RefOf("b").Ask<Sum>(new Add(4), RealTime.Patience));
        }
        finally
        {
            await Task.WhenAll(host.StopAsync(), other.Terminate());
        }
    }

    [Fact]
    public async Task Singleton_messages_arrive_as_their_instance_and_a_broadcast_reaches_each_running_job()
    {
        await using JobService service = await JobService.StartAsync(
            o => o.AddJobs<Pinged, string>("pinged").AddMessage<Ping>().AddMessage<Done>(), "a b");
        foreach ((string id, string member) in new[] { ("x", "a"), ("y", "b"), ("paused", "a") })
        {
            await service.PutAsync(id, "v", member);
        }

        await service.Jobs().PauseAsync("paused");

        Assert.Empty(await service.Jobs().BroadcastAsync(Ping.Instance));
        await RealTime.Eventually(() => Assert.Equal(["x", "y"], service.Journal.Order(StringComparer.Ordinal)));
        Assert.Same(Done.Instance, await service.Jobs().AskAsync<Done>("y", Ping.Instance));
        Assert.Equal(2, (await service.Jobs().BroadcastAsync("not registered")).Count);
    }

    [Fact]
    public async Task Message_types_that_can_never_be_sent_are_refused_at_the_start()
    {
        using IHost host = Hosts.Build(services => services.AddActorOrchestrator("app", o => o.UseEtcd(Hosts.Nowhere())
            .AddJobClient<string>("work").AddMessage<IComparable>().AddMessage<WithReference>().AddMessage<Mismatched>()
            .AddMessage<List<Sum>>().AddMessage<Sum[]>().AddMessage<Guid>().AddMessage<(int, string)>()));

        string told = (await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync())).Message;

        Assert.All(
            (string[])["(3 errors)", "IComparable cannot", "replyTo is of type IActorRef", "each parameter of its"],
            expected => Assert.Contains(expected, told, StringComparison.Ordinal));
    }

    private static async Task<JobService> StartAsync(Func<IJob<string>, Props> props)
    {
        JobService service = await JobService.StartAsync(o => o.AddMessage<Add>().AddMessage<Sum>().AddJobProps(
            "work", props,
            jobs => (jobs.StopTimeout, jobs.RestartDelay) = (TimeSpan.FromMinutes(10), TimeSpan.FromHours(1))));
        await service.Jobs().PutAsync("x", "v");
        return service;
    }

    private sealed record WithReference(IActorRef ReplyTo);

    private sealed class Mismatched(int amount)
    {
        public int Cents => amount;
    }

    private sealed class Ping
    {
        private Ping()
        {
        }

        public static Ping Instance { get; } = new();
    }

    private sealed class Pinged : ReceiveActor
    {
        public Pinged(IJob job, Journal journal) => Receive<Ping>(ping => ping == Ping.Instance, _ =>
        {
            journal.Enqueue(job.Id);
            Sender.Tell(Done.Instance);
        });
    }

    private sealed class Machine : FSM<string, long>
    {
        public Machine()
        {
            StartWith("open", 0);
            When("open", got => got.FsmEvent is Add add ? Stay().Replying(new Sum(add.Number, "")) : null);
            Initialize();
        }
    }

    private sealed class Untyped : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is Add add)
            {
                Sender.Tell(new Sum(add.Number, ""));
            }
        }
    }

    private class Introspective : ReceiveActor
    {
        public Introspective() => Receive<Add>(_ => Sender.Tell(new Sum(0, Context.Props.Type.Name)));
    }

    private sealed class Demanding : Introspective, IRequiresMessageQueue<IMultipleConsumerSemantics>;

    private sealed class Priority(Settings settings, Config config) : UnboundedPriorityMailbox(settings, config)
    {
        protected override int PriorityGenerator(object message) => 0;
    }

    private sealed class Ledger : ReceivePersistentActor
    {
        public Ledger()
        {
            long total = 0;
            Recover<Add>(add => total += add.Number);
            Command<Add>(add => add.Number < 0, _ => throw new InvalidOperationException("negative"));
            Command<Add>(add => Persist(add, _ => Sender.Tell(new Sum(total += add.Number, ""))));
        }

        public override string PersistenceId => "ledger";
    }

    /// <summary>Its backlog outlasts the stop timeout. It says whether it has stopped before it was lost.</summary>
    private class SlowLedger : ReceivePersistentActor
    {
        private readonly IJob _job;
        private readonly Journal _journal;

        public SlowLedger(IJob<string> job, Journal journal)
        {
            (_job, _journal) = (job, journal);
            RecoverAny(_ => { });
            Command<Add>(add => Persist(add, _ => RunTask(async () =>
            {
                await RealTime.DelayAsync(TimeSpan.FromMilliseconds(job.Value is "fast" ? 0 : 100));
                journal.Enqueue($"{add.Number}");
            })));
        }

        public override string PersistenceId => "slow";

        protected override void PostStop() => _journal.Enqueue(_job.IsHeld ? "stopped" : "lost");
    }

    private sealed class StoppableSlowLedger : SlowLedger
    {
        public StoppableSlowLedger(IJob<string> job, Journal journal)
            : base(job, journal) => Command<StopJob>(_ => Context.Stop(Self));
    }

    private sealed class SlowToStop(Journal journal) : UntypedActor, IWithTimers
    {
        public ITimerScheduler Timers { get; set; } = null!;

        protected override void OnReceive(object message)
        {
            if (message is StopJob)
            {
                // Longer than an actor gets that ignores the message.
                Timers.StartSingleTimer("flush", "flushed", TimeSpan.FromSeconds(1.5));
            }
            else if (message is string flushed)
            {
                journal.Enqueue(flushed);
                Context.Stop(Self);
            }
        }
    }

    private sealed class Parent : ReceiveActor
    {
        public Parent(Props props)
        {
            IActorRef child = Context.Watch(Context.ActorOf(props));
            Receive<Terminated>(_ => Context.Stop(Self));
            ReceiveAny(child.Forward);
        }
    }

    private sealed class Relay : ReceiveActor
    {
        public Relay(string path) => ReceiveAny(message => Context.ActorSelection(path).Tell(message, Sender));
    }

    private sealed class Escalating : ReceiveActor
    {
        public Escalating(Journal journal) => Receive<Add>(_ => RunTask(async () =>
        {
            Context.ActorOf(Props.Create<Untyped>()).Tell(Kill.Instance);
            await RealTime.DelayAsync(TimeSpan.FromMilliseconds(300));
            journal.Enqueue("left");
        }));

        protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(_ => Directive.Escalate);
    }

    private sealed class SlowReactor : ReceiveActor
    {
        public SlowReactor(Journal journal) => Receive<ReactorTick>(_ => RunTask(async () =>
        {
            journal.Enqueue("entered");
            await journal.Released.Task;
            journal.Enqueue("left");
        }));
    }
}
