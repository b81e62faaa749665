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
    public async Task A_leader_that_lacks_a_leader_actor_gives_way_to_a_process_that_has_it()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o, jobs => jobs.Capacity = 0));
        await RealTime.UntilAsync(() => service.Orchestrator().Leadership.IsLeader);

        await service.AddAsync("b", o => Adder.AddTo(o).AddLeaderActor<Teller>("teller"));

        Assert.Equal("b", (await AskAsync<Teller>(service, "b")).Member);
    }

    [Fact]
    public async Task Leader_actors_that_no_single_process_has_are_reported()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o).AddLeaderActor<Teller>("one"));
        await AskAsync<Teller>(service, "a");

        await service.AddAsync("b", o => Adder.AddTo(o).AddLeaderActor<Teller>("other"));

        await service.UntilHealthAsync(
            "ready", HealthStatus.Degraded, "b",
            says: "AO-JOB-0317  the leader actor other does not run, because the leader lacks it");
        Assert.True(service.Orchestrator().Leadership.IsLeader);
    }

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

    [Fact]
    public async Task A_singleton_waits_for_the_leader_actor_that_it_replaces_and_gets_a_larger_token()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o).AddLeaderActor<Teller>("one"));
        long token = (await AskAsync<Teller>(service, "a")).Total;

        await service.AddAsync("b", o => Adder.AddTo(o).AddSingleton<Teller>("one"));
        IJobs<NotUsed> singleton = service["b"].Services.GetRequiredService<IJobs<NotUsed>>();
        await RealTime.UntilAsync(
            async () => await singleton.GetStatusAsync("one") is { Reason: "no process runs jobs of this kind" });
        await RealTime.DelayAsync(TimeSpan.FromMilliseconds(300));
        Assert.Null((await singleton.GetStatusAsync("one"))!.Member);
        await service.StopAsync("a");

        Assert.InRange((await AskAsync<Teller>(service, "b")).Total, token + 1, long.MaxValue);
    }

    private static Task<Sum> AskAsync<TActor>(JobService service, string member) => service[member].Services
        .GetRequiredService<IRequiredActor<TActor>>().ActorRef.Ask<Sum>(new Add(1), RealTime.Patience);

    private sealed class Teller : ReceiveActor
    {
        public Teller(IJob job) => Receive<Add>(_ => Sender.Tell(new Sum(job.Token, job.MemberId)));
    }

    private sealed class Total : ReceiveActor
    {
        public Total(IJob<NotUsed, long> job) => Receive<Add>(add => RunTask(async () =>
        {
            await job.SaveAsync(job.LastCheckpoint + add.Number);
            Sender.Tell(new Sum(job.LastCheckpoint, job.MemberId));
        }));
    }
}
