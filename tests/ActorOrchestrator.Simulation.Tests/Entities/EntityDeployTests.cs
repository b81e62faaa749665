namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: what an entity cannot handle waits in order, and the deploy that fixes it ends the wait.
/// Method: the handlers of a simulated cluster change when its member restarts.
/// </summary>
public sealed class EntityDeployTests
{
    [Fact]
    public async Task No_command_is_overtaken_however_long_it_fails()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.RedeliveryDelay = TimeSpan.FromHours(6));
        test.OnAppend = (_, text) => ArgumentOutOfRangeException.ThrowIfEqual(text, "first");
        test.Enqueue("ann", new Append("first"));
        test.Enqueue("ann", new Append("second"));

        await test.Cluster.AdvanceCalendarAsync(TimeSpan.FromDays(30));

        Assert.Equal((2, 0, ""), (test.InboxOf("ann").Commands, test.InboxOf("ann").DeadLetters, test.StateOf("ann")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_new_owner_tries_a_failing_message_at_once_and_then_backs_off(bool isReminder)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.RedeliveryDelay = TimeSpan.FromHours(1));
        int attempts = 0;
        test.OnAwait = (_, _) => throw new IOException($"attempt {++attempts}");
        test.OnAppend = (entity, _) =>
        {
            entity.Schedule("next month", new AppendLater("early"), test.Now.AddDays(30));
            entity.Schedule("soon", new AppendLater("early"), test.Now.AddMinutes(30));
            entity.Schedule("now", new AppendLater("x"), test.Now);
        };
        test.Enqueue("ann", isReminder ? new Append("remind") : new AppendLater("x"));
        await test.WaitAsync(5);

        await DeployAsync(test);
        await test.WaitAsync(60);

        Assert.Equal(2, attempts);
    }

    [Fact]
    public async Task An_enqueued_command_that_uses_a_new_member_waits_for_the_version_that_has_it()
    {
        await using EntityCluster test = await StartOldVersionAsync();
        test.Enqueue("ann", new Newer.Charge("once"));
        test.Enqueue("ann", new Newer.Charge("thrice", Times: 3));
        await test.WaitAsync(300);
        Assert.Equal("once", test.StateOf("ann"));
        Assert.Contains("has the member times", test.InboxOf("ann").LastError, StringComparison.Ordinal);

        await DeployNewVersionAsync(test);

        Assert.Equal("once thrice thrice thrice", test.StateOf("ann"));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("order-1")]
    public async Task A_call_that_uses_a_new_member_waits_without_holding_up_other_calls(string? id)
    {
        await using EntityCluster test = await StartOldVersionAsync();
        Task<int> call = null!;
        test.Cluster.Time.Inside(() => call = test.Client.CallAsync<int>("ann", new Newer.Charge("new", 2), id));
        await test.WaitAsync(10);
        Assert.Equal(1, test.Run(client => client.CallAsync<int>("ann", new Newer.Charge("old"))));
        Assert.False(call.IsCompleted);

        // The next activation has the new handler.
        UseNewVersion(test);
        await test.WaitAsync(10);

        Assert.Equal((3, "old new new"), (await call, test.StateOf("ann")));
    }

    [Fact]
    public async Task A_call_that_no_version_knows_fails_within_its_timeout_and_has_changed_nothing()
    {
        await using EntityCluster test = await StartOldVersionAsync();
        DateTimeOffset began = test.Now;

        JobException refusal =
            Assert.Throws<JobException>(() => test.Run(client => client.CallAsync<int>("a", new Newer.Charge("x", 2))));

        Assert.Equal((JobException.HandlerFailedCode, false), (refusal.Code, refusal.IsOutcomeUnknown));
        Assert.Contains("has the member times", refusal.Message, StringComparison.Ordinal);
        Assert.InRange((test.Now - began).TotalSeconds, 25, 30);
        Assert.Equal((0, ""), (test.InboxOf("a").Commands, test.StateOf("a")));
    }

    private static async Task<EntityCluster> StartOldVersionAsync()
    {
        EntityCluster test = await EntityCluster.StartAsync();
        test.OnActivated = entity => entity.Add<Older.Charge, int>(
            charge => new((entity.State = [.. entity.State, charge.Text]).Count), isAsynchronous: false);
        return test;
    }

    private static void UseNewVersion(EntityCluster test) => test.OnActivated = entity => entity.Add<Newer.Charge, int>(
        charge => new((entity.State = [.. entity.State, .. Enumerable.Repeat(charge.Text, charge.Times)]).Count),
        isAsynchronous: false);

    private static async Task DeployNewVersionAsync(EntityCluster test)
    {
        await test.Cluster.StopAsync(test.Cluster.Members[0]);
        UseNewVersion(test);
        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        await test.WaitAsync(5);
    }

    private static async Task DeployAsync(EntityCluster test)
    {
        await test.Cluster.StopAsync(test.Cluster.Members[0]);
        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
    }

    private static class Older
    {
        public sealed record Charge(string Text);
    }

    private static class Newer
    {
        public sealed record Charge(string Text, int Times = 1);
    }
}
