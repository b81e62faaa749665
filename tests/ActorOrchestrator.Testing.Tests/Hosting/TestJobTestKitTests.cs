using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>
/// Goal: a test job works with the dispatchers, filters, timers and clocks that tests use.
/// Method: a <see cref="TestJob{TValue, TCheckpoint}"/> under Akka's TestKit.
/// </summary>
public sealed class TestJobTestKitTests() : TestKit(RealTime.TestKitSettings("akka.loglevel = WARNING"))
{
    private readonly TestJob<string, long> _job = new("ann");

    [Fact]
    public async Task A_save_on_the_calling_thread_dispatcher_is_committed_when_its_call_returns()
    {
        IActorRef actor = _job.Start(
            Sys, job => Props.Create(() => new Worker(job)).WithDispatcher(CallingThreadDispatcher.Id));

        for (long checkpoint = 1; checkpoint <= 20; checkpoint++)
        {
            Assert.True(await RealTime.Expect(actor.Ask<bool>(checkpoint), "the reply"));
        }
    }

    [Theory]
    [InlineData("handler")]
    [InlineData("timer")]
    public async Task A_failure_of_the_handler_or_of_its_timer_fails_the_delivery_and_is_logged_once(string where)
    {
        // The timeout must not be what ends the delivery.
        _job.Options.AcknowledgeTimeout = TimeSpan.FromHours(1);
        _job.Options.MaxAttempts = 1;
        _job.Start<Worker>(Sys);

        await EventFilter.Error().ExpectOneAsync(async () =>
        {
            JobException failure = await Assert.ThrowsAsync<JobException>(() => _job.DeliverAsync(where));
            Assert.IsType<IOException>(failure.InnerException);
        });
    }

    [Fact]
    public async Task A_clock_that_leaps_during_a_call_does_not_fail_it()
    {
        var job = new TestJob<string, long>("ann") { Time = new LeapingClock() };

        Task delivered = job.DeliverAsync(1, "a");

        await job.SaveAsync(1, new JobChanges().Acknowledge((await job.ReceiveAsync())!));
        Assert.True(delivered.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task A_mocked_clock_needs_only_the_time_of_day()
    {
        var job = new TestJob<string, long>("ann") { Time = new MockedClock() };

        _ = job.DeliverAsync(1);

        Assert.Equal(DateTimeOffset.UnixEpoch, (await job.ReceiveAsync())!.StoredAt);
    }

    /// <summary>As a mocking library makes it: what is not set up returns its default.</summary>
    private sealed class MockedClock : TimeProvider
    {
        public override long TimestampFrequency => 0;

        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            null!;
    }

    private sealed class LeapingClock : TimeProvider
    {
        private long _seconds;

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Interlocked.Add(ref _seconds, TimeSpan.SecondsPerHour);
    }

    private sealed class Worker : ReceiveActor, IWithTimers
    {
        public Worker(IJob<string, long> job)
        {
            Receive<long>(checkpoint => Sender.Tell(job.SaveAsync(checkpoint).IsCompletedSuccessfully));
            Receive<Delivery<string>>(
                delivery => delivery.Message is "timer",
                _ => Timers.StartSingleTimer("t", "fail", TimeSpan.FromMilliseconds(1)));
            ReceiveAny(_ => throw new IOException("The provider is down."));
        }

        public ITimerScheduler Timers { get; set; } = null!;
    }
}
