using System.Diagnostics.Metrics;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Monitoring;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: inboxes and schedules have alerts and gauges.
/// Method: their keys are written by hand into an etcd in memory, in virtual time.
/// </summary>
public sealed class InboxAndScheduleAlertTests : StoredJobsTest
{
    private const string Report = "ao.schedules/report";

    [Theory]
    [InlineData(100, 1_000, "Warning k/a AO-JOB-0335")]
    [InlineData(1_000, 105, "Warning inboxes AO-JOB-0336")]
    public void Four_fifths_of_a_limit_by_weight_are_an_alert_for_the_leader_and_for_a_reader(
        int limit, int total, string alert)
    {
        var options = new OrchestratorOptions { Advanced = { TotalInboxLimit = total } };
        options.AddJobs<int, int>("k", _ => Task.CompletedTask, kind => kind.InboxLimit = limit);
        Run(FillAndEmptyAsync, InboxLimits.Of(options));

        async Task FillAndEmptyAsync()
        {
            await AddJobAsync("k/a", spec: """{"paused":true}""");
            await AddJobAsync("k/b");
            await AddEntryAsync("k/b", InboxKeys.CommandName(1, "1-4"));
            foreach (string stamp in "1-64 2-4 3-4 4-4 5-1 6-1 7-1".Split(' '))
            {
                await AddEntryAsync("k/a", InboxKeys.ReminderName(Now.AddDays(30), stamp));
            }

            Assert.Empty((await ReadAsync()).Alerts);

            await AddCommandAsync("k/a");
            Assert.Equal([alert], AlertsOf(await ReadAsync()));
            Assert.Equal([alert], AlertsOf((await LookAsync()).ReportAt(Now)));

            await AddCommandAsync("k/a"); // A rewritten entry counts once.
            await Client.Kv.DeleteAsync($"{Jobs}inbox/k/a/{InboxKeys.CommandName(1, "1-1")}");
            Assert.Empty((await ReadAsync()).Alerts);
        }
    }

    [Theory]
    [InlineData(199_999, 51, false)]
    [InlineData(200_000, 1, true)]
    [InlineData(1_000, 52, true)]
    public void Four_fifths_of_an_outbox_are_an_alert(int unsent, int mebibytes, bool hasAlert) => Run(async () =>
    {
        await AddJobAsync(Report);
        await Client.Kv.PutAsync($"{Jobs}checkpoint/{Report}", $$"""
            {"version":1,"expression":"0 * * * *","timeZone":"UTC","handledUntil":"{{Now:O}}",
             "outbox":{"count":{{unsent}},"bytes":{{mebibytes << 20}},"sendAt":"{{Now:O}}",
                       "refusedSince":null,"error":null},"history":[]}
            """);

        Assert.Equal(hasAlert ? [$"Warning {Report} AO-JOB-0337"] : [], AlertsOf(await ReadAsync()));
    });

    [Fact]
    public void Entries_that_are_older_than_their_job_are_not_its_entries() => Run(async () =>
    {
        await AddEntryAsync("k/a", "d/1-1");
        await AddJobAsync("k/a");

        Assert.Empty((await ReadAsync()).Alerts);
    });

    [Fact]
    public void A_command_that_has_waited_for_five_minutes_is_an_alert() => Run(async () =>
    {
        await AddJobAsync("k/a");
        await AddCommandAsync("k/a");
        Assert.Empty((await ReadAsync(afterSeconds: 290)).Alerts);

        WorkloadReport late = await ReadAsync(afterSeconds: 11);
        Assert.Equal(["Warning k/a AO-JOB-0333"], AlertsOf(late));
        Assert.Equal(301, (int)late.Inboxes.Single().OldestAge.TotalSeconds);
    });

    [Theory]
    [InlineData("c")]
    [InlineData("r")]
    public void A_delivery_that_has_failed_for_a_minute_is_one_alert_with_its_error(string group) => Run(async () =>
    {
        await AddJobAsync("k/a");
        await AddEntryAsync("k/a", $"{group}/0000000000000001/1-1");
        await Client.Kv.PutAsync($"{Jobs}inbox/k/a/{group}/0000000000000001/1-1", $$"""
            {"version":1,"type":"T","storedAt":"{{Now:O}}","attempts":3,"retryAt":"{{Now:O}}","error":"down"}
            {}
            """);
        Assert.Empty((await ReadAsync(afterSeconds: 50)).Alerts);

        Assert.Equal(["Error k/a AO-JOB-0331"], AlertsOf(await ReadAsync(afterSeconds: 11)));
        Alert later = Assert.Single((await ReadAsync(afterSeconds: 600)).Alerts);
        Assert.EndsWith(": down", later.Text, StringComparison.Ordinal);
    });

