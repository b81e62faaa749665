using System.Globalization;
using System.Text;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Schedules;

namespace ActorOrchestrator.Simulation.Tests.Schedules;

/// <summary>
/// Goal: each occurrence of a schedule runs once or is counted as skipped, as its policies say.
/// Method: the pure planner, with a clock that the test sets.
/// </summary>
public sealed class SchedulePlannerTests
{
    private SchedulePlanner _planner = null!;
    private ScheduleState? _state;
    private DateTimeOffset _now = At("2026-01-01 00:00:30");

    private ScheduleState State => _state!;

    [Theory]
    [InlineData("30 2 * * *", "2026-03-28 12:00", "03-29 01:00, 03-30 00:30")]
    [InlineData("30 2 * * *", "2026-10-24 12:00", "10-25 00:30, 10-26 01:30")]
    [InlineData("*/30 * * * *", "2026-03-29 00:15", "03-29 00:30, 03-29 01:00, 03-29 01:30")]
    [InlineData("*/30 * * * *", "2026-10-25 00:15", "10-25 00:30, 10-25 01:00, 10-25 01:30, 10-25 02:00")]
    [InlineData("0 0 L 2 *", "2027-01-01 00:00", "02-27 23:00, 02-28 23:00")]
    public void Daylight_saving_neither_skips_nor_repeats_a_run(string expression, string start, string utc)
    {
        _now = At(start);
        Deploy(expression, "Europe/Berlin");

        IEnumerable<string> runs = utc.Split(", ").Select(_ => Invariant(RunNext(), "MM-dd HH:mm"));

        Assert.Equal(utc, string.Join(", ", runs));
    }

    [Theory]
    [InlineData(MissedRuns.RunOnce, "05:30:00", "05:00", 4)]
    [InlineData(MissedRuns.RunAll, "03:30:00", "01:00 02:00 03:00", 0)]
    [InlineData(MissedRuns.Skip, "05:01:01", "", 5)]
    [InlineData(MissedRuns.Skip, "05:01:00", "05:00", 4)]
    public void Missed_runs_follow_their_policy(MissedRuns policy, string back, string runs, int skipped)
    {
        Deploy("0 * * * *", configure: o => o.Missed = policy);

        _now = At($"2026-01-01 {back}");

        Assert.Equal(runs, Times(RunAllDue()));
        Assert.Equal(skipped, State.History.Sum(run => run.Skipped));
        Assert.True(State.NextRunAt > _now);
    }

    [Theory]
    [InlineData(MissedRuns.RunOnce, 1)]
    [InlineData(MissedRuns.Skip, 1)]
    [InlineData(MissedRuns.RunAll, 1_000)]
    public void A_schedule_for_every_second_has_a_bounded_backlog_after_ten_years(MissedRuns policy, int runs)
    {
        Deploy("* * * * * *", configure: o => o.Missed = policy);
        _now = _now.AddYears(10);

        _state = _planner.BeginDue(State, _now);

        Assert.Equal(_now.AddSeconds(1 - runs), State.Run!.DueAt);
        Assert.Equal(SchedulePlanner.MaxCounted, Assert.Single(State.History).Skipped);
    }

    [Theory]
    [InlineData(OverlappingRuns.Skip, "", 3)]
    [InlineData(OverlappingRuns.Queue, "02:00 03:00 04:00", 0)]
    public void Occurrences_during_a_long_run_follow_their_policy(OverlappingRuns policy, string runs, int skipped)
    {
        Deploy("0 * * * *", configure: o => (o.Overlap, o.Missed) = (policy, MissedRuns.Skip));

        RunNext(takes: TimeSpan.FromHours(3.5));

        Assert.Equal(runs, Times(RunAllDue()));
        Assert.Equal(skipped, State.History.Sum(run => run.Skipped));
    }

    [Fact]
    public void An_outage_behind_a_queue_is_not_queued()
    {
        Deploy("0 * * * *", configure: o => o.Overlap = OverlappingRuns.Queue);
        RunNext(takes: TimeSpan.FromHours(2.5));

        _now = At("2026-01-01 09:30");

        Assert.Equal("02:00 03:00 09:00", Times(RunAllDue()));
    }

    [Fact]
    public void A_changed_expression_does_not_run_for_the_past()
    {
        Deploy("0 1 * * *");
        RunNext();
        _now = At("2026-01-01 15:00");

        Deploy("0 2 * * *", configure: o => o.Missed = MissedRuns.RunAll);

        Assert.Empty(RunAllDue());
        Assert.Equal(At("2026-01-02 02:00"), State.WakeAt);
    }

