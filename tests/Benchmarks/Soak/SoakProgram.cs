using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Benchmarks.Soak;

/// <summary>The jobs tutorial's program without its delay. Its command line is its configuration.</summary>
/// <remarks>It declares <c>jobs</c> importers, and prints a <see cref="SoakReport"/> four times a second. With
/// <c>churn</c>, it also creates jobs under new ids, asks them, and removes them.</remarks>
internal static class SoakProgram
{
    public const string Verb = "soak-member";

    private const int PageSize = 100;
    private const int ChurnersPerProcess = 4;

    public static async Task RunAsync(string[] arguments)
    {
        using var series = new SeriesCounter();
        var tally = new Tally();
        HostApplicationBuilder builder = Host.CreateApplicationBuilder(arguments);
        builder.Logging.ClearProviders().SetMinimumLevel(LogLevel.Warning)
            .AddSimpleConsole(console => console.SingleLine = true);
        int count = int.Parse(builder.Configuration["jobs"] ?? "0", CultureInfo.InvariantCulture);
        bool churns = builder.Configuration["churn"] is not null;
        builder.Services.AddSingleton(tally).AddConfiguredEtcd(defaultDataDir: null);
        builder.Services.AddActorOrchestrator("shop", o => Configure(o.UseConfiguredEtcd(), count, churns));
        using IHost host = builder.Build();
        await host.StartAsync();
        if (churns)
        {
            series.Start();
            _ = Task.WhenAll(Enumerable.Range(0, ChurnersPerProcess).Select(_ => ChurnAsync(host.Services, tally)));
        }

        // The benchmark closes this input when it ends, however it ends.
        Task closed = Task.Factory.StartNew(
            Console.In.ReadToEnd, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        Task stopped = host.WaitForShutdownAsync();
        while (!closed.IsCompleted && !stopped.IsCompleted)
        {
            Console.WriteLine(new SoakReport(
                tally.Rows.Count, tally.Rows.Sum(job => job.Value / PageSize), tally.Cycles,
                series.Count()));
            await Task.WhenAny(stopped, Task.Delay(250));
        }

        if (!stopped.IsCompleted)
        {
            Process.GetCurrentProcess().Kill();
        }
    }

    private static void Configure(OrchestratorOptions options, int count, bool churns)
    {
        options.AddJobs<Importer, Tenant, long>("imports", jobs =>
        {
            for (int i = 1; i <= count; i++)
            {
                jobs.Declare($"tenant-{i:00}", new Tenant(PageSize));
            }
        });
        if (churns)
        {
            options.AddJobs<Visitor, Visit, int>("visits").AddMessage<Visit>()
                .AddJobs<int>("once", _ => Task.CompletedTask, once => once.KeepFinished = TimeSpan.FromSeconds(1));
        }
    }

    private static async Task ChurnAsync(IServiceProvider services, Tally tally)
    {
        IJobs<Visit> visits = services.GetRequiredService<IJobs<Visit>>();
        IJobs<int> once = services.GetRequiredService<IJobs<int>>();
        while (true)
        {
            string id = Guid.NewGuid().ToString("N");
            await RetryAsync(() => visits.PutAsync(id, new Visit(0)));
            await RetryAsync(() => visits.AskAsync<Visit>(id, new Visit(1)));
            await RetryAsync(() => visits.DeleteAsync(id));
            await RetryAsync(() => once.PutAsync(id, 0));
            tally.CountCycle();
            await Task.Delay(100);
        }
    }

    private static async Task RetryAsync(Func<Task> call)
    {
        while (true)
        {
            try
            {
                await call();
                return;
            }
            catch (JobException failure)
            {
                Console.WriteLine($"retrying after {failure.Code}");
                await Task.Delay(500);
            }
        }
    }

    internal sealed record Tenant(int PageSize);

    internal sealed record Visit(int Number);

    internal sealed class Tally
    {
        private long _cycles;

        public long Cycles => Volatile.Read(ref _cycles);

        /// <summary>The last row that each importer of this process has saved or has started at.</summary>
        public ConcurrentDictionary<string, long> Rows { get; } = new(StringComparer.Ordinal);

        public void CountCycle() => Interlocked.Increment(ref _cycles);
    }

    internal sealed class Importer : ReceiveActor
    {
        public Importer(IJob<Tenant, long> job, Tally tally)
        {
            long row = tally.Rows[job.Id] = job.Checkpoint;
            ReceiveAsync<string>(async next =>
            {
                row += job.Value.PageSize;
                await job.SaveAsync(row);
                tally.Rows[job.Id] = row;
                if (!job.Stopping.IsCancellationRequested)
                {
                    Self.Tell(next);
                }
            });
            Receive<StopJob>(_ => Context.Stop(Self));
            Self.Tell("next");
        }
    }

    internal sealed class Visitor : ReceiveActor
    {
        public Visitor(IJob<Visit, int> job)
        {
            ReceiveAsync<Visit>(async visit =>
            {
                await job.SaveAsync(visit.Number);
                Sender.Tell(visit);
            });
            Receive<StopJob>(_ => Context.Stop(Self));
        }
    }
}
