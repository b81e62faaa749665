using System.Diagnostics.Metrics;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing.Model;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: inboxes and schedules have alerts and gauges, and reading them is rare.
/// Method: their keys are written by hand into an etcd in memory, in virtual time.
/// </summary>
public sealed class JobSurveyTests
{
    private const string Jobs = "/app/__ao__/jobs/";
    private const string Report = "ao.schedules/report";

    private readonly ModelEtcd _etcd = new(new ModelEtcdOptions());
    private IEtcdClient _client = null!;
    private JobsWorkload _workload = null!;

    private DateTimeOffset Now => _etcd.Time.GetUtcNow();

    private int Requests => _etcd.History.Calls.Length;

    [Fact]
    public void Empty_inboxes_cost_one_count_and_others_are_read_every_30_seconds_while_the_store_changes() =>
        Run(async () =>
        {
            await AddJobAsync("k/a");
            await ReadAsync();
            Assert.Equal((1, 0), (Reads("inbox/"), Reads("cursor/")));

            await AddCommandAsync("k/a");
            for (int second = 0; second < 100; second++)
            {
                await _client.Kv.PutAsync($"{Jobs}checkpoint/k/a", "1");
                await ReadAsync(afterSeconds: 1);
            }

            Assert.Equal((4, 3), (Reads("inbox/"), Reads("cursor/")));

            await ReadAsync(afterSeconds: 31);
            int before = Requests;
            await ReadAsync(afterSeconds: 600);
            Assert.Equal(before, Requests);

            int Reads(string prefix) => _etcd.History.Calls.Select(call => call.Request).OfType<RangeRequest>()
                .Count(read => read.Key.ToStringUtf8().Equals(Jobs + prefix, StringComparison.Ordinal));
        });

    [Fact]
    public void A_command_ages_without_a_read_but_only_while_it_is_known_to_wait() => Run(async () =>
    {
        await AddJobAsync("k/a");
        await AddCommandAsync("k/a");
        Assert.Empty((await ReadAsync(afterSeconds: 290)).Alerts);

        WorkloadReport late = await ReadAsync(afterSeconds: 11);
        Assert.Equal(["Warning k/a AO-JOB-0333"], AlertsOf(late));
        Assert.Equal(301, (int)late.Inboxes.Single().OldestAge.TotalSeconds);

        await _client.Kv.PutAsync($"{Jobs}checkpoint/k/a", "1");
        Assert.Equal(301, (int)(await ReadAsync(afterSeconds: 10)).Inboxes.Single().OldestAge.TotalSeconds);
    });

    [Theory]
    [InlineData("c")]
    [InlineData("r")]
    public void A_delivery_that_has_failed_for_a_minute_is_one_alert_with_its_error(string group) => Run(async () =>
    {
        await AddJobAsync("k/a");
        await AddEntryAsync("k/a", $"{group}/0000000000000001/1-1");
        await _client.Kv.PutAsync($"{Jobs}inbox/k/a/{group}/0000000000000001/1-1", $$"""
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

        await _client.Kv.DeleteAsync($"{Jobs}plan/spec/k/a");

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
        await _client.Kv.DeleteAsync($"{Jobs}plan/claim/{Report}");
        await _client.Kv.PutAsync($"{Jobs}plan/wait/{Report}", """{"why":"removed","isRemoved":true}""");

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
            await _client.Kv.PutAsync($"{Jobs}checkpoint/{Report}", $$"""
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

    private static string[] AlertsOf(WorkloadReport report) =>
        [.. report.Alerts.Select(alert => $"{alert.Severity} {alert.Subject} {alert.Code}")];

    private static List<string> GaugesOf(WorkloadReport report)
    {
        using var instruments = new Instruments(nameof(JobSurveyTests));
        new AlertTelemetry(instruments, NullLogger.Instance).Export([], [report with { Jobs = [] }]);
        List<string> series = [];
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Tags?.Any(tag => tag.Value is nameof(JobSurveyTests)) is true)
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

    private void Run(Func<Task> test) => _etcd.Time.Run(
        async () =>
        {
            await using IEtcdClient client = _etcd.CreateClient("test");
            (_client, _workload) = (client, new JobsWorkload(client, KeyPrefix.Of("/app/"), "__ao__", _etcd.Time));
            await test();
        },
        limit: TimeSpan.FromHours(4));

    private async Task<WorkloadReport> ReadAsync(int afterSeconds = 0)
    {
        await Task.Delay(TimeSpan.FromSeconds(afterSeconds), _etcd.Time);
        return await _workload.ReadAsync(_etcd.Revision, CancellationToken.None);
    }

    private async Task AddJobAsync(string path, string spec = "{}")
    {
        await _client.Kv.PutAsync($"{Jobs}plan/spec/{path}", $"{spec}\n1");
        await _client.Kv.PutAsync($"{Jobs}cursor/{path}/tail", "");
        if (spec is "{}")
        {
            await _client.Kv.PutAsync($"{Jobs}plan/claim/{path}", """{"member":"n1"}""");
        }
    }

    private Task AddCommandAsync(string path) => AddEntryAsync(path, InboxKeys.CommandName(1, "1-1"));

    private Task AddReminderAsync(string path, DateTimeOffset dueAt) =>
        AddEntryAsync(path, InboxKeys.ReminderName(dueAt, "1-1"));

    private async Task AddEntryAsync(string path, string name) => await _client.Kv.PutAsync(
        $"{Jobs}inbox/{path}/{name}", $$"""{"version":1,"type":"Charge","storedAt":"{{Now:O}}"}""" + "\n{}");

    private async Task SaveScheduleAsync(string outcomes, string run = "null")
    {
        IEnumerable<string> history =
            outcomes.Split(' ').Select(outcome => $$"""{"dueAt":"{{Now:O}}","outcome":"{{outcome}}"}""");
        await _client.Kv.PutAsync($"{Jobs}checkpoint/{Report}", $$"""
            {"version":1,"expression":"0 0 1 1 *","timeZone":"UTC","handledUntil":"{{Now:O}}",
             "nextRunAt":"2001-01-01T00:00:00Z","run":{{run}},"history":[{{string.Join(',', history)}}]}
            """);
    }
}
