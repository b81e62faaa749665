namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: an id runs again only after a failure that says nothing about its command, and is then applied once.
/// Method: an <see cref="EntityCluster"/> in virtual time.
/// </summary>
public sealed class RepeatedIdTests
{
    [Fact]
    public async Task A_retried_handler_does_not_get_the_old_failure_of_its_call()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        int attempts = 0;
        test.OnAppend = (_, _) => _ = ++attempts < 3 ? throw new TimeoutException() : 0;
        test.OnAwait = (entity, text) => test.Client.CallAsync("b", new Append(text), entity.CommandId);

        test.Enqueue("a", new AppendLater("1"));
        await test.WaitAsync(30);

        Assert.Equal(("1", "1", 3), (test.StateOf("a"), test.StateOf("b"), attempts));
    }

    [Fact]
    public async Task Concurrent_repeats_of_a_call_that_never_reached_its_handler_apply_it_once_and_leave_no_keys()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 3);
        test.Put("entity/state/logs/a", "\n+{}");
        Assert.Throws<JobException>(() => test.Call("a", "1", id: "x"));
        Assert.Throws<JobException>(() => test.Call("a", "1", id: "x"));
        test.Put("entity/state/logs/a", "\n+[]");
        await test.WaitAsync(400);

        int[] replies = test.Cluster.Time.Run(() => Task.WhenAll(test.Cluster.Members.Select(
            member => member.Process.Entities<List<string>>().CallAsync<int>("a", new Append("1"), id: "x"))));

        Assert.Equal([1, 1, 1], replies);
        await test.WaitAsync(400); // The window of the failures has ended, but not that of the success.
        Assert.Equal((1, "1"), (test.Call("a", "1", id: "x"), test.StateOf("a")));
        await test.WaitAsync(400);
        Assert.Empty(test.Keys("entity/reply/").Concat(test.Keys("seen/")));
    }

    [Fact]
    public async Task A_command_of_another_type_is_refused_instead_of_getting_the_reply_of_its_id()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Call("a", "1", id: "x");

        JobException refusal = Assert.Throws<JobException>(
            () => test.Run(client => client.CallAsync<int>("a", new AppendLater("2"), id: "x")));

        Assert.Equal(("AO-JOB-0321", false, "1"), (refusal.Code, refusal.IsOutcomeUnknown, test.StateOf("a")));
    }
}
