using Akka;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>
/// Goal: jobs and singletons run whichever process has won the election.
/// Method: the first host leads, and lacks what a later one has.
/// </summary>
public sealed class AnyLeaderTests
{
    [Fact]
    public async Task A_client_never_leads_and_reaches_a_singleton_that_keeps_its_checkpoint()
    {
        await using JobService service =
            await JobService.StartAsync(o => o.AddJobClient<NotUsed>("total").AddMessage<Add>().AddMessage<Sum>());
        IJobs<NotUsed> client = service["a"].Services.GetRequiredService<IJobs<NotUsed>>();
        await service.UntilHealthAsync("ready", HealthStatus.Healthy);
        await service.AddAsync("b", AddTotal);
        await RealTime.UntilAsync(async () => await client.GetStatusAsync("total") is { State: JobState.Running });
        await client.AskAsync<Sum>("total", new Add(5));

        await service.StopAsync("b");
        Assert.False(service.Orchestrator().Leadership.IsLeader);
        await service.AddAsync("c", AddTotal);

        Assert.Equal(new Sum(6, "c"), await AskAsync<Total>(service, "c"));

        static void AddTotal(OrchestratorOptions o) =>
            o.AddSingleton<Total, long>("total").AddMessage<Add>().AddMessage<Sum>();
    }

    private static Task<Sum> AskAsync<TActor>(JobService service, string member) => service[member].Services
        .GetRequiredService<IRequiredActor<TActor>>().ActorRef.Ask<Sum>(new Add(1), RealTime.Patience);

    private sealed class Total : ReceiveActor
    {
        public Total(IJob<NotUsed, long> job) => Receive<Add>(add => RunTask(async () =>
        {
            await job.SaveAsync(job.LastCheckpoint + add.Number);
            Sender.Tell(new Sum(job.LastCheckpoint, job.MemberId));
        }));
    }
}
