using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Drives one runner: says which call comes next, and learns what it has come to.</summary>
/// <remarks>Whoever carries it makes the calls, one after the other: an actor, or a simulation.</remarks>
internal sealed class SubtaskDrive(ISubtaskRunner runner, SubtaskOrder order, TimeProvider time)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LastPause = TimeSpan.FromSeconds(30);

    private TimeSpan _pause = FirstPause;
    private TimeSpan _lastPause;
    private TimeSpan _notBefore;
    private (TimeSpan At, DateTimeOffset Time)? _called;
    private int _failures;
    private int _idles;
    private bool _isOpen;
    private bool _isFlushed = true;
    private bool _isFinished;
    private ReportRecord? _inherited = order.Failure;
    private StepOutcome.Failed? _failed = order.Failure is { } failure ? new(failure.Code, failure.Error) : null;

    /// <summary>What it is to do.</summary>
    public SubtaskOrder Order { get; private set; } = order;

    /// <summary>What it does.</summary>
    public SubtaskStatus Status => new(Order.Epoch, Stage, IsOverdue ? Overdue() : runner.Status)
    {
        IsOpen = _isOpen,
        Wanted = Order.Wanted,
        Revisions = Order.Revisions,
        NeedsOperator = _failed is { IsPassing: false, IsWorkerSpecific: false },
        InheritedFailure = _inherited,
        Code = _failed?.Code ?? "",
        Error = _failed?.Message ?? "",
        Statement = _failed?.Statement ?? "",
        Failures = _failed is null ? 0 : _failures,
        RetryAfter = _failed is { IsPassing: true } ? _lastPause : null,
    };

    /// <summary>When the next call can be made, if <see cref="Next"/> has none; null: not until the order changes.
    /// </summary>
    public TimeSpan? Rest { get; private set; }

    private TimeSpan Now => time.GetElapsedTime(0);

    private bool IsOverdue => Now - _called?.At >= Limits.SlowAnswer;

    private Stage Stage => _failed is { IsPassing: false } ? Stage.Paused
        : _isFinished ? Stage.Finished
        : Order.IsPaused ? (_isFlushed ? Stage.Paused : Stage.Pausing)
        : _isOpen ? Stage.Running : Stage.New;

    /// <summary>Takes a newer order for the same work.</summary>
    public void Take(SubtaskOrder newer)
    {
        if (newer.Wanted != Order.Wanted)
        {
            (_failed, _inherited, _pause, _notBefore) = (null, null, FirstPause, default);
        }

        Order = newer;
        runner.Hear(newer);
    }

    /// <summary>The next call.</summary>
    /// <returns>Null if there is none now: see <see cref="Rest"/>.</returns>
    public RunnerCall? Next()
    {
        RunnerCall? next = _failed is { IsPassing: false } ? null
            : !_isOpen ? (Order.IsPaused ? null : new RunnerCall.Open())
            : Pending() is { } answer ? new RunnerCall.Answer(answer)
            : Order.IsPaused || _isFinished ? (_isFlushed ? null : new RunnerCall.Flush())
            : runner.Status is { Ddl: null, IsAsking: false } ? new RunnerCall.Step() : null;

        // A rest after the last event is no reason to keep an answer or a pause waiting; one after a failure is.
        bool mayRest = next is RunnerCall.Step || _failed is not null;
        TimeSpan left = _notBefore - Now;
        Rest = next is not null && mayRest && left > TimeSpan.Zero ? left : null;
        if (next is null || Rest is not null)
        {
            return null;
        }

        _called = (Now, time.GetUtcNow());
        return next;
    }

    /// <summary>Learns what a call has come to.</summary>
    public void Ended(RunnerCall call, StepOutcome outcome)
    {
        _called = null;
        if (_failed is { IsPassing: false })
        {
            // Only the flush at the runner's end follows such a failure, and its success repairs nothing.
            return;
        }

        if (outcome is StepOutcome.Failed failed)
        {
            _failures = _failed is null ? 1 : _failures + 1;
            _pause = failed.RetryAfter ?? _pause;
            (_failed, _lastPause) = (failed, _pause);
            _notBefore = Now + _pause;
            _pause = _pause * 2 < LastPause ? _pause * 2 : LastPause;
            return;
        }

        (_failed, _pause) = (null, FirstPause);
        _idles = outcome is StepOutcome.Idle ? _idles + 1 : 0;
        _notBefore = outcome is not StepOutcome.Idle idle ? default
            : Now + (_idles < Limits.QuietLooks ? idle.RetryAfter : idle.RetryAfter * Limits.QuietPause);
        _isOpen = true;
        _isFlushed = call is RunnerCall.Flush;
        _isFinished |= outcome is StepOutcome.Finished;
    }

    /// <summary>A runner renews its status between calls, so in one that hangs it would go on saying "no delay".
    /// </summary>
    private RunnerStatus Overdue()
    {
        RunnerStatus last = runner.Status;
        bool wasCaughtUp = last.Figures.IsCaughtUp is true;
        return last with
        {
            Hindrance = $"It is waiting for {runner.Awaited}.",
            LastEventAt = wasCaughtUp ? _called!.Value.Time.ToUnixTimeMilliseconds() : last.LastEventAt,
            Figures = wasCaughtUp ? last.Figures with { IsCaughtUp = false } : last.Figures,
        };
    }

    /// <summary>The first answer that the runner has not carried out, as far as its status tells.</summary>
    private DdlAnswer? Pending()
    {
        RunnerStatus status = runner.Status;
        return Order.Answers.FirstOrDefault(answer => answer switch
        {
            DdlAnswer.Unpark unpark => status.Parked.ContainsKey(unpark.Table),
            DdlAnswer.Membership next => status.TakesOrders && status.Ticket == next.Orders.Ticket,
            DdlAnswer.Yield other when other.Revision <= status.YieldedAt => false,
            DdlAnswer.Proceed => status.Ddl is { Operation: > 0 } done && IsAt(done, answer),
            _ => status.Ddl is { Operation: 0 } waiting && IsAt(waiting, answer),
        });
    }

    private static bool IsAt(DdlWait ddl, DdlAnswer answer) =>
        ddl.Position.Equals(answer.Position, StringComparison.Ordinal);
}

/// <summary>A call of a runner.</summary>
internal abstract record RunnerCall
{
    private RunnerCall()
    {
    }

    public sealed record Open : RunnerCall;

    public sealed record Step : RunnerCall;

    public sealed record Answer(DdlAnswer What) : RunnerCall;

    public sealed record Flush : RunnerCall;
}
