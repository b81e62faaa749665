using ActorOrchestrator.Jobs.Ownership;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: a draining member stops its jobs when others can take them, and never waits long for that.
/// Method: 80 jobs on two members, in virtual time.
/// </summary>
public sealed class JobDrainTests
{
    private const int Jobs = 80;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly List<IJob<int>> _started = [];

    private List<IJob<int>> Asked => [.. _started.Where(job => job.Stopping.IsCancellationRequested)];

    [Fact]
    public async Task The_jobs_of_a_draining_leader_stop_in_slices_after_the_next_leader_has_placed_them()
    {
        await using TestCluster cluster = await StartAsync();
        TestMember leader = cluster.Members.Single(member => member.IsLeader);
        TestMember other = cluster.Members.Single(member => member != leader);

        Task<IDrainReply> drained = leader.Send(new Drain());
        await cluster.RunUntilAsync(() => Asked.Count > 0);

        Assert.InRange(Asked.Count, 1, JobDrain.JobsPerStep);
        Assert.All(_started, job => Assert.NotNull(
            cluster.Find(EtcdKey.Of($"/simulated/__ao__/jobs/plan/assign/{other.Name}/work/{job.Id}"))));
        await cluster.AdvanceAsync(Second);
        Assert.Equal((Jobs / 2, Jobs), (Asked.Count, _started.Count(job => job.IsHeld)));
        Assert.IsType<Drained>(await drained);
    }

    [Fact]
    public async Task Members_that_drain_together_do_not_wait_for_each_other()
    {
        await using TestCluster cluster = await StartAsync();
        await cluster.Members[0].AskAsync(new Evict("a test"));
        await cluster.Members[1].AskAsync(new Evict("a test"));
        Task<IDrainReply> first = cluster.Members[0].Send(new Drain());
        await cluster.AdvanceAsync(Second / 4);

        Task<IDrainReply> second = cluster.Members[1].Send(new Drain());
        await cluster.AdvanceAsync(Second);

        Assert.True(first.IsCompleted && second.IsCompleted);
        Assert.All(await Task.WhenAll(first, second), reply => Assert.IsType<Drained>(reply));
    }

    [Fact]
    public async Task Without_a_leader_the_jobs_of_a_draining_member_stop_after_two_seconds()
    {
        await using TestCluster cluster = await StartAsync();
        await cluster.Members[0].AskAsync(new Evict("a test"));
        await cluster.Members[1].AskAsync(new Evict("a test"));

        Task<IDrainReply> drained = cluster.Members[0].Send(new Drain());
        await cluster.AdvanceAsync(Second * 1.5);
        Assert.Empty(Asked);

        await cluster.AdvanceAsync(Second);
        Assert.Equal(Jobs / 2, Asked.Count);
        Assert.IsType<Drained>(await drained);
    }

    private async Task<TestCluster> StartAsync()
    {
        TestCluster cluster = await TestCluster.StartAsync(2, configure: o => o.AddJobs<int>("work", job =>
        {
            _started.Add(job);
            return Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping);
        }));
        await cluster.AdvanceAsync(Second * 3);
        for (int i = 0; i < Jobs; i++)
        {
            await cluster.Members[0].Jobs<int>().PutAsync($"{i}", i);
        }

        await cluster.AdvanceAsync(Second * 3);
        return cluster;
    }
}
