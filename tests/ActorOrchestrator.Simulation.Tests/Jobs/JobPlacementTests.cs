using ActorOrchestrator.Monitoring;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: placement reacts to broken members, crashing jobs, cordons and deploys, and harms no healthy job.
/// Method: jobs that are methods, in virtual time.
/// </summary>
public sealed class JobPlacementTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly List<IJob<int>> _started = [];
    private readonly HashSet<string> _crashed = new(StringComparer.Ordinal);
    private Func<IJob, bool> _fails = _ => false;
    private Func<IJob, TimeSpan?> _crashesAfter = _ => null;

    private IJob<int>[] Running =>
        [.. _started.Where(job => !_crashed.Contains(job.MemberId) && job.IsHeld && !_fails(job))];

    [Theory]
    [InlineData(1)]
    [InlineData(30)]
    public async Task A_member_that_fails_jobs_which_others_run_loses_them_and_is_not_ready_until_it_recovers(int jobs)
    {
        await using TestCluster cluster = await StartAsync(2, jobs);
        _fails = job => job.MemberId is "node-3";

        TestMember broken = await cluster.AddMemberAsync(o => o.Advanced.BuildId = jobs == 1 ? "new" : null);
        await cluster.AdvanceAsync(Second * 15);

        Assert.Equal(jobs, Running.Length);
        for (int minute = 0; minute < 20; minute++)
        {
            Assert.Equal([broken], await UnreadyAsync(cluster));
            Assert.InRange(Running.Length, jobs - 1, jobs);
            await cluster.AdvanceAsync(Second * 60);
        }

        _fails = _ => false;
        await cluster.AdvanceAsync(Second * 400);
        Assert.Empty(await UnreadyAsync(cluster));
        Assert.Contains(Running, job => job.MemberId is "node-3");
    }

    [Fact]
    public async Task A_job_that_fails_everywhere_is_tried_on_each_member_and_makes_none_unready()
    {
        _fails = _ => true;
        await using TestCluster cluster = await StartAsync(3, 1);

        for (int second = 0; second < 300; second += 2)
        {
            await cluster.AdvanceAsync(Second * 2);
            Assert.Empty(await UnreadyAsync(cluster));
        }

        Assert.Equal(3, _started.DistinctBy(job => job.MemberId, StringComparer.Ordinal).Count());
        Assert.Equal(3, _started.DistinctBy(job => job.Token).Count());
    }

    [Fact]
    public async Task An_outage_of_a_dependency_makes_no_member_unready()
    {
        await using TestCluster cluster = await StartAsync(3, 2);
        await cluster.AdvanceAsync(Second * 60);

        for (int second = 0; second < 100; second++)
        {
            bool isDown = second < 8;
            _fails = _ => isDown;
            await cluster.AdvanceAsync(Second);
            Assert.Empty(await UnreadyAsync(cluster));
        }

        Assert.Equal(2, Running.Length);
        Assert.True(_started.DistinctBy(job => job.Token).Count() > 2);
    }

    [Theory]
    [InlineData(1, 4, 1.5, 4)]
    [InlineData(1, 20, 0.1, 5)]
    [InlineData(3, 30, 1.5, 6)]
    [InlineData(1, 4, 10, 8)]
    public async Task A_job_that_crashes_its_process_is_quarantined_and_its_neighbors_run_again(
        int members, int jobs, double seconds, int maxCrashes)
    {
        _crashesAfter = job => job.Id is "1" ? Second * seconds : null;
        await using TestCluster cluster = await StartAsync(members, jobs);

        await RunAndReplaceAsync(cluster, Second * 900);

        TestMember leader = await cluster.LeaderAsync();
        JobStatus failed =
            Assert.Single(await leader.Jobs<int>().ListAsync(), job => job.State is not JobState.Running);
        Assert.Equal(("1", JobState.Failed, true), (failed.Id, failed.State, failed.IsQuarantined));
        Assert.Equal(jobs - 1, Running.Length);
        Assert.InRange(_crashed.Count, 3, maxCrashes);
        Assert.Equal("AO-JOB-0315", Assert.Single((await leader.AskAsync(new GetStatus())).Troubles).Code);

        int crashes = _crashed.Count;
        await leader.Jobs<int>().ResumeAsync("1");
        await RunAndReplaceAsync(cluster, Second * 300);
        Assert.Equal((crashes + 1, jobs - 1), (_crashed.Count, Running.Length));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(8)]
    [InlineData(25)]
    public async Task A_process_that_crashes_for_another_reason_gets_no_job_quarantined(int seconds)
    {
        await using TestCluster cluster = await StartAsync(1, 4);

        for (int crash = 0; crash < 10; crash++)
        {
            await ReplaceAsync(cluster, cluster.Members[^1]);
            await cluster.RunUntilAsync(
                () => cluster.Find(EtcdKey.Of("/simulated/__ao__/jobs/plan/claim/work/0"))?.LeaseId
                    == cluster.Members[^1].LeaseId);
            await cluster.AdvanceAsync(Second * seconds);
        }

        Assert.Contains(
            (await cluster.Members[^1].AskAsync(new GetStatus())).Troubles, trouble => trouble.Code is "AO-JOB-0318");
        await cluster.AdvanceAsync(Second * 400);
        Assert.Equal(4, Running.Length);
        Assert.Empty((await cluster.Members[^1].AskAsync(new GetStatus())).Troubles);
    }

    [Fact]
    public async Task Crashes_that_are_minutes_apart_delay_no_job_and_are_still_counted()
    {
        await using TestCluster cluster = await StartAsync(1, 8);

        for (int crash = 0; crash < 4; crash++)
        {
            await cluster.AdvanceAsync(Second * 120);
            await ReplaceAsync(cluster, cluster.Members[^1]);
            await cluster.RunUntilAsync(() => Running.Length > 0);
            await cluster.AdvanceAsync(Second);
            Assert.Equal(8, Running.Length);
        }

        Assert.All(await cluster.Members[^1].Jobs<int>().ListAsync(), job => Assert.Equal(4, job.Crashes));
    }

    [Fact]
    public async Task A_cordoned_member_keeps_its_jobs_and_gets_no_others_even_after_a_lost_session()
    {
        await using TestCluster cluster = await StartAsync(2, 4);
        var client = new JobClient(cluster.Members[0].Etcd, KeyPrefix.Of("/simulated/"));

        cluster.Time.Run(() => client.CordonAsync("node-2"));
        await PutAsync(cluster, from: 4, count: 6);
        Assert.Equal((2, 10), (Running.Count(job => job.MemberId is "node-2"), Running.Length));

        await cluster.LoseSessionAsync(cluster.Members[1]);
        await cluster.AdvanceAsync(Second * 60);
        Assert.Equal(10, Running.Count(job => job.MemberId is "node-1"));

        cluster.Time.Run(() => client.CordonAsync("node-2", isCordoned: false));
        await cluster.AdvanceAsync(Second * 10);
        Assert.Equal(5, Running.Count(job => job.MemberId is "node-2"));
    }

    [Theory]
    [InlineData(1, 10)]
    [InlineData(1, 0.2)]
    [InlineData(3, 10)]
    public async Task A_rolling_deploy_moves_each_job_once_and_ends_even(int surge, double pause)
    {
        await using TestCluster cluster = await StartAsync(3, 60);

        foreach (TestMember[] olds in cluster.Members.ToList().Chunk(surge))
        {
            foreach (TestMember _ in olds)
            {
                await cluster.AddMemberAsync(o => o.Advanced.BuildId = "new");
                await cluster.AdvanceAsync(Second * pause);
            }

            foreach (TestMember old in olds)
            {
                await cluster.StopAsync(old);
                await cluster.AdvanceAsync(Second * pause);
            }
        }

        await cluster.AdvanceAsync(Second * 600);
        Assert.Equal(2 * 60, _started.Count);
        Assert.Equal([20, 20, 20], Running.CountBy(job => job.MemberId, StringComparer.Ordinal).Select(on => on.Value));
    }

    [Fact]
    public async Task Jobs_are_placed_although_the_leader_has_none()
    {
        await using TestCluster cluster =
            await TestCluster.StartAsync(1, configure: o => o.Advanced.Root = KeyPrefix.Of("/app/"));
        TestMember leader = await cluster.LeaderAsync();
        TestMember first = await cluster.AddMemberAsync(o => o.AddJobs<int>("work", RunAsync));
        TestMember second = await cluster.AddMemberAsync(o => o.AddJobs<int>("work", RunAsync));

        await first.Jobs<int>().PutAsync("x", 0);
        await cluster.AdvanceAsync(Second * 10);
        Assert.Single(Running);

        await cluster.StopAsync(first);
        await second.Jobs<int>().PutAsync("y", 0);
        await cluster.AdvanceAsync(Second * 10);
        Assert.Equal((2, true), (Running.Length, leader.IsLeader));

        await cluster.StopAsync(leader);
        await second.Jobs<int>().PutAsync("z", 0);
        await cluster.AdvanceAsync(Second * 10);
        Assert.Equal((3, true), (Running.Length, second.IsLeader));
    }

    private static async Task<List<TestMember>> UnreadyAsync(TestCluster cluster)
    {
        List<TestMember> unready = [];
        foreach (TestMember member in cluster.Members)
        {
            if (HealthJudge.Ready(await member.AskAsync(new GetStatus())) is [{ Status: HealthStatus.Unhealthy }, ..])
            {
                unready.Add(member);
            }
        }

        return unready;
    }

    private static async Task PutAsync(TestCluster cluster, int from, int count)
    {
        foreach (int number in Enumerable.Range(from, count))
        {
            await cluster.Members[0].Jobs<int>().PutAsync($"{number}", number);
        }

        await cluster.AdvanceAsync(Second);
    }

    private async Task ReplaceAsync(TestCluster cluster, TestMember member)
    {
        _crashed.Add(member.Name);
        await cluster.KillAsync(member);
        await cluster.AddMemberAsync();
    }

    private async Task RunAndReplaceAsync(TestCluster cluster, TimeSpan time)
    {
        HashSet<string> replaced = [.. cluster.Members.Where(member => !member.IsRunning).Select(one => one.Name)];
        for (TimeSpan passed = TimeSpan.Zero; passed < time; passed += Second / 10)
        {
            await cluster.AdvanceAsync(Second / 10);
            foreach (TestMember member in cluster.Members.Where(one => _crashed.Contains(one.Name)).ToList())
            {
                await (replaced.Add(member.Name) ? ReplaceAsync(cluster, member) : Task.CompletedTask);
            }
        }
    }

    private async Task<TestCluster> StartAsync(int members, int jobs)
    {
        TestCluster cluster = await TestCluster.StartAsync(
            members, configure: o => o.AddJobs<int>("work", RunAsync).FindsCrashingJobs = true);
        await cluster.AdvanceAsync(Second * 3);
        await PutAsync(cluster, from: 0, jobs);
        return cluster;
    }

    private async Task RunAsync(IJob<int> job)
    {
        _started.Add(job);
        if (_crashesAfter(job) is { } time)
        {
            await Task.Delay(time, job.Time, job.Stopping);
            _crashed.Add(job.MemberId);
        }

        while (!_fails(job))
        {
            await Task.Delay(Second, job.Time, job.Stopping);
        }

        throw new IOException("no connection string");
    }
}
