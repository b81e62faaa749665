using Akka.Actor;
using Akka.Event;
using Akka.TestKit.Xunit2;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>
/// Goal: an actor meets in a <see cref="TestJob{TValue, TCheckpoint}"/> what it meets in a real job.
/// Method: one actor under Akka's TestKit.
/// </summary>
public sealed class TestJobTests() : TestKit(RealTime.TestKitSettings("akka.loglevel = OFF"))
{
    private readonly Journal _journal = new();

    [Fact]
    public async Task An_actor_that_is_asked_to_stop_can_save_and_loses_the_job_when_it_has_ended()
    {
        (TestJob<string, long> job, IActorRef actor) = Start(checkpoint: 41);
        actor.Tell("count", TestActor);
        await ExpectMsgAsync(42L);

        job.AskToStop();

        Assert.True(job.Stopping.IsCancellationRequested);
        await RealTime.UntilAsync(() => !job.IsHeld);
        Assert.Equal([42], job.Saves);
        Assert.Equal(41, job.Checkpoint);
    }

    [Fact]
    public async Task A_job_that_finishes_says_so_and_its_actor_is_asked_to_stop()
    {
        (TestJob<string, long> job, IActorRef actor) = Start();

        job.Finish();

        await RealTime.Expect(actor.WatchAsync(), "the actor stops");
        Assert.True(job.IsFinished);
    }

    [Fact]
    public async Task A_job_that_is_lost_refuses_saves_and_its_actor_is_stopped()
    {
        (TestJob<string, long> job, IActorRef actor) = Start();

        job.Lose();

        var refusal = await Assert.ThrowsAsync<OperationCanceledException>(() => job.SaveAsync(1));
        Assert.StartsWith("AO-JOB-0310", refusal.Message, StringComparison.Ordinal);
        Assert.True(!job.IsHeld && job.Lost.IsCancellationRequested && job.Stopping.IsCancellationRequested);
        await RealTime.Expect(actor.WatchAsync(), "the actor stops");
        Assert.Empty(job.Saves);
    }

    [Fact]
    public async Task An_actor_that_throws_goes_on_from_its_last_save()
    {
        (_, IActorRef actor) = Start();

        Array.ForEach(["count", "save", "count", "throw"], order => actor.Tell(order, ActorRefs.Nobody));
        actor.Tell("count", TestActor);

        await ExpectMsgAsync(2L);
    }

    [Fact]
    public async Task A_constructor_that_throws_is_logged_as_Akka_logs_it()
    {
        var job = TestJob.OfLeader();
        job.Options.MaxAttempts = 1;
        Sys.EventStream.Subscribe(TestActor, typeof(Error));

        job.Start<Unconstructible>(Sys);

        var failure = Assert.IsType<ActorInitializationException>((await ExpectMsgAsync<Error>()).Cause);
        Assert.IsType<FormatException>(failure.InnerException);
    }

    [Fact]
    public async Task An_actor_is_told_of_a_new_value()
    {
        (TestJob<string, long> job, IActorRef actor) = Start();

        job.Change("new");

        await actor.Ask<long>("count", RealTime.Patience);
        Assert.Contains("is now new", _journal);
    }

    [Fact]
    public async Task A_leaders_actor_that_does_not_handle_the_request_to_stop_is_stopped()
    {
        var job = TestJob.OfLeader();
        IActorRef actor = job.Start<Echo>(Sys);

        job.AskToStop();

        await RealTime.Expect(actor.WatchAsync(), "the actor stops");
        Assert.Throws<InvalidOperationException>(() => job.Start<Echo>(Sys));
    }

    [Fact]
    public async Task A_save_is_a_copy_and_one_that_is_too_large_is_refused()
    {
        var job = new TestJob<string, List<string>>("value");
        List<string> done = ["a"];

        await job.SaveAsync(done);
        done.Add(new string('b', 300_000));

        Assert.Equal("AO-JOB-0302", (await Assert.ThrowsAsync<JobException>(() => job.SaveAsync(done))).Code);
        Assert.Equal(["a"], Assert.Single(job.Saves));
    }

    // The helper is in this assembly, because it would keep every other actor of its process from being stopped early.
    [Fact]
    public async Task An_actor_that_recognizes_the_stop_message_in_another_class_gets_its_time()
    {
        var job = new TestJob<string, long>("value");
        job.Options.StopTimeout = RealTime.Patience;
        IActorRef actor = job.Start<Flusher>(Sys);

        job.AskToStop();

        await RealTime.Expect(actor.WatchAsync(), "the actor stops");
        Assert.Equal([42], job.Saves);
    }

    private static bool IsStop(object message) => message is StopJob;

    private (TestJob<string, long> Job, IActorRef Actor) Start(long checkpoint = 0)
    {
        var job = new TestJob<string, long>("old", checkpoint)
        {
            Services = new ServiceCollection().AddSingleton(_journal).BuildServiceProvider(),
        };
        return (job, job.Start<Counter>(Sys));
    }

    private sealed class Unconstructible : ReceiveActor
    {
        public Unconstructible() => throw new FormatException("The settings are wrong.");
    }

    private sealed class Flusher(IJob<string, long> job) : UntypedActor, IWithTimers
    {
        public ITimerScheduler Timers { get; set; } = null!;

        protected override void OnReceive(object message)
        {
            if (IsStop(message))
            {
                Timers.StartSingleTimer("flush", "flushed", TimeSpan.FromSeconds(2));
                return;
            }

            _ = job.SaveAsync(42);
            Context.Stop(Self);
        }
    }
}
