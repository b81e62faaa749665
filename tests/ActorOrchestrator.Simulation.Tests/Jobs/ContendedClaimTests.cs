using ActorOrchestrator.Jobs;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: a member that waits for claims misses no release.
/// Method: the test writes and deletes the claims of another member, while etcd's answers are slower than its watches.
/// </summary>
public sealed class ContendedClaimTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly JobKeys Keys = new("/simulated/__ao__/");

    [Fact]
    public async Task A_release_that_overtakes_the_refusal_of_a_claim_is_not_missed()
    {
        List<string> started = [];
        EtcdKey released = Keys.Claims.At("work/released").Key;
        FaultPlan faults = FaultPlan.None.With(
            new FaultTrigger.Chance(1), new Fault.Delay(TimeSpan.Zero, Second), new FaultMatch("Txn", $"{released}"));
        await using TestCluster cluster = await TestCluster.StartAsync(
            1, etcd: new ModelEtcdOptions { Faults = faults }, configure: o => o.AddJobs<int>("work", job =>
            {
                started.Add(job.Id);
                return Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping);
            }));
        await cluster.LeaderAsync();

        // The first job keeps the watch open.
        foreach (string id in (string[])["held", "released"])
        {
            cluster.Put(Keys.Claims, $"work/{id}", new Claim("other", cluster.Time.GetUtcNow(), ""));
            await cluster.Members[0].Jobs<int>().PutAsync(id, 0);
            await cluster.AdvanceAsync(Second / 2);
        }

        cluster.Delete(released);
        await cluster.AdvanceAsync(Second * 3);

        Assert.Equal(["released"], started);
    }
}
