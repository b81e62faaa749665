using ActorOrchestrator.EtcdServer;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using OpenTelemetry.Metrics;

namespace ActorOrchestrator.Deployment.Tests.Outages;

/// <summary>
/// Goal: each alert fires exactly one of the shipped rules, also in a service that only has jobs.
/// Method: a real Prometheus scrapes a plain host, and then series that are written by hand.
/// </summary>
public sealed class RuleTests : IDisposable
{
    private const string Retrying =
        """actororchestrator_dm_subtask_health{task="x",source="s",health="retrying"} 1""" + "\n"
        + """actororchestrator_dm_subtask_delay_seconds{task="x",source="s"} 9""" + "\n";

    private const string FeedWarns =
        """actororchestrator_feed_state{feed="x",state="warning"} 1""" + "\n"
        + """actororchestrator_feed_delay_seconds{feed="x"} 9""" + "\n";

    private static readonly (string Series, string Rule)[] Table =
    [
        (Alert("error", "job", "AO-JOB-0331"), "AoDeliveriesFail"),
        (Alert("warning", "job", "AO-JOB-0344"), "AoCommandsUndelivered"),
        (Alert("warning", "job", "AO-JOB-0336"), "AoInboxNearlyFull"),
        (Alert("warning", "entity", "AO-JOB-0353"), "AoIdsGrow"),
        (Alert("warning", "store", "AO-TRE-2713"), "AoStoreNotCompacted"),
        (Alert("error", "job", "AO-JOB-0332"), "AoDeadLetters"),
        (Alert("warning", "job", "AO-JOB-0333"), "AoCommandsWait"),
        (Alert("warning", "job", "AO-JOB-0333") + Alert("warning", "job", "AO-JOB-0311"), "AoJobNotRunning"),
        (Alert("warning", "job", "AO-JOB-0340"), "AoScheduleFailed"),
        (Alert("warning", "job", "AO-JOB-0343"), "AoScheduleHangs"),
        (Alert("error", "task", "AO-MST-4320"), "AoTaskDiffers"),
        (Retrying, "AoTaskRetries"),
        (Retrying + Alert("error", "task", "AO-SRC-4601"), "AoTaskStands"),
        (Alert("warning", "task", "AO-MST-4321"), "AoBinlogExpires"),
        (FeedWarns + Alert("error", "changefeed", "AO-CAP-8203"), "AoFeedFailed"),
        (FeedWarns + Alert("warning", "changefeed", "AO-CAP-8103"), "AoBinlogExpires"),
        ("""actororchestrator_feed_delay_seconds{feed="x"} 9""" + "\n", "AoFeedBehind"),
        (Alert("error", "store", "AO-ORC-0111"), "AoNeedsAction"),
        (Alert("warning", "store", "AO-JOB-0314"), "AoStoreFull"),
        (Alert("error", "store", "AO-ETC-0522") + "etcd_mvcc_db_total_size_in_bytes 9\n"
            + "etcd_server_quota_backend_bytes 10\n", "AoNeedsAction"),
        (Alert("warning", "store", "AO-ORC-0113"), "AoStoreRedundancy"),
        (Alert("error", "member", "AO-TRE-2707"), "AoNeedsAction"),
        (Alert("warning", "store", "AO-ORC-0114"), "AoCertificateExpires"),
        (Alert("error", "store", "AO-ORC-0114"), "AoNeedsAction"),
    ];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-rules-");
    private readonly int _port = FreePorts.Take(1)[0];

    /// <summary>The rules that the tests of this class see firing.</summary>
    public static IEnumerable<string> Covered =>
        [.. Table.Select(row => row.Rule), "AoJobNotRunning", "AoJobFailed", "AoStoreDown"];

