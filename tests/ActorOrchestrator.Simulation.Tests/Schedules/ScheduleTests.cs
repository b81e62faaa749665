using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Globalization;
using ActorOrchestrator.Monitoring;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Simulation.Tests.Schedules;

/// <summary>
/// Goal: a schedule runs at its times through failures of its code and of its processes.
/// Method: whole processes in virtual time, which begins on 1 January 2000.
/// </summary>
public sealed class ScheduleTests : ScheduleFixture
{
    [Fact]
    public async Task A_month_of_hourly_runs_with_a_failover_has_each_run_once_and_on_time()
    {
        await using TestCluster cluster = await StartAsync(3, o => o.AddSchedule("s", "@hourly", NoteAsync));

        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(15));
        await cluster.KillAsync(await OwnerAsync());
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(15));

        Assert.Equal(Enumerable.Range(1, 720).Select(hour => Start.AddHours(hour)), Runs.Select(run => run.DueAt));
        Assert.All(Runs, run => Assert.InRange(run.At - run.DueAt, TimeSpan.Zero, TimeSpan.FromSeconds(1)));
        Assert.DoesNotContain(cluster.Log, line => line.Level >= LogLevel.Error);
    }

    [Fact]
    public async Task The_status_has_the_cause_and_the_frames_of_a_failed_run_until_one_succeeds()
    {
        bool isBroken = true;
        await using TestCluster cluster =
            await StartAsync(1, o => o.AddSchedule("s", "@hourly", ReportAsync, configure: s => s.MaxAttempts = 1));

        await cluster.AdvanceCalendarAsync(TimeSpan.FromMinutes(90));
        ScheduleStatus failed = await StatusAsync();
        isBroken = false;
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));

        Assert.StartsWith("its last run has failed", failed.Reason, StringComparison.Ordinal);
        Assert.Matches($"(?s){nameof(ReportAsync)}.*Inner exception: System.IO.IOException: Full", failed.StackTrace);
        Assert.Null((await StatusAsync()).StackTrace);

        Task ReportAsync(ScheduledRun run, CancellationToken cancel) =>
            isBroken ? throw new InvalidOperationException("No report.", new IOException("Full")) : Task.CompletedTask;
    }

    [Theory]
    [InlineData("kill", 5, 2)]
    [InlineData("stop", 5, 1)]
    [InlineData("stop", 20, 2)]
    [InlineData("stop with a long timeout", 20, 1)]
    public async Task Only_a_run_that_is_interrupted_is_repeated(string fault, int seconds, int attempts)
    {
        var stopTimeout = TimeSpan.FromSeconds(fault is "stop with a long timeout" ? 25 : 10);
        await using TestCluster cluster = await StartAsync(2, o => o.AddSchedule(
            "s", "1 0 * * *", Taking(seconds), configure: s => (s.StopTimeout, s.MaxAttempts) = (stopTimeout, 1)));
        await cluster.RunUntilAsync(() => Runs.Count == 1);
        Assert.Equal(Runs[0].DueAt, (await StatusAsync()).RunningSince!.Value, TimeSpan.FromSeconds(1));

        await (fault is "kill" ? cluster.KillAsync(await OwnerAsync()) : cluster.StopAsync(await OwnerAsync()));
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));

        Assert.Equal(Enumerable.Range(1, attempts), Runs.Select(run => run.Attempt));
        ScheduleRunRecord only = Assert.Single((await StatusAsync()).History);
        Assert.Equal(
            (Runs[0].DueAt, ScheduleRunOutcome.Succeeded, attempts), (only.DueAt, only.Outcome, only.Attempts));
    }

    [Theory]
    [InlineData("throws", "InvalidOperationException: boom")]
    [InlineData("cancels", "OperationCanceledException")]
    [InlineData("hangs", "Timeout of 00:00:03")]
    [InlineData("enqueues to an unknown kind", "AO-JOB-0301")]
    [InlineData("enqueues an unknown type", "AO-JOB-0320")]
    public async Task A_failing_run_is_retried_and_recorded_and_the_schedule_continues(string how, string error)
    {
        await using TestCluster cluster = await StartAsync(1, o => o.AddMessage<long>()
            .AddJobClient<int>("ledgers", jobs => jobs.Declare("main", 0))
            .AddSchedule("s", "@hourly", RunAsync, configure: s =>
            {
                s.Timeout = TimeSpan.FromSeconds(3);
                s.MaxAttempts = 3;
            }));

        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));
        Assert.Contains(error, (await StatusAsync()).Reason, StringComparison.Ordinal);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));

        Assert.Equal([1, 2, 3, 1], Runs.Select(run => run.Attempt));
        ImmutableArray<ScheduleRunRecord> history = (await StatusAsync()).History;
        Assert.Equal([ScheduleRunOutcome.Succeeded, ScheduleRunOutcome.Failed], history.Select(run => run.Outcome));
        Assert.Contains(error, history[1].Error, StringComparison.Ordinal);
        Assert.Equal([322, 322, 322, 323], cluster.Log.Where(IsProblem).Select(line => line.EventId));
        Assert.Equal(1, (await cluster.Members[0].Jobs<int>().GetInboxAsync("main"))!.Commands);

        async Task RunAsync(ScheduledRun run, CancellationToken cancel)
        {
            await NoteAsync(run, cancel);
            run.Enqueue("ledgers", "main", 1L);
            switch (run.DueAt == Start.AddHours(1) ? how : "")
            {
                case "throws":
                    throw new InvalidOperationException("boom");
                case "cancels":
                    throw new OperationCanceledException();
                case "hangs":
                    await Task.Delay(Timeout.InfiniteTimeSpan, run.Time, cancel);
                    break;
                case "enqueues to an unknown kind":
                    run.Enqueue("absent", "main", 1L);
                    break;
                case "enqueues an unknown type":
                    run.Enqueue("ledgers", "main", "text");
                    break;
            }
        }
    }

    [Fact]
    public async Task At_the_defaults_every_run_outlasts_an_outage_of_two_days_in_order()
    {
        await using TestCluster cluster = await StartAsync(2, o => o.AddSchedule("s", "@hourly", (run, cancel) =>
            run.Time.GetUtcNow() < Start.AddDays(2) ? throw new IOException("down") : NoteAsync(run, cancel)));

        await cluster.AdvanceCalendarAsync(TimeSpan.FromMinutes(62));
        Assert.Equal("AO-JOB-0340", ScheduleAlerts.FailureOf(await StatusAsync())?.Code);
        await cluster.KillAsync(await OwnerAsync());
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(49));

        Assert.Equal(Enumerable.Range(1, 50).Select(hour => Start.AddHours(hour)), Runs.Select(run => run.DueAt));
        Assert.Null(ScheduleAlerts.FailureOf(await StatusAsync()));
    }

    [Fact]
    public async Task A_permanent_failure_ends_a_run_which_an_operator_repeats_days_later_with_its_due_time()
    {
        DateTimeOffset first = Start.AddHours(1);
        await using TestCluster cluster = await StartAsync(1, o => o.AddSchedule("s", "@hourly", (run, cancel) =>
            run.DueAt == first && run.Attempt == 1
                ? throw new PermanentFailureException("no")
                : NoteAsync(run, cancel)));
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(2));
        Runs.Clear();

        await Schedules.RetryAsync("s", first);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromMinutes(1));

        Assert.Equal([(first, 2, false)], Runs.Select(run => (run.DueAt, run.Attempt, run.IsManual)));
        var refusal = await Assert.ThrowsAsync<JobException>(() => Schedules.RetryAsync("s", first));
        Assert.Equal("AO-JOB-0341", refusal.Code);
    }

    [Fact]
    public async Task A_manual_run_waits_for_the_current_one_and_survives_a_crash()
    {
        await using TestCluster cluster = await StartAsync(2, o => o.AddSchedule("s", "1 0 * * *", Taking(5)));
        await cluster.RunUntilAsync(() => Runs.Count == 1);

        await Schedules.RunNowAsync("s");
        await cluster.KillAsync(await OwnerAsync());
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));

        Assert.Equal([(false, 1), (false, 2), (true, 1)], Runs.Select(run => (run.IsManual, run.Attempt)));
        Assert.True(Runs[2].At >= Runs[1].At.AddSeconds(5));
        Assert.Equal(Start.AddDays(1).AddMinutes(1), (await StatusAsync()).NextRunAt);
    }

    [Fact]
    public async Task A_pause_outlasts_a_restart_and_a_long_one_ends_with_one_run()
    {
        await using TestCluster cluster = await StartAsync(1, o => o.AddSchedule("s", "* * * * *", NoteAsync));
        await Schedules.PauseAsync("s");
        await cluster.StopAsync(cluster.Members[0]);
        await cluster.RestartAsync(cluster.Members[0]);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(3));
        Assert.True(await StatusAsync() is { State: JobState.Paused, NextRunAt: null, Expression: "* * * * *" });
        Assert.Equal("AO-JOB-0341", (await Assert.ThrowsAsync<JobException>(() => Schedules.RunNowAsync("s"))).Code);

        await Schedules.ResumeAsync("s");
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));

        Assert.Equal(Start.AddDays(3), Assert.Single(Runs).DueAt);
        Assert.Equal((3 * 24 * 60) - 1, (await StatusAsync()).History[1].Skipped);
    }

    [Fact]
    public async Task A_schedule_that_does_not_exist_is_reported()
    {
        await using TestCluster cluster = await StartAsync(1, o => o.AddSchedule("s", "@daily", NoteAsync));

        Assert.Null(await Schedules.GetStatusAsync("other"));
        Assert.Equal("AO-JOB-0301", (await Assert.ThrowsAsync<JobException>(() => Schedules.RunNowAsync("x"))).Code);
        Assert.False(await Schedules.DeleteAsync("other", cluster.Time, TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public async Task A_schedule_that_is_deleted_during_a_run_leaves_no_key()
    {
        await using TestCluster cluster = await StartAsync(1, o => o.AddSchedule("s", "* * * * *", Taking(5)));
        await cluster.RunUntilAsync(() => Runs.Count == 1);

        Assert.True(await Schedules.DeleteAsync("s", cluster.Time, TimeSpan.FromMinutes(1)));
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Single(Runs);
        Assert.Empty(KeysOf("s"));
        Assert.DoesNotContain(cluster.Log, IsProblem);
    }

    [Fact]
    public async Task A_clock_that_was_a_year_ahead_is_reported_and_a_reset_continues_the_schedule()
    {
        await using TestCluster cluster = await StartAsync(1, o => o.AddSchedule("s", "@hourly", NoteAsync));
        cluster.Time.JumpWallClock(TimeSpan.FromDays(365));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(15));
        cluster.Time.JumpWallClock(TimeSpan.FromDays(-365));
        await cluster.RestartAsync(cluster.Members[0]);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(30));
        Assert.Contains(cluster.Log, line => line.EventId == 326);

        var jobs = new JobClient(cluster.Members[0].Etcd, KeyPrefix.Of("/simulated/"));
        cluster.Time.Run(() => jobs.ResetAsync("ao.schedules", "s", null, cluster.Time, TimeSpan.FromMinutes(1)));
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));

        Assert.Equal([Start.AddDays(365), Start.AddHours(1)], Runs.Select(run => run.DueAt));
    }

    [Fact]
    public async Task Runs_are_counted_by_outcome_and_each_attempt_has_its_own_trace()
    {
        List<Activity?> spans = [];
        Dictionary<string, long> counted = new(StringComparer.Ordinal);
        await using TestCluster cluster = await StartAsync(1, o => o.AddSchedule("s", "*/10 * * * * *", RunAsync));
        using var tracer = new ActivityListener
        {
            ShouldListenTo = source => source == cluster.Members[0].Process.Instruments.Activities,
            Sample = (ref _) => ActivitySamplingResult.AllData,
        };
        ActivitySource.AddActivityListener(tracer);
        using var meter = new MeterListener();
        meter.SetMeasurementEventCallback<long>(
            (_, count, tags, _) => counted[$"{tags[0].Value} {tags[1].Value}"] = count);
        meter.EnableMeasurementEvents(cluster.Members[0].Process.Instruments.ScheduleRuns);

        await cluster.AdvanceAsync(TimeSpan.FromSeconds(44));

        Assert.Equal(["[s succeeded, 1]", "[s skipped, 2]"], counted.Select(count => $"{count}"));
        Assert.Equal(2, spans.Select(span => span!.TraceId).Distinct().Count());
        Assert.All(spans, span => Assert.Equal("s", span!.GetTagItem("schedule")));

        Task RunAsync(ScheduledRun run, CancellationToken cancel)
        {
            spans.Add(Activity.Current);
            return Task.Delay(TimeSpan.FromSeconds(25), run.Time, cancel);
        }
    }

    [Theory]
    [InlineData("s", "0 25 * * *", null, "is not a cron expression")]
    [InlineData("s", "", null, "is not a cron expression")]
    [InlineData("s", "* * * *", null, "is not a cron expression")]
    [InlineData("s", "0 0 12 * * ? 2030", null, "is not a cron expression")]
    [InlineData("s", "H * * * *", null, "is not a cron expression")]
    [InlineData("s", "*/0 * * * *", null, "is not a cron expression")]
    [InlineData("s", "0 0 30 2 *", null, "never occurs")]
    [InlineData("s", "@daily", "Europe/Berln", "no time zone")]
    [InlineData("s", "@daily", "", "no time zone")]
    [InlineData("s", "@daily", "Europe", "no time zone")]
    [InlineData("a/b", "@daily", null, "the name is not usable")]
    [InlineData("", "@daily", null, "the name is not usable")]
    [InlineData("first", "@daily", null, "Several schedules are called")]
    public async Task A_bad_schedule_is_refused_at_startup(string name, string expression, string? zone, string why)
    {
        var refusal = await Assert.ThrowsAsync<OptionsValidationException>(() => StartAsync(1, o => o
            .AddSchedule("first", " 0  7 * * MON ", NoteAsync).AddSchedule(name, expression, NoteAsync, zone)));

        Assert.Contains(why, Assert.Single(refusal.Failures), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Bad_options_are_refused_together()
    {
        var refusal = await Assert.ThrowsAsync<OptionsValidationException>(() => StartAsync(1, o => o.AddSchedule(
            "s", "@daily", NoteAsync,
            configure: s => (s.Missed, s.MaxAttempts, s.RetryDelay, s.Timeout, s.StopTimeout) =
                ((MissedRuns)7, 0, TimeSpan.Zero, TimeSpan.MaxValue, TimeSpan.FromHours(1)))));

        Assert.Equal(5, refusal.Failures.Count());
    }

    [Fact]
    public Task Through_faults_a_schedule_for_every_second_misses_none_and_commits_none_twice() =>
        Seeds.ForEachAsync(3, async seed =>
        {
            await using TestCluster cluster = await StartAsync(3, Configure, seed);
            var random = new Random(seed);
            for (int faults = 0; faults < 10; faults++)
            {
                await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(random.Next(8_000)));
                TestMember victim = cluster.Members[random.Next(3)];
                int fault = random.Next(4);
                await (fault switch
                {
                    0 => cluster.KillAsync(victim),
                    1 => cluster.StopAsync(victim),
                    2 => cluster.PauseAsync(victim),
                    _ => cluster.IsolateAsync(victim),
                });
                await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(random.Next(15_000)));
                await (fault switch
                {
                    2 => cluster.ResumeAsync(victim),
                    3 => cluster.HealAsync(victim),
                    _ => cluster.RestartAsync(victim),
                });
            }

            await cluster.AdvanceAsync(TimeSpan.FromSeconds(40));
            long seconds = (long)(cluster.Time.GetUtcNow() - Start).TotalSeconds;
            await cluster.AdvanceAsync(TimeSpan.FromSeconds(2));

            string last = (await cluster.Members[0].Jobs<int>().GetStatusAsync("main"))!.Checkpoint!;
            Assert.InRange(long.Parse(last, CultureInfo.InvariantCulture), seconds, seconds + 3);
        });

    private static bool IsProblem(TestLogLine line) => line.Level >= LogLevel.Warning;

    private static void Configure(OrchestratorOptions options) => options.AddMessage<long>()
        .AddJobs<int, long>("ledgers", CountSecondsAsync, jobs => jobs.Declare("main", 0))
        .AddSchedule(
            "s", "* * * * * *",
            (run, cancel) =>
            {
                run.Enqueue("ledgers", "main", (long)(run.DueAt - Start).TotalSeconds);
                return Task.Delay(TimeSpan.FromMilliseconds(300), run.Time, cancel);
            },
            configure: s => (s.Missed, s.Overlap) = (MissedRuns.RunAll, OverlappingRuns.Queue));

    // After a gap or a repetition, the count stays negative.
    private static async Task CountSecondsAsync(IJob<int, long> job)
    {
        long last = job.Checkpoint;
        while (await job.ReceiveAsync() is { Message: long second } delivery)
        {
            await job.SaveAsync(last = second == last + 1 ? second : -1, acknowledge: delivery);
        }
    }
}
