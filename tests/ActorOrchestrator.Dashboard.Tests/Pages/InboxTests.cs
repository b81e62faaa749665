using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: operators see what waits for a job and when schedules run, and can retry, discard, run and pause.
/// Method: a member runs real jobs that reject negative charges, and two schedules of which one fails.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class InboxTests(InboxTests.Bank bank, Browser browser)
    : IClassFixture<InboxTests.Bank>, IClassFixture<Browser>
{
    private const string Markup = "<img src=x onerror=alert(1)>";
    private const string Acme = "kind=accounts&id=acme";

    [Fact]
    public async Task An_alert_leads_to_the_dead_letters_whose_texts_stay_text_and_whose_secrets_are_masked()
    {
        await using Tab tab = await browser.OpenAsync(bank.Dashboard, "");
        await tab.ShowsAsync("job accounts: 2 jobs, such as acme, have 2 dead letters.");
        await tab.Link("job accounts").ClickAsync();
        await Expect(tab.Rows("Jobs")).ToHaveCountAsync(2);
        await tab.Link("accounts/acme").ClickAsync();

        await Expect(tab.Rows("Dead letters")).ToContainTextAsync([$"Refused: {Markup}"]);
        await Expect(tab.Rows("Waiting commands")).ToContainTextAsync(["invoice-8", "invoice-9"]);
        await Expect(tab.Rows("Reminders")).ToContainTextAsync(["trial-ends"]);
        await Expect(tab.Rows("Jobs").First).ToContainTextAsync("1 dead letter2 commandsoldest ");
        await AuditAsync(tab, "jobs-inbox");

        await tab.Rows("Dead letters").GetByRole(AriaRole.Button, new() { Name = "Charge" }).ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync("\"password\": \"********\"");
        await Expect(tab.Page.Locator("main img, main script, dialog img")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_long_message_is_truncated_after_its_secrets_were_masked()
    {
        JsonNode inbox = await bank.ReadOnly.GetAsync($"jobs/inbox?{Acme}");

        JsonNode body = inbox["entries"].Where("id", "invoice-9")["body"]!;
        Assert.Equal((2_000, true, true), ($"{body["text"]}".Length, (bool)body["isCut"]!, (bool)body["isMasked"]!));
        Assert.DoesNotContain("hunter2", $"{inbox}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Dead_letters_are_retried_and_discarded_from_the_page_of_their_job()
    {
        await using Tab tab = await browser.OpenAsync(bank.Dashboard, "jobs?job=refunds/repaired");
        await Expect(tab.Rows("Dead letters")).ToHaveCountAsync(3);
        bank.IsRepaired = true;

        await DoAsync(tab, "Retry", "second", "1 dead letter of refunds/repaired is queued again.");
        await RealTime.UntilAsync(() => !bank.Charged.IsEmpty);
        await DoAsync(tab, "Discard all", "refunds/repaired", "2 dead letters of refunds/repaired are discarded.");

        await Expect(tab.Rows("Dead letters")).ToHaveCountAsync(0);
        Assert.Equal(["second"], bank.Charged);
    }

    [Fact]
    public async Task Waiting_messages_are_retried_discarded_and_cancelled_for_a_job_or_its_kind()
    {
        IJobs<byte> jobs = bank.ReadOnly.Services.GetRequiredService<IJobs<byte>>();
        await jobs.PutAsync("late", 0);
        await jobs.EnqueueAsync("late", new Charge(1), "stuck");
        await jobs.ScheduleAsync("late", "fee", new Charge(1), RealTime.Clock.GetUtcNow().AddDays(1));
        await using Tab tab = await browser.OpenAsync(bank.Dashboard, "jobs?kind=payouts&job=payouts/late");

        await DoAsync(tab, "Retry now", "stuck", "1 failing message of payouts/late is retried now.");
        await RealTime.UntilAsync(async () => (await jobs.GetInboxAsync("late"))!.Entries[0].Attempts == 2);
        await DoAsync(tab, "Retry now", "payouts", "1 failing message of payouts is retried now.");
        await AuditAsync(tab, "jobs-waiting");
        await DoAsync(tab, "Discard", "stuck", "1 waiting command of payouts/late is discarded.");
        await DoAsync(tab, "Cancel reminder", "fee", "1 reminder of payouts/late is discarded.");

        Assert.Empty((await jobs.GetInboxAsync("late"))!.Entries);
        await jobs.DeleteAsync("late");
    }

    [Fact]
    public async Task The_reminder_that_wakes_a_schedule_cannot_be_discarded()
    {
        const string Export = "kind=ao.schedules&id=export";
        JsonNode next = (await bank.Dashboard.GetAsync($"jobs/inbox?{Export}"))["entries"].Where("name", "next");

        string route = $"jobs/inbox/discard?{Export}&entry={next["key"]}";

        Assert.Equal("409 AO-JOB-0341", await bank.Dashboard.TryAsync(HttpMethod.Post, $"{route}&dryRun=true"));
        Assert.Equal("409 AO-JOB-0341", await bank.Dashboard.TryAsync(HttpMethod.Post, route));
    }

    [Fact]
    public async Task An_alert_leads_to_the_history_of_a_schedule_whose_last_run_has_failed()
    {
        await using Tab tab = await browser.OpenAsync(bank.Dashboard, "");
        await tab.ShowsAsync("schedule export: The schedule's last run has failed:");
        await Expect(tab.Page.Locator(".side nav a", new() { HasText = "Schedules" })).ToContainTextAsync("1 needing");
        await tab.Link("schedule export").ClickAsync();

        await Expect(tab.Rows("History")).ToContainTextAsync([Markup]);
        await Expect(tab.Main.Locator("pre")).ToContainTextAsync($"at {typeof(InboxTests).FullName}");
        await Expect(tab.Rows("Schedules").First).ToContainTextAsync("exportscheduled0 7 29 2 *Europe/Berlinin ");
        await Expect(tab.Main.Locator("img, script")).ToHaveCountAsync(0);
        await AuditAsync(tab, "schedules");
    }

    [Fact]
    public async Task The_server_searches_the_schedules_and_an_open_one_need_not_be_on_the_page()
    {
        await using Tab tab = await browser.OpenAsync(bank.Dashboard, "schedules?schedule=report&q=berlin");

        await Expect(tab.Rows("Schedules")).ToHaveCountAsync(1);
        await Expect(tab.Button("Delete report")).ToBeVisibleAsync();
        Assert.Equal("export", (await bank.Dashboard.GetAsync("schedules?search=berlin&limit=5")).Rows("name"));
        Assert.Equal("report", (await bank.Dashboard.GetAsync("schedules?offset=1")).Rows("name").Split(',')[0]);
    }

    [Fact]
    public async Task A_schedule_is_paused_resumed_and_run_from_its_page()
    {
        await using Tab tab = await browser.OpenAsync(bank.Dashboard, "schedules?schedule=report");

        await DoAsync(tab, "Pause", "report", "is asked to pause");
        await tab.ShowsAsync("reportpaused");
        Assert.Equal(
            "409 AO-JOB-0341", await bank.Dashboard.TryAsync(HttpMethod.Post, "schedules/report/run?dryRun=true"));
        await DoAsync(tab, "Resume", "report", "is asked to continue");
        await tab.ShowsAsync("reportscheduled");
        await DoAsync(tab, "Run now", "report", "is asked to run now");

        await Expect(tab.Rows("History")).ToContainTextAsync(["succeeded"]);
    }

    [Fact]
    public async Task A_failed_run_is_repeated_and_its_schedule_is_deleted_from_its_page()
    {
        await using Tab tab = await browser.OpenAsync(bank.Dashboard, "schedules?schedule=sync");
        await DoAsync(tab, "Run now", "sync", "is asked to run now");

        await tab.Rows("History").GetByRole(AriaRole.Button).ClickAsync();
        await tab.Dialog.GetByRole(AriaRole.Button, new() { Name = "Retry" }).ClickAsync();
        await Expect(tab.Dialog.Locator(".good")).ToContainTextAsync("is asked to repeat its run");
        await tab.PressAsync("Escape");
        await Expect(tab.Rows("History")).ToContainTextAsync(["succeeded"]);

        await DoAsync(tab, "Delete", "sync", "are removed permanently");
        await Expect(tab.Rows("Schedules")).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task A_read_only_dashboard_offers_no_command()
    {
        await using Tab tab = await browser.OpenAsync(bank.ReadOnly, "jobs?job=accounts/acme");
        await tab.ShowsAsync("Dead letters: 1");
        await Expect(tab.Main.Locator(".actions button")).ToHaveCountAsync(0);

        await tab.GoAsync("schedules?schedule=export");
        await tab.ShowsAsync("History");
        await Expect(tab.Main.Locator(".actions button")).ToHaveCountAsync(0);
    }

    [Theory]
    [InlineData(true, $"jobs/inbox/discard?{Acme}&dryRun=true", "200")]
    [InlineData(true, $"jobs/inbox/retry?{Acme}&dryRun=true", "200")]
    [InlineData(true, $"jobs/inbox/discard?{Acme}&entry=", "400 AO-API-9504")]
    [InlineData(true, $"jobs/inbox/discard?{Acme}&key=1", "400 AO-API-9504")]
    [InlineData(true, $"jobs/inbox/discard?{Acme}&entry=nothing&dryRun=true", "404 AO-API-9503")]
    [InlineData(true, "jobs/inbox/retry?kind=accounts&id=nobody", "404 AO-API-9503")]
    [InlineData(true, "jobs/inbox/all/discard?kind=accounts&dryRun=true", "200")]
    [InlineData(true, "jobs/inbox/all/discard?kind=account", "404 AO-API-9503")]
    [InlineData(true, "jobs/inbox/all/discard?kind=", "404 AO-API-9503")]
    [InlineData(true, $"jobs/inbox/all/discard?{Acme}", "400 AO-API-9504")]
    [InlineData(false, "jobs/inbox/all/discard?kind=accounts", "403 AO-API-9501")]
    [InlineData(true, "schedules/export/pause?dryRun=true", "200")]
    [InlineData(true, "schedules/export/retry?dryRun=true", "200")]
    [InlineData(true, "schedules/export/retry?dueAt=2001-01-01T00:00:00Z", "409 AO-JOB-0341")]
    [InlineData(true, "schedules/export/retry?dueAt=soon", "400 AO-API-9504")]
    [InlineData(true, "schedules/export/run?dueAt=2001-01-01T00:00:00Z", "400 AO-API-9504")]
    [InlineData(true, "schedules/nothing/run", "404 AO-API-9503")]
    [InlineData(false, $"jobs/inbox/discard?{Acme}", "403 AO-API-9501")]
    [InlineData(false, "schedules/export/pause", "403 AO-API-9501")]
    public async Task A_preview_and_a_refused_command_change_nothing(bool mayChange, string command, string answer)
    {
        App app = mayChange ? bank.Dashboard : bank.ReadOnly;

        Assert.Equal(answer, await app.TryAsync(HttpMethod.Post, command));

        Assert.Equal(1, (int)(await app.GetAsync($"jobs/inbox?{Acme}"))["counts"]!["deadLetters"]!);
        Assert.Equal("scheduled", $"{(await app.GetAsync("schedules")).Where("name", "export")["state"]}");
    }

    internal static async Task DoAsync(Tab tab, string label, string of, string answer)
    {
        await tab.Button($"{label} {of}").First.ClickAsync();
        await tab.Dialog.GetByRole(AriaRole.Button, new() { Name = label }).ClickAsync();
        await Expect(tab.Dialog.Locator(".good")).ToContainTextAsync(answer);
        await tab.PressAsync("Escape");
    }

    internal static async Task AuditAsync(Tab tab, string picture)
    {
        await tab.Page.ScreenshotAsync(
            new() { Path = Checkout.PathOf($"artifacts/pages/{picture}.png"), FullPage = true });
        await tab.Page.SetViewportSizeAsync(360, 740);
        Assert.Empty(await tab.AuditAsync());
    }

    public sealed record Charge(int Cents, string Password = "hunter2", string Note = "");

    public sealed class Bank : IAsyncLifetime
    {
        private Store _store = null!;
        private App _member = null!;

        /// <summary>It starts last, so its first count of the inboxes is complete.</summary>
        internal App Dashboard { get; private set; } = null!;

        internal App ReadOnly => _member;

        internal bool IsRepaired { get; set; }

        internal ConcurrentQueue<string> Charged { get; } = new();

        public async Task InitializeAsync()
        {
            _store = await Store.StartAsync();
            _member = await App.StartAsync((builder, _) => builder.Services.AddActorOrchestrator("app", o => o
                .UseEtcd(_store.Address).AddMessage<Charge>()
                .AddJobs<int>("accounts", RunAsync, FailFast).AddJobs<long>("refunds", RunAsync, FailFast)
                .AddJobs<byte>("payouts", AlwaysFailAsync, jobs => jobs.RedeliveryDelay = TimeSpan.FromHours(1))
                .AddSchedule("report", "0 7 29 2 *", (_, _) => Task.CompletedTask)
                .AddSchedule(
                    "sync", "0 7 29 2 *",
                    (run, _) => run.Attempt == 1 ? throw new PermanentFailureException("No.") : Task.CompletedTask)
                .AddSchedule(
                    "export", "0 7 29 2 *", (_, _) => throw new IOException(Markup), "Europe/Berlin",
                    schedule => schedule.MaxAttempts = 1)));

            IJobs<int> jobs = _member.Services.GetRequiredService<IJobs<int>>();
            await RejectAsync(jobs, "acme", Markup);
            await RejectAsync(jobs, "zeta", "only");
            IJobs<long> refunds = _member.Services.GetRequiredService<IJobs<long>>();
            await RejectAsync(refunds, "repaired", "first", "second", "third");
            await jobs.PauseAsync("acme");
            await RealTime.UntilAsync(async () => await jobs.GetStatusAsync("acme") is { State: JobState.Paused });
            await jobs.EnqueueAsync("acme", new Charge(800), "invoice-8");
            await jobs.EnqueueAsync("acme", new Charge(900, Note: new string('x', 5_000)), "invoice-9");
            await jobs.ScheduleAsync("acme", "trial-ends", new Charge(1), RealTime.Clock.GetUtcNow().AddDays(14));

            ScheduleClient schedules = _member.Services.GetRequiredService<ScheduleClient>();
            await RealTime.UntilAsync(async () => await schedules.ListAsync() is [{ NextRunAt: not null }, _, _]);
            await schedules.RunNowAsync("export");
            await RealTime.UntilAsync(async () => await schedules.GetStatusAsync("export") is { History: [_] });
            Dashboard = await _store.WatchAsync("/app/", o => o.AllowCommands = true);
            await Dashboard.GetAsync("jobs");
        }

        public async Task DisposeAsync()
        {
            await Dashboard.DisposeAsync();
            await _member.DisposeAsync();
            await _store.DisposeAsync();
        }

        private static void FailFast(JobOptions jobs) =>
            (jobs.MaxDeliveries, jobs.RestartDelay) = (1, TimeSpan.FromMilliseconds(10));

        private static async Task AlwaysFailAsync(IJob<byte> job)
        {
            if (await job.ReceiveAsync() is not null)
            {
                throw new IOException("The bank is down.");
            }
        }

        private static async Task RejectAsync<T>(IJobs<T> jobs, string job, params string[] ids)
            where T : struct
        {
            await jobs.PutAsync(job, default);
            foreach (string id in ids)
            {
                await jobs.EnqueueAsync(job, new Charge(-1), id);
            }

            await RealTime.UntilAsync(async () => (await jobs.GetInboxAsync(job))!.DeadLetters == ids.Length);
        }

        private async Task RunAsync<T>(IJob<T> job)
            where T : struct
        {
            while (await job.ReceiveAsync() is { } delivery)
            {
                if (!IsRepaired)
                {
                    throw new InvalidOperationException($"Refused: {delivery.Id}");
                }

                await job.AcknowledgeAsync(delivery);
                Charged.Enqueue(delivery.Id);
            }
        }
    }
}