    /// <summary>Whether a test of this class checks the Grafana panel with that query.</summary>
    public static bool Covers(string query) => IsOfJobs(query) || IsOfVerify(query);

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_job_that_fails_in_a_plain_host_fires_one_rule()
    {
        WebApplicationBuilder builder = Builder();
        builder.Services.AddOpenTelemetry()
            .WithMetrics(metrics => metrics.AddMeter("ActorOrchestrator").AddPrometheusExporter());
        builder.Services.AddInMemoryEtcd().AddActorOrchestrator("shop", o => o.UseEmbeddedEtcd()
            .AddSchedule("report", "0 0 1 1 *", (_, _) => Task.CompletedTask)
            .AddJobs<int>("endless", _ => throw new InvalidOperationException("boom"))
            .AddJobs<string, long>("limited", SaveAndFailAsync, jobs => jobs.MaxAttempts = 1));
        await using WebApplication app = builder.Build();
        app.MapPrometheusScrapingEndpoint();
        await using Prometheus prometheus = await StartAsync(app);

        await app.Services.GetRequiredService<IJobs<int>>().PutAsync("a", 1);
        await UntilOnlyAsync(prometheus, "AoJobNotRunning");
        await app.Services.GetRequiredService<IJobs<int>>().DeleteAsync("a");
        await app.Services.GetRequiredService<IJobs<string>>().PutAsync("a", "");
        await UntilOnlyAsync(prometheus, "AoJobFailed");

        await prometheus.AssertPanelsHaveDataAsync(IsOfJobs);
        await app.StopAsync();

        static async Task SaveAndFailAsync(IJob<string, long> job)
        {
            await job.SaveAsync(1);
            throw new InvalidOperationException("boom");
        }
    }

    [Fact]
    public async Task A_member_of_etcd_that_is_down_while_the_others_have_a_leader_fires_one_rule()
    {
        await using WebApplication app = Builder().Build();
        app.MapGet("/metrics", () => "actororchestrator_owner 1\netcd_server_has_leader 1\n");

        await using Prometheus prometheus = await StartAsync(app, stores: [_port, FreePorts.Take(1)[0]]);

        await UntilOnlyAsync(prometheus, "AoStoreDown");
    }

    [Fact]
    public async Task Each_alert_fires_one_rule()
    {
        string series = "";
        await using WebApplication app = Builder().Build();
        app.MapGet("/metrics", () => $"actororchestrator_owner 1\n{Volatile.Read(ref series)}");
        await using Prometheus prometheus = await StartAsync(app);

        foreach ((string exported, string rule) in Table)
        {
            Volatile.Write(ref series, exported);
            await UntilOnlyAsync(prometheus, rule);
        }

        await prometheus.AssertPanelsHaveDataAsync(IsOfVerify);
    }

    private static bool IsOfJobs(string query) => query.Contains("actororchestrator_jobs", StringComparison.Ordinal)
        || query.Contains("actororchestrator_schedules", StringComparison.Ordinal);

    private static bool IsOfVerify(string query) => query.Contains("AO-MST-4320", StringComparison.Ordinal);

    private static string Alert(string severity, string area, string code) =>
        $$"""actororchestrator_alerts{severity="{{severity}}",area="{{area}}",subject="x",code="{{code}}"} 1""" + "\n";

    private static WebApplicationBuilder Builder()
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        return builder;
    }

    private static async Task UntilOnlyAsync(Prometheus prometheus, string rule)
    {
        string[] firing = [];
        await RealTime.UntilAsync(
            async () => (firing = await prometheus.FiringAsync()).SequenceEqual([rule], StringComparer.Ordinal),
            () => $"Firing: {string.Join(", ", firing)}", TimeSpan.FromMilliseconds(250), $"only {rule}");
    }

    private async Task<Prometheus> StartAsync(WebApplication app, int[]? stores = null)
    {
        app.Urls.Add($"http://127.0.0.1:{_port}");
        await app.StartAsync();
        var prometheus = new Prometheus(_folder.FullName, [_port], stores ?? []);
        await prometheus.ReadyAsync();
        return prometheus;
    }
}
