using ActorOrchestrator.Testing.Clusters;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Testing.Tests.Clusters;

/// <summary>
/// Goal: whatever a test does to a member has its effect and no other, and a seed is a run.
/// Method: clusters without a reactor of their own, used as a test of an application would use them.
/// </summary>
public sealed class TestClusterTests
{
    [Fact]
    public async Task Every_call_is_complete_when_it_returns_on_the_thread_of_the_test()
    {
        int thread = Environment.CurrentManagedThreadId;
        await using TestCluster cluster = await TestCluster.StartAsync(members: 3, seed: 42);
        Task<TestMember> leading = cluster.LeaderAsync();
        Assert.True(leading.IsCompletedSuccessfully);
        TestMember owner = await leading;

        await cluster.LoseSessionAsync(owner);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(12));

        Assert.NotEqual(owner, await cluster.LeaderAsync());
        Assert.True(owner.AskAsync(new GetStatus()).IsCompletedSuccessfully);
        Assert.Equal(thread, Environment.CurrentManagedThreadId);
    }

    [Fact]
    public async Task The_same_seed_gives_the_same_run_and_another_one_another_run()
    {
        string first = await RunAsync(seed: 1);

        Assert.Contains("This process leads", first, StringComparison.Ordinal);
        Assert.Equal(first, await RunAsync(seed: 1));
        Assert.NotEqual(first, await RunAsync(seed: 2));

        static async Task<string> RunAsync(int seed)
        {
            await using TestCluster cluster = await TestCluster.StartAsync(members: 2, seed);
            await cluster.KillAsync(await cluster.LeaderAsync());
            await cluster.AdvanceAsync(TimeSpan.FromSeconds(20));
            return string.Join('\n', cluster.Log) + cluster.Etcd.History;
        }
    }

    [Fact]
    public async Task A_member_that_is_killed_does_nothing_until_it_is_started_again()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1);
        TestMember member = await cluster.LeaderAsync();

        await cluster.KillAsync(member);
        int lines = cluster.Log.Count;
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.False(member.IsRunning);
        Assert.False(member.IsLeader);
        Assert.Equal(lines, cluster.Log.Count);
        Assert.Contains(
            "RestartAsync",
            Assert.Throws<InvalidOperationException>(() => { _ = member.Send(new GetStatus()); }).Message,
            StringComparison.Ordinal);
        await cluster.RestartAsync(member, o => o.Advanced.Address = "http://new");
        Assert.Equal(member, await cluster.LeaderAsync());
        await cluster.RunUntilAsync(() => member.Leadership.Leader is not null);
        Assert.Equal("http://new", member.Leadership.Leader!.Member.Address);
    }

    [Fact]
    public async Task A_member_that_stands_still_goes_on_where_it_was()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1);
        TestMember member = await cluster.LeaderAsync();

        await cluster.PauseAsync(member);
        TimeoutException late = await Assert.ThrowsAsync<TimeoutException>(() => member.AskAsync(new GetStatus()));
        Assert.Contains("AO-ORC-0105", late.Message, StringComparison.Ordinal);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(5));
        Assert.True(member.IsPaused);
        Assert.False(member.IsLeader);

        await cluster.ResumeAsync(member);
        await cluster.RunUntilAsync(() => member.IsLeader);
        Assert.Contains(member.Events, happened => happened is OrchestratorEvent.SessionLost);
    }

    [Fact]
    public async Task A_member_that_is_cut_off_for_a_moment_notices_nothing_and_for_longer_loses_its_session()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 2);
        TestMember member = await cluster.LeaderAsync();

        await cluster.IsolateAsync(member);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(3));
        Assert.True(member.IsLeader);
        await cluster.HealAsync(member);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(30));
        Assert.True(member.IsLeader);

        await cluster.IsolateAsync(member);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(12));
        Assert.False(member.IsLeader);
        Assert.NotEqual(member, await cluster.LeaderAsync());
    }

    [Fact]
    public async Task What_does_not_come_to_hold_is_told_with_the_seed_and_the_end_of_the_log()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1, seed: 7);

        TimeoutException never = await Assert.ThrowsAsync<TimeoutException>(
            () => cluster.RunUntilAsync(() => false, TimeSpan.FromSeconds(3)));

        Assert.Contains("seed 7", never.Message, StringComparison.Ordinal);
        Assert.Contains("node-1 Information 1001", never.Message, StringComparison.Ordinal);
        Assert.True(cluster.Time.Elapsed <= TimeSpan.FromSeconds(3));
    }
}
