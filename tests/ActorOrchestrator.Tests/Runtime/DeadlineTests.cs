using ActorOrchestrator.Runtime;
using ActorOrchestrator.Testing.Virtual;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Runtime;

/// <summary>
/// Goal: a limit is reached once, at its time, however it was moved before; moving it on costs no reminder.
/// Method: a loop in virtual time that notes each reminder, and whether the limit was reached with it.
/// </summary>
public sealed class DeadlineTests
{
    private readonly VirtualTime _time = new();
    private readonly List<(double Seconds, bool IsReached)> _reminders = [];
    private readonly Deadline<Due> _deadline;

    public DeadlineTests()
    {
        var carrier = new HandCarrier(_time);
        _deadline = new Deadline<Due>(carrier);
        carrier.Carry(new Noting(this));
    }

    [Fact]
    public void A_limit_that_moves_on_keeps_its_reminder_which_then_follows_it()
    {
        Set(after: 10, thenWait: 4);
        Set(after: 10, thenWait: 100);

        Assert.Equal([(10, false), (14, true)], _reminders);
    }

    [Fact]
    public void A_limit_that_moves_closer_is_not_late()
    {
        Set(after: 10, thenWait: 1);
        Set(after: 2, thenWait: 100);

        Assert.Equal([(3, true)], _reminders);
    }

    [Fact]
    public void A_limit_that_was_cleared_is_not_reached_and_the_next_one_is()
    {
        Set(after: 10, thenWait: 1);
        _deadline.Clear();
        _time.Advance(TimeSpan.FromSeconds(19));
        Set(after: 10, thenWait: 100);

        Assert.Equal([(10, false), (30, true)], _reminders);
    }

    private void Set(int after, int thenWait)
    {
        _deadline.Set(_time.Elapsed, TimeSpan.FromSeconds(after));
        _time.Advance(TimeSpan.FromSeconds(thenWait));
    }

    private sealed record Due : IInnerMessage;

    private sealed class Noting(DeadlineTests test) : Loop
    {
        public override bool Handle(object message, IPeer sender)
        {
            test._reminders.Add((test._time.Elapsed.TotalSeconds, test._deadline.IsReached(test._time.Elapsed)));
            return true;
        }
    }
}
