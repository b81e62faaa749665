using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Akka.Actor;
using Akka.TestKit.Xunit2;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Cron.Tests;

/// <summary>
/// Goal: a host runs its schedule.
/// Method: the actor system is that of Akka's TestKit, and etcd is in memory; the work tells the test.
/// </summary>
public sealed class ProgramTests : TestKit
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task A_schedule_runs_in_real_time()
    {
        HostApplicationBuilder builder = Host.CreateApplicationBuilder();
        builder.Services.AddSingleton(Sys);
        builder.Services.AddInMemoryEtcd();
        builder.Services.AddActorOrchestrator("cron", o => o
            .UseEmbeddedEtcd()
            .AddSchedule("tick", "* * * * * *", TellAsync));
        using IHost host = builder.Build();
        await host.StartAsync();

        ScheduledRun first = await ExpectMsgAsync<ScheduledRun>(Patience);
        ScheduledRun second = await ExpectMsgAsync<ScheduledRun>(Patience);

        Assert.True(second.DueAt > first.DueAt);
        await host.StopAsync();
    }

    private Task TellAsync(ScheduledRun run, CancellationToken cancel)
    {
        TestActor.Tell(run);
        return Task.CompletedTask;
    }
}
