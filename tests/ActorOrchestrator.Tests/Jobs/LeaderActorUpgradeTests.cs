using ActorOrchestrator.Etcd;
using Akka;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>
/// Goal: a singleton gets the backlog that a leader actor of release 0.5.0 has left.
/// Method: the test writes that release's keys into the store of a service.
/// </summary>
public sealed class LeaderActorUpgradeTests
{
    private const string Keys = "/app/__ao__/jobs/";

    // The body is {"number":7}.
    private const string OldBacklog =
        """{"version":1,"messages":[{"from":1,"message":{"to":"","type":"Add","body":"eyJudW1iZXIiOjd9"}}]}""";

    [Fact]
    public async Task A_singleton_gets_the_backlog_of_the_leader_actor_once()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o));
        await service.Etcd.Kv.PutAsync(Keys + "backlog/one", OldBacklog);

        await service.AddAsync("b", AddSingleton);

        await service.Journal.UntilAsync("7");
        Assert.Empty((await service.Etcd.Kv.GetAsync(KeyRange.Prefix(Keys + "backlog/"))).Kvs);
    }

    [Fact]
    public async Task The_backlog_that_release_0_3_has_left_of_a_deleted_job_does_not_go_to_a_later_one()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o));
        await service.Etcd.Kv.PutAsync(Keys + "backlog/one/one", OldBacklog);

        await service.AddAsync("b", AddSingleton);
        await service.Journal.UntilAsync("started");
        await service["b"].Services.GetRequiredService<IJobs<NotUsed>>().SendAsync("one", new Add(8));

        await service.Journal.UntilAsync("8");
        Assert.Equal(["started", "8"], service.Journal);
    }

    private static void AddSingleton(OrchestratorOptions options) => Adder.AddTo(options).AddSingleton<Recorder>("one");

    private sealed class Recorder : ReceiveActor
    {
        public Recorder(Journal journal)
        {
            journal.Enqueue("started");
            Receive<Add>(add => journal.Enqueue($"{add.Number}"));
        }
    }
}
