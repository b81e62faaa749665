using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers;

/// <summary>
/// Goal: a source to which nothing happens costs little, and one that wakes up is followed at once.
/// Method: a runner that answers what the test says, driven by hand.
/// </summary>
public sealed class SubtaskDriveTests
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    private readonly HandClock _clock = new();

    [Fact]
    public void A_quiet_source_is_looked_at_less_often_until_something_comes()
    {
        var drive = new SubtaskDrive(
            new Silent(), new SubtaskOrder(1, new SubtaskConfig("t", "s"), IsPaused: false, Wanted: 1), _clock);
        drive.Ended(Assert.IsType<RunnerCall.Open>(drive.Next()), new StepOutcome.Advanced(0));

        TimeSpan[] rests = [.. Enumerable.Range(1, Limits.QuietLooks).Select(_ => RestAfter(drive))];
        drive.Ended(Assert.IsType<RunnerCall.Step>(drive.Next()), new StepOutcome.Advanced(1));

        Assert.All(rests[..^1], rest => Assert.Equal(Pause, rest));
        Assert.Equal(TimeSpan.FromSeconds(1), rests[^1]);
        Assert.Equal(Pause, RestAfter(drive));
    }

    [Fact]
    public void A_failure_that_may_pass_names_the_pause_before_the_next_try_and_a_final_one_none()
    {
        var drive = new SubtaskDrive(
            new Silent(), new SubtaskOrder(1, new SubtaskConfig("t", "s"), IsPaused: false, Wanted: 1), _clock);

        Assert.Equal([(1, Pause), (2, Pause * 2), (3, null)], [Fail(true), Fail(true), Fail(false)]);

        (int, TimeSpan?) Fail(bool isPassing)
        {
            drive.Ended(new RunnerCall.Open(), new StepOutcome.Failed("AO-TGT-4701", "No answer.", isPassing));
            return (drive.Status.Failures, drive.Status.RetryAfter);
        }
    }

    [Fact]
    public void A_call_that_hangs_is_a_wait_whose_delay_counts_from_its_beginning()
    {
        var runner = new Silent { Status = new() { Figures = new() { IsCaughtUp = true } } };
        var drive = new SubtaskDrive(runner, new SubtaskOrder(1, new SubtaskConfig("t", "s"), IsPaused: false), _clock);
        long began = _clock.GetUtcNow().ToUnixTimeMilliseconds();
        RunnerCall call = drive.Next()!;

        _clock.Advance(Limits.SlowAnswer - Pause);
        Assert.Same(runner.Status, drive.Status.Runner);

        _clock.Advance(Pause);
        RunnerStatus hung = drive.Status.Runner;
        Assert.Equal(
            ("It is waiting for its source.", false, began),
            (hung.Hindrance, hung.Figures.IsCaughtUp, hung.LastEventAt));

        drive.Ended(call, new StepOutcome.Advanced(0));
        Assert.Same(runner.Status, drive.Status.Runner);
    }

    private TimeSpan RestAfter(SubtaskDrive drive)
    {
        drive.Ended(Assert.IsType<RunnerCall.Step>(drive.Next()), new StepOutcome.Idle(Pause));
        Assert.Null(drive.Next());
        TimeSpan rest = drive.Rest!.Value;
        _clock.Advance(rest);
        return rest;
    }

    private sealed class Silent : ISubtaskRunner
    {
        public RunnerStatus Status { get; init; } = new();

        public ValueTask<StepOutcome> OpenAsync(CancellationToken stop) => throw new NotSupportedException();

        public ValueTask<StepOutcome> StepAsync(CancellationToken stop) => throw new NotSupportedException();

        public ValueTask<StepOutcome> AnswerAsync(DdlAnswer answer, CancellationToken stop) =>
            throw new NotSupportedException();

        public ValueTask<StepOutcome> FlushAsync(CancellationToken stop) => throw new NotSupportedException();

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