    [Fact]
    public void An_overdue_reminder_is_an_alert_but_not_a_future_one_nor_what_waits_for_a_paused_job() =>
        Run(async () =>
        {
            await AddJobAsync("overdue/a");
            await AddReminderAsync("overdue/a", Now);
            await AddJobAsync("future/a");
            await AddReminderAsync("future/a", Now.AddDays(1));
            await AddJobAsync("paused/a", spec: """{"paused":true}""");
            await AddCommandAsync("paused/a");

            Alert alert = Assert.Single((await ReadAsync(afterSeconds: 600)).Alerts);

            Assert.Equal("overdue/a", alert.Subject);
            Assert.StartsWith("A reminder has been due for over 5 minutes.", alert.Text, StringComparison.Ordinal);
        });

    [Fact]
    public void Dead_letters_are_one_error_for_each_kind_which_ends_as_soon_as_their_job_is_deleted() => Run(async () =>
    {
        await AddJobAsync("k/a");
        await AddJobAsync("k/b", spec: """{"paused":true}""");
        await AddEntryAsync("k/a", "d/1-1");
        await AddEntryAsync("k/b", "d/2-1");
        Assert.Equal(["Error k AO-JOB-0332"], AlertsOf(await ReadAsync()));

        await Client.Kv.DeleteAsync($"{Jobs}plan/spec/k/a");

        Assert.Equal(["Error k/b AO-JOB-0332"], AlertsOf(await ReadAsync()));
    });

    [Theory]
    [InlineData("{}", "Failed Succeeded", true)]
    [InlineData("{}", "Skipped Failed", true)]
    [InlineData("{}", "Succeeded Failed", false)]
    [InlineData("""{"paused":true}""", "Failed", false)]
    public void A_schedule_has_an_alert_if_its_last_run_has_failed(string spec, string runs, bool hasAlert) =>
        Run(async () =>
        {
            await AddJobAsync(Report, spec);
            await SaveScheduleAsync(runs);

            Assert.Equal(hasAlert ? [$"Warning {Report} AO-JOB-0340"] : [], AlertsOf(await ReadAsync()));
        });

    [Fact]
    public void A_schedule_that_an_earlier_release_took_for_removed_has_an_alert() => Run(async () =>
    {
        await AddJobAsync(Report);
        await Client.Kv.DeleteAsync($"{Jobs}plan/claim/{Report}");
        await Client.Kv.PutAsync($"{Jobs}plan/wait/{Report}", """{"why":"removed","isRemoved":true}""");

        WorkloadReport report = await ReadAsync(afterSeconds: 600);

        Assert.Contains("no running process has", Assert.Single(report.Alerts).Text, StringComparison.Ordinal);
    });

    [Fact]
    public void A_finished_job_has_an_alert_when_only_its_inbox_keeps_it() => Run(async () =>
    {
        await AddJobAsync("k/a", $$"""{"finished":true,"expiresAt":"{{Now.AddMinutes(1):O}}"}""");
        await AddCommandAsync("k/a");

        Assert.Empty((await ReadAsync()).Alerts);
        Assert.Equal(["Warning k AO-JOB-0345"], AlertsOf(await ReadAsync(afterSeconds: 61)));
    });

    [Fact]
    public void The_reminder_of_a_schedule_is_not_overdue_during_a_long_run() => Run(async () =>
    {
        await AddJobAsync(Report);
        await AddReminderAsync(Report, Now);
        await SaveScheduleAsync("Succeeded", run: $$"""{"dueAt":"{{Now:O}}","isManual":false,"member":"n1"}""");
        Assert.Empty((await ReadAsync(afterSeconds: 600)).Alerts);

        await SaveScheduleAsync("Succeeded");
        Assert.Equal([$"Warning {Report} AO-JOB-0333"], AlertsOf(await ReadAsync(afterSeconds: 31)));
    });

