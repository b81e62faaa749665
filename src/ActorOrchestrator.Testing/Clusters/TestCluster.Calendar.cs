using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Testing.Calendar;

namespace ActorOrchestrator.Testing.Clusters;

/// <content>Days and months of reminders and schedules.</content>
public sealed partial class TestCluster
{
    private static readonly TimeSpan LongestRun = TimeSpan.FromHours(1);

    // A job that has just started gets this long to set its first reminder.
    private static readonly TimeSpan StartupTime = TimeSpan.FromMilliseconds(100);

    /// <summary>Moves the wall clock forward from one due reminder, retry or run of a schedule to the next, and lets
    /// each be handled. The time between them costs nothing, because no timer and no lease notices it.</summary>
    /// <remarks>Before each jump, time passes as in <see cref="AdvanceAsync"/> until failovers are complete and all
    /// that is due is handled, including the commands that this causes. So the call may end a little late. Jobs that
    /// are paused, or that no connected member can run, miss their times as in an outage.</remarks>
    /// <param name="by">How far the wall clock moves.</param>
    /// <param name="limit">How long the members may be busy between two jumps; null is 1 hour.</param>
    /// <exception cref="TimeoutException">They are busy for longer; the message says with what.</exception>
    public Task AdvanceCalendarAsync(TimeSpan by, TimeSpan? limit = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(by, TimeSpan.Zero);
        DateTimeOffset end = Time.GetUtcNow() + by;
        CalendarGroup[] groups = CalendarGroup.Of(_members.Where(IsConnected).Select(member => member.Process.Setting));
        RunUntilQuiet();
        Time.Advance(StartupTime);
        while (RunUntilQuiet() is { IsAtEnd: false } view)
        {
            Time.JumpWallClock(view.Next - Time.GetUtcNow());
            _members.ForEach(member => member.Process.OnClockChanged());
        }

        return Task.CompletedTask;

        CalendarView RunUntilQuiet()
        {
            CalendarView view = Look();
            for (TimeSpan deadline = Time.Elapsed + (limit ?? LongestRun); view.Awaited is { } awaited; view = Look())
            {
                if (Time.Elapsed >= deadline)
                {
                    throw new TimeoutException(
                        $"Not within {limit ?? LongestRun}, with seed {Seed}: {awaited}.{LastLines()}");
                }

                RunUntilWritten();
            }

            return view;
        }

        CalendarView Look()
        {
            var view = new CalendarView(Time.GetUtcNow(), end);
            foreach (CalendarGroup group in groups)
            {
                var all = new RangeRequest { Key = group.Range.Key, RangeEnd = group.Range.End };
                view.AddStarting(group);
                view.Add(group, KeyMap.FromOrdered([.. Etcd.Kernel.Store.Range(all).Kvs.Select(KeyState.Of)]));
            }

            return view;
        }
    }

    private bool IsConnected(TestMember member) =>
        member is { IsRunning: true, IsPaused: false } && !Etcd.Kernel.World.CableOf(member.Name).IsCut;

    // Ends after a second at the latest, because a declared job that exists already is stored without a write.
    private void RunUntilWritten()
    {
        (long revision, TimeSpan until) = (Etcd.Revision, Time.Elapsed + TimeSpan.FromSeconds(1));
        if (!Time.TryRunUntil(() => Etcd.Revision != revision, until - Time.Elapsed))
        {
            Time.Advance(until - Time.Elapsed);
        }
    }
}
