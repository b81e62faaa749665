using ActorOrchestrator.Cli;

namespace ActorOrchestrator.Interop.Tests.Faults;

/// <summary>
/// Goal: whatever becomes of the leader, another one leads soon, each step of each job is done once, and nothing is
/// assigned by somebody who is no longer in force (L6, L8, L9; Q7).
/// Method: three processes on a real etcd; the leader is killed, paused or stopped in the middle of the work, and the
/// journal proves every write since the first revision.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class OwnerFaultTests
{
    [Fact]
    public async Task When_the_leader_is_killed_another_one_goes_on_and_no_step_is_lost_or_done_twice()
    {
        await using WorkCluster cluster = await WorkCluster.StartAsync("a", "b", "c");
        string old = await cluster.BeginAsync();

        await cluster[old].Process.KillAsync();
        await cluster.WorkAsync();

        Assert.NotEqual(old, cluster.Journal.Owner);
        Assert.Equal(0, cluster.Journal.Resignations);
        Assert.Equal(2, cluster.Journal.Assigners.Count);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_leader_that_stood_still_finds_another_one_and_works_on_as_a_member()
    {
        await using WorkCluster cluster = await WorkCluster.StartAsync("a", "b", "c");
        string old = await cluster.BeginAsync();
        long lease = cluster.Journal.LeaseOf(old);

        cluster[old].Process.Signal(Signals.Stop);
        cluster[old].Process.WaitUntilStopped();
        await cluster.WorkAsync();
        Assert.NotEqual(old, cluster.Journal.Owner);
        cluster[old].Process.Signal(Signals.Continue);

        await cluster.Journal.UntilAsync(
            () => cluster.Journal.Candidates == 3 && cluster.Journal.LeaseOf(old) is not 0 and var now && now != lease,
            $"{old} is back under another lease");
        await cluster.WorkAsync();
        Assert.False((await cluster[old].StatusAsync()).IsLeader);
        Assert.Equal([old, cluster.Journal.Owner!], cluster.Journal.Assigners);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_leader_that_is_stopped_hands_over_at_once()
    {
        await using WorkCluster cluster = await WorkCluster.StartAsync("a", "b", "c");
        string old = await cluster.BeginAsync();

        cluster[old].Process.Signal(Signals.Terminate);
        await cluster.Journal.UntilAsync(
            () => cluster.Journal.Owner is { } now && !now.Equals(old, StringComparison.Ordinal), "another one leads");

        await cluster[old].Process.EndAsync($"the end of {old}");
        Assert.Equal(ExitCodes.Done, cluster[old].Process.ExitCode);
        await cluster.WorkAsync();
        Assert.Equal(1, cluster.Journal.Resignations);
        Assert.Equal(2, cluster.Journal.Assigners.Count);
    }
}
