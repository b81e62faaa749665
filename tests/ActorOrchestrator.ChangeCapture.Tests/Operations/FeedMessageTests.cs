using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Operations;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Tests.Running;
using ActorOrchestrator.ChangeCapture.Tests.Sinks;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Operations;

/// <summary>Goal: what the status and the log say of a slow or failing sink does not mislead. Method: the parts that
/// word it, and a feed whose sink hangs.</summary>
public sealed class FeedMessageTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(57);

    [Fact]
    public void A_throttle_time_is_a_note_for_a_while_and_no_slow_write()
    {
        var board = new StatusBoard(new StatusRecord(), TimeSpan.Zero);
        board.Read(TimeSpan.Zero, Now, null);
        board.Writing(TimeSpan.Zero, Now, TimeSpan.FromSeconds(1));

        board.Throttled(TimeSpan.Zero, TimeSpan.FromSeconds(20));

        Assert.Equal([(FeedState.Normal, 1), (FeedState.Warning, 1), (FeedState.Warning, 0)], [At(22), At(24), At(36)]);

        (FeedState, int) At(int second)
        {
            StatusRecord status = board.Look(Now, TimeSpan.FromSeconds(second), 0);
            return (status.State, status.Notes.Length);
        }
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(-1, false)]
    public void The_next_try_is_not_in_the_past(int seconds, bool isShown) => Assert.Equal(
        isShown, FeedView.Of("f", new StatusRecord { NextTry = Now.AddSeconds(seconds) }, Now).NextTry is not null);

    [Fact]
    public void The_cause_of_a_failure_is_logged_after_a_slow_write_and_only_once()
    {
        using var lines = new ReferenceTests.Lines();
        var journal = new FeedJournal(new CaptureScope(new("default"), null!, new HandClock()) { Log = lines }, "f");

        journal.Warn(new Finding("AO-CAP-8203", "slow"));
        journal.SinkFailed(new Finding("AO-CAP-8203", "cause"));
        journal.SinkFailed(new Finding("AO-CAP-8203", "cause"));
        journal.Warn(new Finding("AO-CAP-8203", "cause"));

        Assert.Equal(["AO-CAP-8203 Feed f: slow ", "AO-CAP-8203 Feed f: cause "], lines.All);
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void A_closed_connection_suggests_a_protocol_only_before_the_first_answer(bool wasAnswered, bool suggests)
    {
        var log = new ClientLog(RoundPumpTests.OptionsOf(hasFence: false));
        if (wasAnswered)
        {
            log.Answered();
        }

        log.Take(new Error(ErrorCode.Local_Transport, "Disconnected"));

        Assert.Equal(suggests, log.Hint.Contains("security.protocol", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_pause_that_waits_for_the_sink_does_not_say_that_no_capture_runs_the_feed()
    {
        TaskCompletionSource writing = new(TaskCreationOptions.RunContinuationsAsynchronously), released = new();
        await using Rig rig = await Rig.StartAsync("source: { type: etcd, prefix: /s/ }");
        await rig.LiveAsync();
        rig.Consumer.Before = _ =>
        {
            writing.TrySetResult();
            return released.Task;
        };
        await rig.Etcd.Kv.PutAsync("/s/a", "1");
        await RealTime.Expect(writing.Task, "the write");

        await rig.Feeds.PauseAsync(Rig.Feed);
        FeedView pausing = await rig.Feeds.GetAsync(Rig.Feed);
        released.SetResult();

        Alert alert = Assert.Single(FeedAlerts.ReportOf([pausing], Now).Alerts);
        Assert.Equal((Severity.Warning, null), (alert.Severity, alert.Code));
        Assert.StartsWith("The feed is pausing;", alert.Text, StringComparison.Ordinal);
    }
}
