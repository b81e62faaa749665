using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Event;

namespace ActorOrchestrator.Runtime;

/// <summary>A scheduler that sleeps until something is due. Akka's own wakes the thread pool 100 times a second, which
/// is most of what an idle orchestrator would cost.</summary>
/// <remarks>As with Akka's: tasks run one at a time, in the order of their times; one that throws is logged and not
/// repeated; actions that are left at the end run then, since dispatchers stop their threads that way.</remarks>
internal sealed class TicklessScheduler : SchedulerBase, IDisposable
{
    // Timers do not reach further than weeks.
    private static readonly TimeSpan SleepMax = TimeSpan.FromDays(1);

    private readonly Lock _gate = new();
    private readonly SortedSet<Job> _jobs = new(Comparer<Job>.Create(static (a, b) => a.Place.CompareTo(b.Place)));
    private readonly TimeProvider _time;
    private readonly ITimer _timer;
    private readonly long _start;

    // The minimum while jobs run, so that the timer is not set again and they never run on two threads.
    private TimeSpan _wakesAt = TimeSpan.MaxValue;
    private long _added;
    private bool _isDisposed;

    /// <summary>Called by Akka.</summary>
    public TicklessScheduler(Config config, ILoggingAdapter log)
        : this(config, log, TimeProvider.System)
    {
    }

    internal TicklessScheduler(Config config, ILoggingAdapter log, TimeProvider time)
        : base(config, log)
    {
        (_time, _start) = (time, time.GetTimestamp());
        using AsyncFlowControl flow = ExecutionContext.SuppressFlow();
        _timer = time.CreateTimer(_ => RunDue(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Makes it the scheduler of an actor system.</summary>
    public static Config Hocon { get; } = ConfigurationFactory.ParseString(
        $"akka.scheduler.implementation = \"{typeof(TicklessScheduler).FullName}, ActorOrchestrator\"");

    public override TimeSpan MonotonicClock => _time.GetElapsedTime(_start);

    public override TimeSpan HighResMonotonicClock => MonotonicClock;

    protected override DateTimeOffset TimeNow => _time.GetUtcNow();

    public void Dispose()
    {
        Job[] left;
        lock (_gate)
        {
            _isDisposed = true;
            _timer.Dispose();
            left = [.. _jobs.Where(job => !job.IsMessage)];
            _jobs.Clear();
        }

        Array.ForEach(left, Run);
    }

    protected override void InternalScheduleTellOnce(
        TimeSpan delay, ICanTell receiver, object message, IActorRef sender, ICancelable? cancelable) =>
        InternalScheduleTellRepeatedly(delay, TimeSpan.Zero, receiver, message, sender, cancelable);

    protected override void InternalScheduleTellRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, ICanTell receiver, object message, IActorRef sender,
        ICancelable? cancelable) =>
        Schedule(new Job(() => receiver.Tell(message, sender), interval, cancelable, IsMessage: true), initialDelay);

    protected override void InternalScheduleOnce(TimeSpan delay, Action action, ICancelable? cancelable) =>
        Schedule(new Job(action, TimeSpan.Zero, cancelable), delay);

    protected override void InternalScheduleOnce(TimeSpan delay, IRunnable action, ICancelable? cancelable) =>
        Schedule(new Job(action.Run, TimeSpan.Zero, cancelable), delay);

    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, Action action, ICancelable? cancelable) =>
        Schedule(new Job(action, interval, cancelable), initialDelay);

    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, IRunnable action, ICancelable? cancelable) =>
        Schedule(new Job(action.Run, interval, cancelable), initialDelay);

    private void Schedule(Job job, TimeSpan delay)
    {
        if (!TryAdd(job, delay))
        {
            throw new SchedulerException("The actor system has stopped.");
        }
    }

    private bool TryAdd(Job job, TimeSpan delay)
    {
        lock (_gate)
        {
            if (_isDisposed)
            {
                return false;
            }

            TimeSpan now = MonotonicClock;
            job.Place = (delay < TimeSpan.MaxValue - now ? now + delay : TimeSpan.MaxValue, ++_added);
            _jobs.Add(job);

            // Most timers are cancelled long before they are due: they must not pile up until then.
            job.OnCancel = job.Token.UnsafeRegister(cancelled => Remove((Job)cancelled!), job);
            WakeBy(job.Place.Due);
            return true;
        }
    }

    private void Remove(Job job)
    {
        lock (_gate)
        {
            _jobs.Remove(job);
            job.OnCancel.Unregister();
        }
    }

    private void WakeBy(TimeSpan due)
    {
        if (due < _wakesAt)
        {
            _wakesAt = due;
            double sleep = Math.Clamp((due - MonotonicClock).TotalMilliseconds, 0, SleepMax.TotalMilliseconds);
            _timer.Change(TimeSpan.FromMilliseconds(Math.Ceiling(sleep)), Timeout.InfiniteTimeSpan);
        }
    }

    private void RunDue()
    {
        lock (_gate)
        {
            if (_wakesAt == TimeSpan.MinValue)
            {
                return;
            }

            _wakesAt = TimeSpan.MinValue;
        }

        while (TakeDue() is { } job)
        {
            Run(job);
        }
    }

    private Job? TakeDue()
    {
        lock (_gate)
        {
            Job? first = _jobs.Min;
            if (first?.Place.Due <= MonotonicClock)
            {
                Remove(first);
                return first;
            }

            _wakesAt = TimeSpan.MaxValue;
            WakeBy(first?.Place.Due ?? TimeSpan.MaxValue);
            return null;
        }
    }

    private void Run(Job job)
    {
        try
        {
            job.Work();
            if (job.Interval > TimeSpan.Zero)
            {
                _ = TryAdd(job, job.Interval);
            }
        }
        catch (SchedulerException) when (_isDisposed)
        {
            // A job that ran at the end has tried to schedule another.
        }
        catch (Exception fault)
        {
            Log.Error(fault, "A scheduled task threw, and is not repeated.");
        }
    }

    private sealed record Job(Action Work, TimeSpan Interval, ICancelable? Cancelable, bool IsMessage = false)
    {
        public CancellationToken Token { get; } = Cancelable?.Token ?? default;

        /// <summary>In the queue. Of two with the same time, the one that was added first runs first.</summary>
        public (TimeSpan Due, long Number) Place { get; set; }

        public CancellationTokenRegistration OnCancel { get; set; }
    }
}
