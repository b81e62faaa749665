using ActorOrchestrator.Runtime;
using ActorOrchestrator.Testing.Virtual;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;

namespace ActorOrchestrator.Tests.Runtime;

/// <summary>
/// Goal: the scheduler keeps the promises of Akka's own, and does not wake while nothing is due.
/// Method: virtual time; tasks note their name and the second at which they run.
/// </summary>
public sealed class TicklessSchedulerTests : ICanTell
{
    private readonly VirtualTime _time = new();
    private readonly List<string> _ran = [];
    private readonly IScheduler _scheduler;

    public TicklessSchedulerTests() => _scheduler = new TicklessScheduler(Config.Empty, NoLogger.Instance, _time);

    [Fact]
    public void Tasks_run_at_their_times_and_equals_in_the_order_of_their_adding()
    {
        Once("never", TimeSpan.MaxValue);
        Once("far", TimeSpan.FromDays(100));
        Once("b", Seconds(5));
        Once("c", Seconds(5));
        Once("a", Seconds(2));

        _time.Advance(TimeSpan.FromDays(101));

        Assert.Equal(["a@2", "b@5", "c@5", "far@8640000"], _ran);
    }

    [Fact]
    public void It_sleeps_until_the_next_task_and_for_ever_without_one()
    {
        Once("a", Seconds(60));
        Assert.Equal(Seconds(60), _time.NextDue);

        _time.Advance(Seconds(60));

        Assert.Null(_time.NextDue);
    }

    [Fact]
    public void A_task_repeats_until_it_is_cancelled()
    {
        ICancelable repeating = _scheduler.ScheduleTellRepeatedlyCancelable(Seconds(1), Seconds(2), this, "a", null);
        _time.Advance(Seconds(4));

        repeating.Cancel();
        _scheduler.ScheduleTellOnce(Seconds(1), this, "cancelled before", null, repeating);
        _time.Advance(Seconds(10));

        Assert.Equal(["a@1", "a@3"], _ran);
    }

    [Fact]
    public void A_task_that_throws_is_not_repeated_and_stops_no_other()
    {
        _scheduler.Advanced.ScheduleRepeatedly(Seconds(1), Seconds(1), () =>
        {
            Note("bad");
            throw new InvalidOperationException();
        });
        Once("good", Seconds(3));

        _time.Advance(Seconds(10));

        Assert.Equal(["bad@1", "good@3"], _ran);
    }

    [Fact]
    public void At_the_end_actions_run_messages_are_dropped_and_new_tasks_are_refused()
    {
        _scheduler.Advanced.ScheduleOnce(Seconds(1), () => Note("action"));
        Once("message", Seconds(1));

        ((IDisposable)_scheduler).Dispose();
        _time.Advance(Seconds(10));

        Assert.Equal(["action@0"], _ran);
        Assert.Throws<SchedulerException>(() => Once("late", Seconds(1)));
    }

    [Fact]
    public async Task The_actor_system_of_an_orchestrator_uses_it()
    {
        var system = ActorSystem.Create("own", ActorOrchestratorExtensions.OwnSystem);
        await system.Terminate();

        Assert.IsType<TicklessScheduler>(system.Scheduler);
    }

    void ICanTell.Tell(object message, IActorRef? sender) => Note(message);

    private static TimeSpan Seconds(int count) => TimeSpan.FromSeconds(count);

    private void Note(object what) => _ran.Add($"{what}@{(long)_time.Elapsed.TotalSeconds}");

    private void Once(string message, TimeSpan after) => _scheduler.ScheduleTellOnce(after, this, message, null);
}
