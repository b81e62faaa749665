namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: the status of a job tells how long it has been failing, until it has recovered.
/// Method: a job that fails for an hour, in virtual time.
/// </summary>
public sealed class FailingSinceTests
{
    [Fact]
    public async Task A_job_is_failing_since_its_first_failure_until_it_has_run_for_a_while()
    {
        bool fails = true;
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o.AddJobs<int>(
            "work",
            job => fails
                ? throw new InvalidOperationException("boom")
                : Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping),
            jobs => jobs.Declare("x", 0)));
        IJobs<int> jobs = cluster.Members[0].Jobs<int>();

        await cluster.AdvanceAsync(TimeSpan.FromMinutes(61));
        DateTimeOffset? since = (await jobs.GetStatusAsync("x"))!.FailingSince;
        Assert.InRange((cluster.Time.GetUtcNow() - since!.Value).TotalMinutes, 60, 62);

        fails = false;
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.Null((await jobs.GetStatusAsync("x"))!.FailingSince);
    }

    [Theory]
    [InlineData(0, 60)]
    [InlineData(120, 0)]
    public async Task The_time_continues_with_a_new_claim_unless_the_job_was_paused_for_long(int pause, int minutes)
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o.AddJobs<int>(
            "work", Task (_) => throw new InvalidOperationException("boom"), jobs => jobs.Declare("x", 0)));
        IJobs<int> jobs = cluster.Members[0].Jobs<int>();
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(60));

        await jobs.PauseAsync("x");
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(pause) + TimeSpan.FromSeconds(5));
        await jobs.ResumeAsync("x");
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));

        DateTimeOffset? since = (await jobs.GetStatusAsync("x"))!.FailingSince;
        Assert.InRange((cluster.Time.GetUtcNow() - since!.Value).TotalMinutes, minutes, minutes + 1);
    }
}
