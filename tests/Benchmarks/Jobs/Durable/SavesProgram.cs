using System.Diagnostics;
using System.Globalization;
using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Benchmarks.Jobs.Durable;

/// <summary>For each line of its input, 100 actors save for a second, and it prints their rate.</summary>
internal static class SavesProgram
{
    public const string Verb = "saves-member";

    private const int Jobs = 100;

    private static readonly TimeSpan RoundTime = TimeSpan.FromSeconds(1);

    /// <param name="store"><c>embedded</c> and a folder, or <c>etcd</c> and an endpoint.</param>
    public static async Task RunAsync(string[] store)
    {
        bool isEmbedded = store[0] is "embedded";
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        if (isEmbedded)
        {
            builder.Services.AddEmbeddedEtcd(store[1]);
        }

        builder.Services.AddActorOrchestrator("bench", options =>
        {
            _ = isEmbedded ? options.UseEmbeddedEtcd() : options.UseEtcd(store[1]);
            options.AddJobs<SavingActor, int, long>("savers").AddMessage<SaveUntil>().AddMessage<Saved>();
        });
        using IHost host = builder.Build();
        await host.StartAsync();
        IJobs<int> jobs = host.Services.GetRequiredService<IJobs<int>>();
        string[] ids = [.. Enumerable.Range(0, Jobs).Select(job => $"{job}")];
        await Task.WhenAll(ids.Select(id => jobs.PutAsync(id, 0)));

        // On a thread of its own: a blocked thread of the pool would be missed by the actors.
        while (await Task.Factory.StartNew(
            Console.ReadLine, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default) is { })
        {
            long start = Stopwatch.GetTimestamp();
            var round = new SaveUntil(start + (long)(RoundTime.TotalSeconds * Stopwatch.Frequency));
            Saved[] saved = await Task.WhenAll(ids.Select(id => jobs.AskAsync<Saved>(id, round)));
            double rate = saved.Sum(job => job.Count) / Stopwatch.GetElapsedTime(start).TotalSeconds;
            Console.WriteLine(rate.ToString(CultureInfo.InvariantCulture));
        }

        await host.StopAsync();
    }

    internal sealed record SaveUntil(long Timestamp);

    internal sealed record Saved(long Count);

    internal sealed class SavingActor : ReceiveActor
    {
        public SavingActor(IJob<int, long> job)
        {
            long saves = job.Checkpoint;
            ReceiveAsync<SaveUntil>(async round =>
            {
                (IActorRef sender, long before) = (Sender, saves);
                while (Stopwatch.GetTimestamp() < round.Timestamp)
                {
                    await job.SaveAsync(++saves);
                }

                sender.Tell(new Saved(saves - before));
            });
        }
    }
}
