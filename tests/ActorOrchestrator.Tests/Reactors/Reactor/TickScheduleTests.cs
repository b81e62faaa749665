using ActorOrchestrator.Reactors.Reactor;

namespace ActorOrchestrator.Tests.Reactors.Reactor;

/// <summary>
/// Goal: a tick is due at the right time and for the right reason.
/// Method: the schedule alone, with times as values.
/// </summary>
public sealed class TickScheduleTests
{
    private readonly TickSchedule _schedule =
        new(new ReactorOptions { Advanced = { IdleTickInterval = TimeSpan.FromSeconds(10) } });

    [Fact]
    public void Starting_a_tick_uses_up_its_reasons()
    {
        _schedule.IsRequested = true;
        Assert.Equal(TickReasons.First | TickReasons.Requested, _schedule.Reasons(TimeSpan.Zero, false, false));

        _schedule.Start(TimeSpan.Zero);

        Assert.Equal(TickReasons.None, _schedule.Reasons(TimeSpan.Zero, false, false));
    }

    [Fact]
    public void The_idle_interval_counts_from_the_last_tick()
    {
        _schedule.Start(TimeSpan.FromSeconds(3));

        Assert.Equal(TickReasons.None, _schedule.Reasons(TimeSpan.FromSeconds(12), false, false));
        Assert.Equal(TickReasons.Timer, _schedule.Reasons(TimeSpan.FromSeconds(13), false, false));
    }

    [Fact]
    public void The_earliest_reason_sets_the_due_time()
    {
        _schedule.Succeed(TimeSpan.Zero, TimeSpan.FromSeconds(4));

        Assert.Equal(TimeSpan.FromSeconds(4), _schedule.DueAt(TimeSpan.FromSeconds(5)));
        Assert.Equal(TimeSpan.FromSeconds(2), _schedule.DueAt(TimeSpan.FromSeconds(2)));
    }

    [Fact]
    public void A_negative_requeue_delay_is_raised_to_the_minimum()
    {
        _schedule.Succeed(TimeSpan.Zero, TimeSpan.MinValue);

        Assert.Equal(Limits.RequeueMin, _schedule.DueAt(null));
    }

    [Fact]
    public void A_series_of_faults_dates_from_the_first_one_after_a_success()
    {
        _schedule.Fail(TimeSpan.FromSeconds(1));
        _schedule.Succeed(TimeSpan.FromSeconds(2), null);

        _schedule.Fail(TimeSpan.FromSeconds(3));
        _schedule.Fail(TimeSpan.FromSeconds(4));

        Assert.Equal((2, TimeSpan.FromSeconds(3)), (_schedule.Faults, _schedule.FaultsSince));
    }
}
