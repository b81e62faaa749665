using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Akka.Actor;
using Akka.TestKit.Xunit2;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Cron.Tests;

/// <summary>
/// Goal: a host begins the work of a schedule that is put.
/// Method: the actor system is that of Akka's TestKit, and etcd is in memory; the work tells the test.
/// </summary>
public sealed class ProgramTests : TestKit
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task A_schedule_that_is_put_is_followed()
    {
        HostApplicationBuilder builder = Host.CreateApplicationBuilder();
        builder.Services.AddSingleton(Sys);
        builder.Services.AddEmbeddedEtcd();
        builder.Services.AddActorOrchestrator("cron", o => o
            .UseEmbeddedEtcd()
            .AddJobs<Schedule, Run>("schedules", new Scheduler(TellAsync).FollowAsync));
        using IHost host = builder.Build();
        await host.StartAsync();

        await host.Services.GetRequiredService<IJobs<Schedule>>()
            .PutAsync("backup", new Schedule(TimeSpan.FromMinutes(1)));

        Assert.Equal(1, (await ExpectMsgAsync<Run>(Patience)).Number);
        await host.StopAsync();
    }

    private Task TellAsync(string job, Run run, CancellationToken cancel)
    {
        TestActor.Tell(run);
        return Task.CompletedTask;
    }
}