    [Fact]
    public void A_changed_expression_or_zone_does_not_wait_for_the_old_next_run()
    {
        Deploy("@yearly");

        Deploy("0 7 * * *");
        Assert.Equal(At("2026-01-01 07:00"), State.WakeAt);

        Deploy("0 7 * * *", "Europe/Berlin");
        Assert.Equal(At("2026-01-01 06:00"), State.WakeAt);
    }

    [Theory]
    [InlineData(MissedRuns.RunOnce, "03:00")]
    [InlineData(MissedRuns.RunAll, "01:00 02:00 03:00")]
    public void What_was_due_before_a_change_still_runs(MissedRuns policy, string runs)
    {
        Deploy("0 * * * *");
        _now = At("2026-01-01 03:40");

        Deploy("20 * * * *", configure: o => o.Missed = policy);

        Assert.Equal(runs, Times(RunAllDue()));
        Assert.Equal((At("2026-01-01 04:20"), null), (State.WakeAt, State.Former));
    }

    [Fact]
    public void What_was_due_in_a_zone_that_this_machine_lacks_still_runs()
    {
        Deploy("0 * * * *");
        (_state, _now) = (State with { TimeZone = "Mars/Olympus" }, At("2026-01-01 01:40"));

        Deploy("20 * * * *");

        Assert.Equal("01:00", Times(RunAllDue()));
    }

    [Theory]
    [InlineData("0 * * * *", "04:00")]
    [InlineData("*/30 * * * *", "03:30")]
    public void A_clock_that_is_set_back_repeats_no_run(string expression, string next)
    {
        Deploy("0 * * * *");
        _now = At("2026-01-01 03:00");
        RunAllDue();

        _now = At("2026-01-01 01:59");
        Deploy(expression);

        Assert.Equal(next, Times([RunNext()]));
    }

    [Fact]
    public void A_failing_run_is_retried_with_backoff_and_then_recorded()
    {
        Deploy("0 * * * *", configure: o => o.MaxAttempts = 3);
        List<string> starts = [];

        for (int i = 0; i < 4; i++)
        {
            RunNext(error: "boom");
            starts.Add(Invariant(_now, "HH:mm:ss"));
        }

        Assert.Equal(["01:00:00", "01:00:05", "01:00:15", "02:00:00"], starts);
        Assert.True(State.History is [{ Outcome: ScheduleRunOutcome.Failed, Attempts: 3, Error: "boom" }]);
    }

    [Theory]
    [InlineData(OverlappingRuns.Skip, "01:00 02:00 03:00")]
    [InlineData(OverlappingRuns.Queue, "01:00 01:00 02:00")]
    public void A_retry_delays_the_next_occurrence_only_if_runs_are_queued(OverlappingRuns policy, string runs)
    {
        Deploy("0 * * * *", configure: o => (o.Overlap, o.RetryDelay) = (policy, TimeSpan.FromHours(2.5)));

        Assert.Equal(runs, Times([RunNext(error: "boom"), RunNext(), RunNext()]));
    }

    [Fact]
    public void A_retry_that_an_outage_has_delayed_past_the_next_occurrence_is_given_up()
    {
        Deploy("0 * * * *", configure: o => o.MaxAttempts = 3);
        RunNext(error: "boom");

        _now = At("2026-01-01 02:10");

        Assert.Equal("02:00", Times(RunAllDue()));
        Assert.True(State.History[^1] is { Outcome: ScheduleRunOutcome.Failed, Attempts: 1 });
    }

    [Fact]
    public void By_default_a_run_is_retried_until_it_succeeds_and_the_runs_behind_it_follow()
    {
        Deploy("@daily");

        while (_now < At("2026-01-12 00:00"))
        {
            RunNext(error: "boom");
        }

        Assert.Equal(2, RunNext().Day);
        Assert.Equal(Enumerable.Range(3, 10), RunAllDue().Select(run => run.Day));
    }

    [Fact]
    public void By_default_a_schedule_for_every_minute_loses_no_run_in_an_outage_of_four_days()
    {
        Deploy("* * * * *", configure: o => o.RetryDelay = TimeSpan.FromDays(1));
        for (int day = 0; day < 4; day++)
        {
            RunNext(error: "boom");
        }

        RunNext();

        Assert.Equal(4 * 24 * 60, RunAllDue().Count);
    }

