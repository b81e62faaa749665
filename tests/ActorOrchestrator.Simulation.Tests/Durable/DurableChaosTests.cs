namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>
/// Goal: no fault makes a durable command or a reminder change a stored state twice, not at all, or out of order.
/// Method: each seed is a cluster, a plan of faults and an order of events, in virtual time.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class DurableChaosTests
{
    [Fact]
    public void No_fault_breaks_an_invariant_of_durable_messages()
    {
        (int transfers, int repetitions) = (0, 0);

        // 595: of two overlapping reads of a watcher, the older answer was taken for a restore.
        Seeds.ForEach(10, regressions: [595], test: seed =>
        {
            var run = new DurableChaosRun(seed);
            run.RunAsync(TimeSpan.FromMinutes(1)).GetAwaiter().GetResult();
            (transfers, repetitions) = (transfers + run.Transfers, repetitions + run.Repetitions);
        });

        Assert.True(
            Seeds.AreChosen || (transfers > 3_000 && repetitions > 300),
            $"Too little has happened to show anything: {transfers}, {repetitions}.");
    }

    [Fact]
    public void An_inbox_follows_its_sequential_model_through_outages_retries_and_cancellations()
    {
        int applied = 0;

        // 288: a command overtook a due reminder, behind one that a save had cancelled.
        Seeds.ForEach(
            8, regressions: [288], test: seed => applied += new InboxModelRun(seed).RunAsync().GetAwaiter().GetResult());

        Assert.True(Seeds.AreChosen || applied > 100, $"Too little has happened to show anything: {applied}.");
    }
}
