using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using static Benchmarks.Migration.PlayedCluster;

namespace Benchmarks.Migration;

/// <summary>What a dashboard costs the process that serves it, on a small and on a very large cluster.</summary>
internal static class DashboardRow
{
    private const int Most = 9;
    private const int Locks = 10;
    private const int SourcesOfLock = 10;

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        foreach (int sources in (int[])[10_000, 1_000])
        {
            await using PlayedCluster cluster = await SeedAsync(seed, sources).ConfigureAwait(false);
            await using WebApplication app = await ServeAsync(cluster.Etcd).ConfigureAwait(false);
            yield return await LookAsync(cluster, app, sources).ConfigureAwait(false);

            using HttpClient http = SecretFile.SignedInClient();
            foreach (string route in (string[])["cluster", "sources", "tasks", "locks"])
            {
                var url = new Uri($"{app.Urls.Single()}/ao/api/v1/{route}");
                int bytes = (await http.GetByteArrayAsync(url).ConfigureAwait(false)).Length;
                double[] medians = await Rounds.MediansAsync(Most, async () =>
                    [await Rounds.MillisecondsAsync(() => http.GetByteArrayAsync(url)).ConfigureAwait(false)])
                    .ConfigureAwait(false);
                yield return new Figure($"  GET /{route}, {bytes / 1_000:N0} kB", medians[0], "ms").AtMost(100);
            }

            await app.StopAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Each source is served and has a subtask; locks of both modes wait. The leader is gone again.</summary>
    private static async Task<PlayedCluster> SeedAsync(int seed, int sources)
    {
        PlayedCluster cluster = await StartAsync(seed, sources, sources / 10, 10).ConfigureAwait(false);
        Dictionary<string, string> bound = await cluster.PlaceAsync(sources).ConfigureAwait(false);
        ShardedTask[] locked =
        [
            .. from index in Enumerable.Range(0, Locks)
               from mode in (ShardMode[])[ShardMode.Pessimistic, ShardMode.Optimistic]
               select new ShardedTask($"{mode}-{index}", mode, SourcesOfLock),
        ];
        await cluster.WriteAsync(locked.SelectMany(task => task.Begin())).ConfigureAwait(false);

        // In both modes, a lock has one unacknowledged order at a time.
        await new Takeover(cluster, bound).RunAsync(locked, answers: locked.Length).ConfigureAwait(false);
        await cluster.EndLeaderAsync().ConfigureAwait(false);
        await cluster.WriteAsync(new ShardedTask("all", ShardMode.Pessimistic, sources).Begin()).ConfigureAwait(false);
        return cluster;
    }

    private static async Task<WebApplication> ServeAsync(IEtcdClient etcd)
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton(etcd).AddActorOrchestratorDashboard(o =>
            (o.Root, o.Interval) = (Keys.Root.Text, TimeSpan.FromMinutes(1)));
        WebApplication app = builder.Build();
        app.Urls.Add("http://127.0.0.1:0");
        app.MapActorOrchestratorDashboard("/ao");
        await app.StartAsync().ConfigureAwait(false);
        return app;
    }

    /// <summary>A look after a key has changed, beside one bare read of all keys.</summary>
    private static async Task<Figure> LookAsync(PlayedCluster cluster, WebApplication app, int sources)
    {
        ClusterObserver observer = app.Services.GetRequiredService<ClusterObserver>();
        double[] medians = await Rounds.MediansAsync(Most, async () =>
        {
            await cluster.WriteAsync([Alive(Worker(0))]).ConfigureAwait(false);
            double bare = await Rounds.MillisecondsAsync(() => cluster.Etcd.Kv.GetAsync(Keys.Root.Range).AsTask())
                .ConfigureAwait(false);
            double look = await Rounds.MillisecondsAsync(async () =>
            {
                observer.Outdate();
                _ = (await observer.LookAsync(default).ConfigureAwait(false)).Migration.Fresh;
            }).ConfigureAwait(false);
            return [look, bare];
        }).ConfigureAwait(false);
        var figure = new Figure($"a look at {sources:N0} sources, each with a subtask", medians[0], "ms");
        return figure.AtMost(sources / 10) with { Peer = medians[1] };
    }
}