    [Fact]
    public void A_new_owner_tries_a_failing_run_at_once_without_using_up_its_attempts()
    {
        Deploy("@daily", configure: o => (o.RetryDelay, o.MaxAttempts) = (TimeSpan.FromHours(1), 2));
        RunNext(error: "boom");

        Deploy("@daily", configure: o => (o.RetryDelay, o.MaxAttempts) = (TimeSpan.FromHours(1), 2));
        RunNext(error: "boom");

        Assert.Equal((At("2026-01-02 00:00"), At("2026-01-02 01:00")), (_now, State.Run?.RetryAt));
    }

    [Fact]
    public void A_run_that_a_failure_has_delayed_does_not_cost_the_occurrence_that_it_overlaps()
    {
        Deploy("0 * * * *", configure: o => o.RetryDelay = TimeSpan.FromMinutes(90));
        RunNext(error: "boom");

        IEnumerable<DateTimeOffset> runs = Enumerable.Range(0, 4).Select(_ => RunNext(TimeSpan.FromMinutes(20)));

        Assert.Equal("01:00 02:00 03:00 04:00", Times(runs));
    }

    [Fact]
    public void A_failed_run_that_is_requested_twice_is_repeated_once_after_the_open_run()
    {
        Deploy("0 * * * *", configure: o => o.MaxAttempts = 2);
        DateTimeOffset failed = RunNext(error: "boom");
        RunNext(error: "boom");
        RunNext(error: "boom");

        _state = _planner.BeginRetry(_planner.BeginRetry(State, failed, _now), failed, _now);

        Assert.Equal("02:00 01:00 03:00", Times([RunNext(), RunNext(), RunNext()]));
    }

    [Fact]
    public void A_stored_next_run_that_was_handled_already_does_not_run_again()
    {
        _now = At("2027-03-28 00:00");
        _state = new ScheduleState(1, "0 * * * *", "Europe/Dublin", HandledUntil: _now, NextRunAt: _now);

        Deploy("0 * * * *", "Europe/Dublin");

        Assert.Equal("01:00 02:00", Times([RunNext(), RunNext()]));
    }

    [Fact]
    public void An_interrupted_run_is_repeated_although_it_is_late_and_has_one_attempt()
    {
        Deploy("0 1 * * *", configure: o => (o.Missed, o.MaxAttempts) = (MissedRuns.Skip, 1));
        _state = _planner.BeginDue(State, State.WakeAt);

        _now = At("2026-01-01 09:00");

        Assert.Equal("01:00", Times(RunAllDue()));
        Assert.True(State.History is [{ Outcome: ScheduleRunOutcome.Succeeded, Attempts: 2 }]);
    }

    [Fact]
    public void A_manual_run_leaves_the_next_occurrence_and_takes_the_place_of_a_waiting_retry()
    {
        Deploy("0 * * * *");

        _state = _planner.End(_planner.BeginManual(State, _now, _now), "boom", _now);
        _state = _planner.End(_planner.BeginManual(State, _now.AddSeconds(1), _now), null, _now);

        Assert.True(State.History is [{ Outcome: ScheduleRunOutcome.Succeeded, IsManual: true, Attempts: 2 }]);
        Assert.Equal(At("2026-01-01 01:00"), State.WakeAt);
    }

    [Fact]
    public void The_history_and_its_errors_are_bounded()
    {
        Deploy("0 * * * *", configure: o => o.MaxAttempts = 1);

        for (int i = 0; i < 30; i++)
        {
            RunNext(error: string.Concat(Enumerable.Repeat("😀", 100_000)));
        }

        Assert.Equal(SchedulePlanner.MaxHistory, State.History.Length);
        Assert.Equal(_now, State.History[0].DueAt);
        Assert.Equal(string.Concat(Enumerable.Repeat("😀", 149)) + "…", State.History[0].Error);
    }

    [Fact]
    public void The_stored_format_is_read_and_a_newer_one_is_refused()
    {
        const string Stored =
            """
            {"version":1,"expression":"0 * * * *","timeZone":"UTC","handledUntil":"2026-01-01T02:00:00+00:00",
            "nextRunAt":"2026-01-01T03:00:00+00:00","run":{"dueAt":"2026-01-01T02:00:00+00:00","isManual":false,
            "attempts":1,"failures":0,"startedAt":"2026-01-01T02:00:00+00:00","member":"a"},"history":[{
            "dueAt":"2026-01-01T01:00:00+00:00","outcome":"Succeeded","startedAt":"2026-01-01T01:00:00+00:00",
            "endedAt":"2026-01-01T01:00:00+00:00","member":"a","attempts":1,"skipped":0,"isManual":false}]}
            """;
        Deploy("0 * * * *");
        RunNext();

        string written = ScheduleState.Codec.Encode(_planner.BeginDue(State, State.WakeAt)).ToStringUtf8();

        Assert.Equal(Stored.ReplaceLineEndings(""), written);
        Assert.True(ScheduleState.Codec.Read(Encoding.UTF8.GetBytes(Stored)).IsRunning);
        string newer = Stored.Replace("\"version\":1", "\"version\":2", StringComparison.Ordinal);
        Assert.Throws<FormatException>(() => ScheduleState.Codec.Read(Encoding.UTF8.GetBytes(newer)));
    }

