using ActorOrchestrator.Tests.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Activations;

/// <summary>
/// Goal: the stated lifetime alone decides whether a method that returns has finished.
/// Method: hosts whose declared job returns for different reasons.
/// </summary>
public sealed class JobLifetimeTests
{
    [Theory]
    [InlineData(JobLifetime.Continuous, "host", JobState.Running, false)]
    [InlineData(JobLifetime.Once, "job", JobState.Finished, false)]
    [InlineData(null, "job", JobState.Running, false)]
    [InlineData(null, "host", JobState.Finished, true)]
    public async Task The_lifetime_decides_what_a_return_during_a_shutdown_means(
        JobLifetime? lifetime, string token, JobState state, bool warns)
    {
        var journal = new Journal();
        await using JobService service = await StartAsync(lifetime, async job =>
        {
            CancellationToken stop = token is "job"
                ? job.Stopping
                : job.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
            journal.Enqueue("started");
            await Task.Delay(Timeout.InfiniteTimeSpan, job.Time, stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
        await journal.UntilAsync("started");

        await service.StopAsync("a");
        await service.AddAsync("b");

        Assert.Equal(0, (await service.UntilAsync("x", job => job.State == state)).Restarts);
        Assert.Equal(warns, service.Log.Of(313).Count > 0);
    }

    [Fact]
    public async Task A_continuous_method_that_returns_is_restarted_until_it_calls_Finish()
    {
        int starts = 0;
        await using JobService service = await StartAsync(JobLifetime.Continuous, job =>
        {
            if (++starts == 3)
            {
                job.Finish();
            }

            return Task.CompletedTask;
        });

        JobStatus status = await service.UntilAsync("x", job => job.State is JobState.Finished);

        Assert.Equal((3, 2L), (starts, status.Restarts));
        Assert.Contains("returned without being asked", status.LastError, StringComparison.Ordinal);
    }

    private static Task<JobService> StartAsync(JobLifetime? lifetime, Func<IJob<string>, Task> run) =>
        JobService.StartAsync(o => o.AddJobs("work", run, jobs =>
        {
            jobs.Lifetime = lifetime;
            jobs.RestartDelay = TimeSpan.FromMilliseconds(10);
            jobs.Declare("x", "v");
        }));
}
