using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: whatever keeps an entity from its commands raises an alert, which ends with its cause.
/// Method: an <see cref="EntityCluster"/> in virtual time, summarized as the leader does it.
/// </summary>
public sealed class EntityAlertTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_failing_message_alerts_after_a_minute_and_across_a_takeover_until_it_succeeds(bool isReminder)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.MaxDeliveries = 100);
        test.OnAwait = (_, _) => throw new TimeoutException("down");
        test.OnAppend = (entity, _) => entity.Schedule("r", new AppendLater("due"), test.Now);
        test.Enqueue("ann", isReminder ? new Append("set") : new AppendLater("1"));
        await test.WaitAsync(40);
        Assert.Equal("", CodesOf(test));

        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        await test.WaitAsync(50);
        Alert alert = Assert.Single(test.Summarize().Alerts);
        Assert.Equal("entity logs", alert.Title);
        Assert.Matches("ann keeps failing.*down", alert.Text);

        test.OnAwait = (_, _) => Task.CompletedTask;
        await test.WaitAsync(80);
        Assert.Empty(test.Keys("entity/report/"));
    }

    [Fact]
    public async Task Dead_letters_a_hung_handler_and_both_limits_alert_and_are_counted()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => (o.InboxLimit, o.BacklogLimit) = (10, 11));
        test.OnAwait = (_, _) => new TaskCompletionSource().Task;
        test.OnAppend = (_, _) => throw new PermanentFailureException("no");
        test.Enqueue("bob", new Append("1"));
        Assert.All(Enumerable.Range(0, 7), i => test.Enqueue("ann", new AppendLater($"{i}")));
        await test.WaitAsync(20);
        Assert.Equal("0332", CodesOf(test));

        test.Enqueue("ann", new AppendLater("8"));
        await test.WaitAsync(300);

        Assert.Equal("0332 0333 0335 0336", CodesOf(test));
        InboxTally tally = Assert.Single(test.Summarize().Inboxes).At(test.Now);
        Assert.Equal((8, 1, 5), (tally.Commands, tally.DeadLetters, tally.OldestAge.Minutes));
        Assert.InRange(Assert.Single(test.Keys("entity/report/")).Version, 1, 2);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_command_for_a_paused_or_deleted_partition_alerts(bool isDeleted)
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Cluster.Time.Run(() => isDeleted
            ? test.Jobs.DeleteAsync(EntityCluster.Kind, "0", test.Cluster.Time, TimeSpan.FromMinutes(1))
            : test.Jobs.PauseAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(1);
        Assert.Equal("", CodesOf(test));

        test.Enqueue("ann", new Append("1"));

        Assert.Equal("0333", CodesOf(test));
    }

    [Fact]
    public async Task A_hung_handler_alerts_within_a_minute()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAwait = (_, _) => new TaskCompletionSource().Task;
        test.Enqueue("ann", new AppendLater("1"));

        await test.WaitAsync(45);

        Assert.Contains(
            "handler of ann is slow", Assert.Single(test.Summarize().Alerts).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_state_near_its_limit_alerts_across_a_takeover_until_it_shrinks()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = (entity, text) => entity.State = [new string('x', text is "large" ? 210_000 : 209_000)];
        test.Call("ann", "large");
        await test.WaitAsync(11);
        Assert.Single(test.Cluster.Log, line => $"{line}".Contains("state of logs/ann has", StringComparison.Ordinal));

        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        await test.WaitAsync(30);
        Assert.Equal("0338", CodesOf(test));

        test.Call("ann", "smaller");
        await test.WaitAsync(11);
        Assert.Equal("", CodesOf(test));
    }

    [Fact]
    public async Task A_command_for_a_misspelt_kind_alerts()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(options: o => o.AddEntityClient<int>("lgos"));

        test.Cluster.Time.Run(() => test.Cluster.Members[0].Process.Entities<int>().EnqueueAsync("a", new Length()));

        Assert.Equal("entity lgos", Assert.Single(test.Summarize().Alerts).Title);
    }

    private static string CodesOf(EntityCluster test) =>
        string.Join(' ', test.Summarize().Alerts.Select(alert => alert.Code?[^4..]));
}
