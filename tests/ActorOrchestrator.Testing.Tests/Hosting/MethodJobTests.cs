using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>
/// Goal: the method jobs of the manual do what it says.
/// Method: they run on test hosts.
/// </summary>
public sealed class MethodJobTests
{
    private readonly ConcurrentQueue<string> _sent = new();

    [Fact]
    public async Task A_job_that_runs_once_finishes_and_a_continuous_one_outlasts_its_host()
    {
        await using var hosts = new TestHosts(services => services.AddActorOrchestrator("shop", o =>
        {
            o.UseEtcd("http://etcd:2379");
            o.AddJobs<string>("welcome", job => SendMailAsync(job.Value), jobs => jobs.Lifetime = JobLifetime.Once);
            o.AddJobs<int, long>("counters", CountAsync, jobs => jobs.Lifetime = JobLifetime.Continuous);

            static async Task CountAsync(IJob<int, long> job)
            {
                while (!job.Stopping.IsCancellationRequested)
                {
                    await job.SaveAsync(job.LastCheckpoint + job.Value);
                    await Task.Delay(TimeSpan.FromSeconds(1), job.Time, job.Stopping);
                }
            }
        }));
        await hosts.StartAsync("a", "b");
        IJobs<string> mails = hosts["a"].Services.GetRequiredService<IJobs<string>>();
        await mails.PutAsync("ann", "ann@example.com");
        await hosts["a"].Services.GetRequiredService<IJobs<int>>().PutAsync("sheep", 1);
        await hosts.UntilAsync(async () => await mails.GetStatusAsync("ann") is { State: JobState.Finished });
        TestHost first = await hosts.WhereIsAsync("sheep");

        await hosts.StopAsync(first);

        Assert.NotSame(first, await hosts.WhereIsAsync("sheep"));
        Assert.Equal("ann@example.com", Assert.Single(_sent));
    }

    private Task SendMailAsync(string address)
    {
        _sent.Enqueue(address);
        return Task.CompletedTask;
    }
}
