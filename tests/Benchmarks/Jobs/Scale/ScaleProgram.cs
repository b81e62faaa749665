using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using ActorOrchestrator;
using ActorOrchestrator.TestSupport;
using ActorOrchestrator.Web;
using Akka.Actor;
using Benchmarks.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Benchmarks.Jobs.Scale;

/// <summary>A service with one kind of job and the dashboard, which <see cref="ScaleService"/> drives.</summary>
internal sealed class ScaleProgram(
    IJobs<int> jobs, ConcurrentDictionary<string, IActorRef> started, SemaphoreSlim applied)
{
    public const string Verb = "scale-member";

    /// <summary>The name of the process that runs no jobs.</summary>
    public const string Client = "client";

    // The leader also reacts to the claim of a job that has started, and that is part of the job's cost.
    private static readonly TimeSpan Settling = TimeSpan.FromMilliseconds(200);

    public static async Task RunAsync(string name, string etcd, string inboxLimit)
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(["--urls", "http://127.0.0.1:0"]);
        builder.Logging.SetMinimumLevel(LogLevel.Warning);
        builder.Services.AddSingleton<ScaleProgram>().AddSingleton(new SemaphoreSlim(0))
            .AddSingleton(new ConcurrentDictionary<string, IActorRef>(StringComparer.Ordinal));
        builder.Services.AddActorOrchestrator("app", options =>
        {
            options.UseEtcd(etcd).AddMessage<Ping>();
            options.MemberId = name;
            options.Advanced.TotalInboxLimit = Number(inboxLimit);
            if (name is Client)
            {
                options.AddJobClient<int>("counters");
            }
            else
            {
                options.AddJobs<CounterActor, int, long>("counters");
            }
        });
        builder.Services.AddActorOrchestratorWeb();
        await using WebApplication app = builder.Build();
        app.MapActorOrchestratorWeb("/ao");
        await app.StartAsync();
        ScaleProgram program = app.Services.GetRequiredService<ScaleProgram>();
        await RealTime.UntilAsync(program.ReachesEtcdAsync);
        Console.WriteLine($"done {app.Urls.Single()}");
        await await Task.WhenAny(app.WaitForShutdownAsync(), MemberProgram.ServeAsync(program.ExecuteAsync));
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    // On a busy machine, the first TLS handshake of a process can outlast the deadline of a call.
    private async Task<bool> ReachesEtcdAsync()
    {
        try
        {
            await jobs.GetStatusAsync("0");
            return true;
        }
        catch (JobException failure)
        {
            Console.WriteLine(failure.Message);
            return false;
        }
    }

    private async Task<double> ExecuteAsync(string line)
    {
        if (line.Split(' ') is not [var call, var count, var jobCount, var first, var callers])
        {
            throw new InvalidOperationException($"Unknown command '{line}'.");
        }

        double[] results = new double[Number(count)];
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = Number(callers) };
        await Parallel.ForAsync(0, results.Length, parallel, async (i, _) =>
            results[i] = await MeasureAsync(Enum.Parse<Call>(call), $"{Number(first) + (i % Number(jobCount))}"));
        return Figure.Median(results);
    }

    private async Task<double> MeasureAsync(Call call, string id)
    {
        if (call is Call.Allocate)
        {
            return await AllocationAsync(id);
        }

        long start = Stopwatch.GetTimestamp();
        await CallAsync(call, id);
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }

    private Task CallAsync(Call call, string id) => call switch
    {
        Call.Put => jobs.PutAsync(id, 0),
        Call.Pause => jobs.PauseAsync(id),
        Call.Remind => jobs.ScheduleAsync(id, "renew", new Ping(0), DateTimeOffset.UtcNow.AddMonths(1)),
        Call.Enqueue => jobs.EnqueueAsync(id, new Ping(0), $"{Guid.NewGuid()}"),
        Call.Command => CommandAsync(id),
        Call.Message => jobs.AskAsync<Ping>(id, new Ping(0)),
        Call.Save => started[id].Ask(new CounterActor.Save()),
        Call.PutAndAsk => PutAndAskAsync(id),
        _ => throw new ArgumentOutOfRangeException(nameof(call)),
    };

    private async Task CommandAsync(string id)
    {
        await CallAsync(Call.Enqueue, id);
        await applied.WaitAsync();
    }

    private async Task PutAndAskAsync(string id)
    {
        await CallAsync(Call.Put, id);
        await CallAsync(Call.Message, id);
    }

    private async Task<long> AllocationAsync(string id)
    {
        long before = GC.GetTotalAllocatedBytes(precise: true);
        await CallAsync(Call.Put, id);
        while (!started.ContainsKey(id))
        {
            await Task.Delay(Settling / 10);
        }

        await Task.Delay(Settling);
        return GC.GetTotalAllocatedBytes(precise: true) - before;
    }
}
