using ActorOrchestrator;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Benchmarks.Jobs;

/// <summary>A host with the orchestrator, all of whose options are the defaults.</summary>
internal sealed class OurMember : IMember
{
    private const int PutsInFlight = 64;

    private readonly string _etcd;

    public OurMember(Runner runner, string name, string etcd, Report report)
    {
        _etcd = etcd;
        HostApplicationBuilder builder = IMember.Builder();
        builder.Services.AddSingleton(report);
        if (runner is Runner.OrchestratorInAkka)
        {
            builder.Services.AddAkka(
                "bench", akka => akka.ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory()));
        }

        builder.Services.AddActorOrchestrator("bench", o => o
            .UseEtcd(etcd).AddJobs<JobActor, int>("jobs").AddSingleton<LeaderActor>(IMember.Leader)
            .AddMessage<Ping>().MemberId = name);
        Host = builder.Build();
    }

    public IHost Host { get; }

    private IJobs<int> Jobs => Host.Services.GetRequiredService<IJobs<int>>();

    public async Task<string> StartAsync()
    {
        await Host.StartAsync();
        return _etcd;
    }

    public async Task ProbeAsync()
    {
        IActorRef leader = await Host.Services.GetRequiredService<IRequiredActor<LeaderActor>>().GetAsync();
        await leader.Ask<Ping>(new Ping(0));
        await Jobs.PutAsync(IMember.Probe, 0);
        await Jobs.AskAsync<Ping>(IMember.Probe, new Ping(0));
    }

    public Task PutAsync(int count)
    {
        IJobs<int> jobs = Jobs;
        return Parallel.ForAsync(
            0, count, new ParallelOptions { MaxDegreeOfParallelism = PutsInFlight },
            (i, cancel) => new ValueTask(jobs.PutAsync($"{i}", i, cancel)));
    }

    public Task<Func<Task>> ConnectAsync(string id)
    {
        IJobs<int> jobs = Jobs;
        return Task.FromResult<Func<Task>>(() => jobs.AskAsync<Ping>(id, new Ping(1)));
    }

    internal sealed class JobActor(IJob<int> job, Report report) : EchoActor(job.Id, report);

    internal sealed class LeaderActor(IJob job, Report report) : EchoActor(job.Id, report);
}