    /// <remarks>The planner also searches backwards. The expected occurrences are found forwards only.</remarks>
    [Fact]
    public void Through_outages_and_transitions_each_occurrence_runs_once_or_is_counted_as_skipped() =>
        Seeds.ForEach(300, seed =>
        {
            var random = new Random(seed);
            string expression = Pick("30 2 * * *", "0 0 * * *", "*/30 * * * *", "15 1-3 * * *", "0,30 1,2 * * *");
            (string zone, string start) = Pick(
                ("Europe/Berlin", "2026-03-28"), ("Europe/Berlin", "2026-10-24"), ("America/New_York", "2026-10-31"),
                ("Australia/Lord_Howe", "2026-04-04"), ("Australia/Lord_Howe", "2026-10-03"),
                ("America/Santiago", "2026-09-05"), ("America/Santiago", "2026-04-04"));
            (MissedRuns missed, OverlappingRuns overlap) =
                (Pick(Enum.GetValues<MissedRuns>()), Pick(Enum.GetValues<OverlappingRuns>()));
            (_state, _now) = (null, At(start));
            List<ScheduleRunRecord> records = [];
            while (_now < At(start).AddDays(3))
            {
                Deploy(expression, zone, o => (o.Missed, o.Overlap, o.MaxAttempts) = (missed, overlap, 2));
                _now = _now.AddMinutes(Pick(0, 0, 0.5, 10, 30, 100, 400));
                _now = State.WakeAt > _now ? State.WakeAt : _now;
                _state = _planner.BeginDue(State, _now);
                Assert.False(State.Run?.DueAt > _now);
                _now = _now.AddMinutes(Pick(0, 0, 0, 45));
                _state = State.IsRunning ? _planner.End(State, Pick(null, null, "boom"), _now) : State;
                records = [.. records.Union(State.History)];
            }

            var timetable = CronTimetable.Parse(expression, zone);
            DateTimeOffset? next = timetable.After(At(start));
            records.AddRange(State.Run is { } open ? [new(open.DueAt, ScheduleRunOutcome.Failed)] : []);
            foreach (ScheduleRunRecord record in records.OrderBy(record => record.DueAt))
            {
                Assert.Equal(next, record.DueAt);
                next = Enumerable.Range(0, (int)Math.Max(1, record.Skipped))
                    .Aggregate(next, (time, _) => timetable.After(time!.Value));
            }

            Assert.Equal(next, State.NextRunAt);

            T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];
        });

    private static DateTimeOffset At(string utc) =>
        DateTimeOffset.Parse(utc, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal);

    private static string Invariant(DateTimeOffset time, string format) =>
        time.ToString(format, CultureInfo.InvariantCulture);

    private static string Times(IEnumerable<DateTimeOffset> runs) =>
        string.Join(' ', runs.Select(run => Invariant(run, "HH:mm")));

    private void Deploy(string expression, string zone = "UTC", Action<ScheduleOptions>? configure = null)
    {
        var options = new ScheduleOptions();
        configure?.Invoke(options);
        _planner = new(new ScheduleDefinition("s", expression, zone, options, (_, _) => Task.CompletedTask), "a");
        _state = _planner.Adopt(_state, _now);
    }

    private DateTimeOffset RunNext(TimeSpan takes = default, string? error = null)
    {
        _now = State.WakeAt > _now ? State.WakeAt : _now;
        ScheduleState begun = _planner.BeginDue(State, _now);
        _state = _planner.End(begun, error, _now += takes);
        return begun.Run!.DueAt;
    }

    private List<DateTimeOffset> RunAllDue()
    {
        List<DateTimeOffset> runs = [];
        while ((_state = _planner.BeginDue(State, _now)).IsRunning)
        {
            runs.Add(State.Run!.DueAt);
            _state = _planner.End(State, error: null, _now);
        }

        return runs;
    }
}
