using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: a new job and its first message wait for etcd, and not for a tick or a long backoff.
/// Method: virtual time is counted in puts, on an etcd that answers within a millisecond.
/// </summary>
public sealed class NewJobTests
{
    [Theory]
    [InlineData(0, 0.05, 3)]
    [InlineData(1, 0.25, 8)]
    public async Task The_first_message_reaches_a_new_job_within_a_few_round_trips(
        int sender, double latencyMs, int maxPuts)
    {
        await using TestCluster cluster = await TestCluster.StartAsync(
            0, etcd: new ModelEtcdOptions { Latency = TimeSpan.FromMilliseconds(latencyMs) });
        await cluster.AddMemberAsync(o => o.AddMessage(codec: Codec.Int64)
            .AddJobs<int>("work", job => Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping)));
        await cluster.AddMemberAsync(o => o.AddMessage(codec: Codec.Int64).AddJobClient<int>("work"));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(5));
        IJobs<int> jobs = cluster.Members[sender].Jobs<int>();
        TimeSpan puts = TimeSpan.Zero;
        long began = cluster.Time.GetTimestamp();

        for (int i = 0; i < 3; i++)
        {
            long before = cluster.Time.GetTimestamp();
            await jobs.PutAsync($"{i}", i);
            puts += cluster.Time.GetElapsedTime(before);

            // A method takes no messages, which only its owner can say.
            JobException refusal = await Assert.ThrowsAsync<JobException>(() => jobs.SendAsync($"{i}", 0L));
            Assert.Contains("it is a method", refusal.Message, StringComparison.Ordinal);
        }

        Assert.InRange(cluster.Time.GetElapsedTime(began) / puts, 1, maxPuts);
    }
}
