using Akka.Actor;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>The program that <see cref="SignalTests"/> starts: a web service with an orchestrator.</summary>
internal static class SignalledShop
{
    // Akka's phase waits for 5 seconds by default, and so does the host below.
    private static readonly TimeSpan Needed = TimeSpan.FromSeconds(6);

    /// <param name="way">How the orchestrator is added, which is also its prefix.</param>
    /// <param name="etcd">The address of etcd.</param>
    public static async Task RunAsync(string way, string etcd)
    {
        var prefix = KeyPrefix.Of($"/{way}/");
        SingleKey<long> order = KeySchema.Under(prefix).Single("order", Codec.Int64);
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Services.AddRoutingCore();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(5));
        Add(builder.Services, way, prefix, o =>
        {
            o.UseEtcd(etcd).AddReactor("worker", prefix.Below("job"), () => new Worker(prefix), ReactorScope.Member);
            o.Advanced.Root = prefix;
            o.DrainTimeout = way is "cut" ? TimeSpan.FromSeconds(1) : TimeSpan.FromMinutes(1);
        });

        WebApplication app = builder.Build();
        app.MapGet("/order", async (IOrchestrator shop) =>
        {
            Console.WriteLine("under way");
            await Task.Delay(Timeout.InfiniteTimeSpan, RealTime.Clock, app.Lifetime.ApplicationStopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

            // A drain that began with the signal has ended the leadership by now.
            await RealTime.DelayAsync(TimeSpan.FromSeconds(0.5));
            return (await shop.PutAsync(order, 1)).GetType().Name;
        });
        await app.StartAsync();
        IOrchestrator started = app.Services.GetRequiredService<IOrchestrator>();
        await RealTime.UntilAsync(async () => (await started.AskAsync(new OrchestratorProtocol.GetStatus()))
            .Trees.All(tree => tree.Phase is TreePhase.Ready));
        Console.WriteLine(app.Urls.Single());
        await app.WaitForShutdownAsync();
    }

    private static void Add(
        IServiceCollection services, string way, KeyPrefix prefix, Action<OrchestratorOptions> configure)
    {
        switch (way)
        {
            case "with-orchestrator":
                services.AddAkka("app", akka => akka.WithOrchestrator<Teller>("shop", prefix, configure));
                services.AddOrchestrators();
                return;
            case "add-akka":
                services.AddAkka("app", _ => { });
                break;
            case "own-system":
                services.AddSingleton(_ => ActorSystem.Create("app"));
                break;
        }

        services.AddActorOrchestrator("shop", o => configure(o.AddReactor<Teller>(prefix)));
    }

    /// <summary>Takes its time to hand over, and then saves its position.</summary>
    private sealed class Worker(KeyPrefix prefix) : IReactor
    {
        private readonly SingleKey<long> _position =
            KeySchema.Under(prefix.Below("job")).Single("position", Codec.Int64);

        private long? _since;

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            if (!context.Draining)
            {
                return TickResult.Nothing;
            }

            return RealTime.Clock.GetElapsedTime(_since ??= RealTime.Clock.GetTimestamp()) < Needed
                ? new TickResult.Continue([]) { RequeueAfter = TimeSpan.FromSeconds(0.5) }
                : TickResult.Finish(PatchGroup.Named("last").Mutate(_position, _ => Patch.Set(7L)));
        }
    }
}
