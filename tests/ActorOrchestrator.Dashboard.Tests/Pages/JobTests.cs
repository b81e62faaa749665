using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: operators see who runs which job and what is wrong with it, and can pause, resume and move it.
/// Method: two members run real jobs: one that saves, one that throws markup, and one that fits nowhere.
/// </summary>
public sealed class JobTests(JobTests.JobCluster cluster, Browser browser)
    : IClassFixture<JobTests.JobCluster>, IClassFixture<Browser>
{
    private const string Markup = "<img src=x onerror=alert(1)>";
    private const string Odd = "../a%2F?&#<img src=y>";
    private const string Acme = "kind=tenants&id=acme";

    private App App => cluster.Nodes[0];

    [Fact]
    public async Task Jobs_that_fail_or_fit_nowhere_come_first_and_need_attention_and_their_texts_stay_text()
    {
        await using Tab tab = await browser.OpenAsync(App, "");
        await tab.ShowsAsync(
            $"job tenants/{Odd}: The job is retrying:",
            "job tenants/render: The job is waiting: no process has all of its labels");
        await tab.GoAsync("jobs");

        await Expect(tab.Rows("Jobs")).ToContainTextAsync([Markup, "tenants/renderwaiting", "tenants/acmerunning"]);
        await tab.Link($"tenants/{Odd}").ClickAsync();
        await tab.ShowsAsync(
            "Last failure", "Next attempt in", "Nothing was saved.", "JobCluster.RunAsync(",
            "Inner exception: System.IO.IOException", "The disk is full.");
        await Expect(tab.Rows("Recent failed attempts").First).ToContainTextAsync(Markup);
        await Expect(tab.Main.Locator("img, script")).ToHaveCountAsync(0);
        await tab.Page.ScreenshotAsync(
            new() { Path = Checkout.PathOf("artifacts/pages/jobs-failing.png"), FullPage = true });
        await tab.Page.SetViewportSizeAsync(360, 740);
        Assert.Empty(await tab.AuditAsync());

        await tab.Link("waiting: 1").ClickAsync();
        await Expect(tab.Rows("Jobs")).ToHaveCountAsync(1);
    }

    [Fact]
    public async Task A_job_is_moved_unpinned_paused_reset_resumed_and_restarted_from_its_page()
    {
        string other = $"{(await App.GetAsync($"jobs/status?{Acme}"))["job"]!["member"]}" is "a" ? "b" : "a";
        await using Tab tab = await browser.OpenAsync(App, "jobs?job=tenants/acme");

        await DoAsync($"Move to {other}", "is asked to move", $"Member{other}Since", $"Pinned to{other}");
        await DoAsync("Unpin", "may run on any member");
        await Expect(tab.Button("Unpin tenants/acme")).ToHaveCountAsync(0);
        await DoAsync("Pause", "is asked to stop", "tenants/acmepaused");
        await DoAsync("Reset", "loses its checkpoint", "Nothing was saved.");
        await DoAsync("Resume", "is asked to run again", "tenants/acmerunning");
        int starts = JobCluster.StartsOfAcme;
        await DoAsync("Restart", "is asked to restart");
        await RealTime.UntilAsync(() => JobCluster.StartsOfAcme > starts);

        async Task DoAsync(string label, string answer, params string[] shown)
        {
            await tab.Button($"{label} tenants/acme").First.ClickAsync();
            await tab.Dialog.GetByRole(AriaRole.Button, new() { Name = label }).ClickAsync();
            await Expect(tab.Dialog.Locator(".good")).ToContainTextAsync(answer);
            await tab.PressAsync("Escape");
            await tab.ShowsAsync(shown);
        }
    }

    [Fact]
    public async Task Secrets_in_a_value_and_a_checkpoint_are_masked()
    {
        await App.UntilAsync($"jobs/status?{Acme}", job => job["checkpoint"] is null, false);

        JsonNode job = await App.GetAsync($"jobs/status?{Acme}");

        Assert.All(["value", "checkpoint"], part =>
            Assert.Contains("\"********\"", $"{job[part]!["text"]}", StringComparison.Ordinal));
        Assert.DoesNotContain("hunter2", $"{job}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, $"pause?{Acme}&dryRun=true", "200")]
    [InlineData(0, $"reset?{Acme}&dryRun=true", "200")]
    [InlineData(1, $"reset?{Acme}", "403 AO-API-9501")]
    [InlineData(0, $"move?{Acme}&member=nobody&dryRun=true", "409 AO-JOB-0301")]
    [InlineData(0, "move?kind=tenants&id=render&member=a", "409 AO-JOB-0301")]
    [InlineData(0, $"move?{Acme}", "400 AO-API-9504")]
    [InlineData(0, "pause?kind=&id=acme", "400 AO-API-9504")]
    [InlineData(0, "pause?kind=tenants&id=nobody", "404 AO-API-9503")]
    [InlineData(1, $"pause?{Acme}", "403 AO-API-9501")]
    public async Task A_preview_and_a_refused_command_change_nothing(int node, string command, string answer)
    {
        long before = await LastChangeAsync();

        Assert.Equal(answer, await cluster.Nodes[node].TryAsync(HttpMethod.Post, $"jobs/{command}"));

        Assert.Equal(before, await LastChangeAsync());

        async Task<long> LastChangeAsync() =>
            (await cluster.Store.Etcd.Kv.GetAsync(KeyRange.Prefix("/app/__ao__/jobs/plan/spec/"))).Kvs
            .Max(spec => spec.ModRevision);
    }

    [Fact]
    public async Task Many_jobs_are_listed_in_pages_and_are_one_concern()
    {
        foreach (int[] some in Enumerable.Range(1_000, 300).Chunk(100))
        {
            await Txn.Of([.. some.Select(id => Op.Put($"/many/__ao__/jobs/plan/spec/mail/{id}", "{}\n{}"))])
                .CommitAsync(cluster.Store.Etcd.Kv);
        }

        await using App app = await cluster.Store.WatchAsync("/many/");

        JsonNode list = await app.GetAsync("jobs");
        Assert.Equal((200, 300), (list["jobs"]!.AsArray().Count, (int)list["matches"]!));
        Assert.Equal("1299 waiting", (await app.GetAsync("jobs?search=MAIL/1299"))["jobs"].Rows("id", "state"));
        Assert.Equal("1199, 1200", (await app.GetAsync("jobs?offset=199&limit=2"))["jobs"].Rows("id"));
        Assert.Equal("400 AO-API-9504", await app.TryAsync(HttpMethod.Get, "jobs?limit=0"));
        foreach (string filter in (string[])["kind=other", "state=running", "member=a"])
        {
            Assert.Equal(0, (int)(await app.GetAsync($"jobs?{filter}"))["matches"]!);
        }

        Assert.StartsWith(
            "300 jobs are waiting, such as 1000:",
            $"{(await app.GetAsync("cluster"))["concerns"].Where("area", "job")["text"]}", StringComparison.Ordinal);

        await using Tab tab = await browser.OpenAsync(app, "jobs");
        await tab.Button("Next").ClickAsync();
        await tab.ShowsAsync("51 to 100 of 300", "mail/1050");
    }

    public sealed record Tenant(string Password, string[] Needs);

    public sealed class JobCluster : IAsyncLifetime
    {
        private static int s_startsOfAcme;

        internal static int StartsOfAcme => Volatile.Read(ref s_startsOfAcme);

        internal Store Store { get; private set; } = null!;

        /// <summary>a, whose dashboard may change things, and b.</summary>
        internal List<App> Nodes { get; } = [];

        public async Task InitializeAsync()
        {
            Store = await Store.StartAsync();
            Nodes.AddRange([await JoinAsync("a"), await JoinAsync("b")]);
            await RealTime.UntilAsync(async () =>
                (await Store.Etcd.Kv.GetAsync(KeyRange.Prefix("/app/__ao__/jobs/plan/offer/"))).Count == 2);
            IJobs<Tenant> jobs = Nodes[0].Services.GetRequiredService<IJobs<Tenant>>();
            await jobs.PutAsync("acme", new Tenant("hunter2", []));
            await jobs.PutAsync(Odd, new Tenant("", []));
            await jobs.PutAsync("render", new Tenant("", ["gpu"]));

            // Pinned, so that it does not move for balance, and fail again, when another job is moved.
            await Nodes[0].UntilAsync("jobs", all => all["jobs"].Rows("state"), "retrying, waiting, running");
            await jobs.MoveAsync(Odd, (await jobs.GetStatusAsync(Odd))!.Member);
        }

        public async Task DisposeAsync()
        {
            await Task.WhenAll(Nodes.Select(node => node.DisposeAsync().AsTask()));
            await Store.DisposeAsync();
        }

        private static async Task RunAsync(IJob<Tenant, Tenant> job)
        {
            if (job.Id is Odd)
            {
                throw new InvalidOperationException(Markup, new IOException("The disk is full."));
            }

            Interlocked.Increment(ref s_startsOfAcme);
            await job.SaveAsync(job.Value);
            await Task.Delay(Timeout.Infinite, job.Stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        private Task<App> JoinAsync(string name) => App.StartAsync((builder, _) => builder.Services
            .AddActorOrchestrator("app", o =>
            {
                o.MemberId = name;
                o.UseEtcd(Store.Address).AddJobs<Tenant, Tenant>("tenants", RunAsync, kind =>
                    (kind.Needs, kind.RestartDelay) = (tenant => tenant.Needs, TimeSpan.FromHours(1)));
            })
            .AddActorOrchestratorDashboard(o => o.AllowCommands = name is "a"));
    }
}