    [Theory]
    [InlineData(61, 30, 1, true)]
    [InlineData(59, 30, 1, false)]
    [InlineData(61, 90, 1, false)]
    [InlineData(179, 30, 90, false)]
    [InlineData(181, 30, 90, true)]
    public void A_run_that_holds_up_the_next_one_for_unusually_long_is_an_alert(
        int minutes, int nextDueAfter, int usualMinutes, bool hasAlert) => Run(async () =>
        {
            await AddJobAsync(Report);
            await Client.Kv.PutAsync($"{Jobs}checkpoint/{Report}", $$"""
                {"version":1,"expression":"0 * * * *","timeZone":"UTC","handledUntil":"{{Now:O}}",
                 "nextRunAt":"{{Now.AddMinutes(nextDueAfter):O}}",
                 "run":{"dueAt":"{{Now:O}}","isManual":false,"member":"n1","startedAt":"{{Now:O}}"},
                 "history":[{"dueAt":"{{Now:O}}","outcome":"Succeeded",
                  "startedAt":"{{Now.AddMinutes(-usualMinutes):O}}","endedAt":"{{Now:O}}"}]}
                """);

            WorkloadReport report = await ReadAsync(afterSeconds: minutes * 60);

            Assert.Equal(hasAlert ? [$"Warning {Report} AO-JOB-0343"] : [], AlertsOf(report));
        });

    [Fact]
    public void The_gauges_have_the_inboxes_of_each_kind_and_the_runs_of_each_schedule() => Run(async () =>
    {
        await AddJobAsync(Report);
        await SaveScheduleAsync("Failed");
        await AddJobAsync("k/a");
        await AddJobAsync("k/b");
        await AddCommandAsync("k/a");
        await ReadAsync(afterSeconds: 60);
        await AddCommandAsync("k/b");
        await AddEntryAsync("k/b", "d/1-1");

        Assert.Equal(
            [
                "jobs.inbox ao.schedules command 0", "jobs.inbox ao.schedules reminder 0",
                "jobs.inbox ao.schedules deadLetter 0", "jobs.inbox k command 2", "jobs.inbox k reminder 0",
                "jobs.inbox k deadLetter 1", "jobs.inbox.age ao.schedules 0", "jobs.inbox.age k 100",
                "schedules.next.time report 978307200", "schedules.last.outcome report failed 1",
            ],
            GaugesOf(await ReadAsync(afterSeconds: 40)));
    });

    private static List<string> GaugesOf(WorkloadReport report)
    {
        using var instruments = new Instruments(nameof(InboxAndScheduleAlertTests));
        new AlertTelemetry(instruments, NullLogger.Instance).Export([], [report with { Jobs = [] }]);
        List<string> series = [];
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Tags?.Any(tag => tag.Value is nameof(InboxAndScheduleAlertTests)) is true)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>((gauge, value, tags, _) => Add(gauge, value, tags));
        listener.SetMeasurementEventCallback<long>((gauge, value, tags, _) => Add(gauge, value, tags));
        listener.SetMeasurementEventCallback<double>((gauge, value, tags, _) => Add(gauge, (long)value, tags));
        listener.Start();
        listener.RecordObservableInstruments();
        return series;

        void Add(Instrument gauge, long value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
        {
            if (!tags.IsEmpty)
            {
                string attributes = string.Join(' ', tags.ToArray().Select(tag => tag.Value));
                series.Add($"{gauge.Name["actororchestrator.".Length..]} {attributes} {value}");
            }
        }
    }

    private async Task SaveScheduleAsync(string outcomes, string run = "null")
    {
        IEnumerable<string> history =
            outcomes.Split(' ').Select(outcome => $$"""{"dueAt":"{{Now:O}}","outcome":"{{outcome}}"}""");
        await Client.Kv.PutAsync($"{Jobs}checkpoint/{Report}", $$"""
            {"version":1,"expression":"0 0 1 1 *","timeZone":"UTC","handledUntil":"{{Now:O}}",
             "nextRunAt":"2001-01-01T00:00:00Z","run":{{run}},"history":[{{string.Join(',', history)}}]}
            """);
    }
}
