namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: no fault makes jobs, the singleton or their messages break a law, and all run again when faults end.
/// Method: each seed is a cluster, a plan of faults and an order of things, in virtual time.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class JobChaosTests
{
    // 124: a process woke from a freeze with the answer to a claim, and started the job.
    [Fact]
    public void No_fault_breaks_a_law_of_jobs()
    {
        (int orderly, int others, int replies) = (0, 0, 0);
        Seeds.ForEach(12, regressions: [124], test: seed =>
        {
            var run = new JobChaosRun(seed);
            run.Run(TimeSpan.FromMinutes(1.5));
            Assert.True(run.Laws.Broken is null, run.Laws.Broken);
            (orderly, others) = (orderly + run.Laws.Successions.Orderly, others + run.Laws.Successions.Others);
            replies += run.Replies;
        });

        Assert.True(
            Seeds.AreChosen || (orderly > 50 && others > 200 && replies > 500),
            $"Too little has happened to show anything: {orderly}, {others}, {replies}.");
    }
}
