namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: no entity uses up what all of them share, or keeps others waiting.
/// Method: an <see cref="EntityCluster"/> in virtual time, with slow, failing and flooded entities.
/// </summary>
public sealed class FairnessTests
{
    [Fact]
    public async Task The_limit_of_the_hosts_holds_for_an_inbox_without_an_owner()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.InboxLimit = 200);
        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(2);
        var weighsFour = new Append(new string('x', 2_000));

        JobException refusal = Assert.Throws<JobException>(
            () => Array.ForEach(new int[100], _ => test.Enqueue("a", weighsFour)));

        Assert.Contains("logs/a has reached its limit", refusal.Message, StringComparison.Ordinal);
        Assert.Equal((50, true), (test.InboxOf("a").Commands, test.Enqueue("b", weighsFour)));
    }

    [Fact]
    public async Task The_dead_letters_of_one_entity_cannot_fill_the_backlog_of_its_kind()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => (o.InboxLimit, o.BacklogLimit) = (16, 50));
        test.OnAwait = (_, _) => throw new PermanentFailureException("no");

        Assert.Throws<JobException>(() => Array.ForEach(new int[100], _ => test.Enqueue("a", new AppendLater("x"))));
        await test.WaitAsync(1);

        Assert.Equal((16, true), (test.InboxOf("a").DeadLetters, test.Enqueue("b", new Append("1"))));
    }

    [Fact]
    public async Task Flooded_entities_leave_places_for_the_calls_to_others()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(2);
        List<Task<int>> calls = [];
        foreach (int[] some in new int[Limits.PendingGroups + 100].Chunk(4_096))
        {
            calls.AddRange(some.Select((_, i) => test.Begin($"slow{i % 2}", new Length())));
            await test.WaitAsync(0.1);
        }

        Task<int> healthy = test.Begin("healthy", new Length());
        await test.WaitAsync(0.1);

        Assert.False(healthy.IsCompleted);
        Assert.Contains("of them from logs/slow1", calls[^1].Exception?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Waiting_calls_read_a_few_times_and_get_their_replies_at_once()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAwait = (_, _) => Task.Delay(TimeSpan.FromSeconds(28), test.Cluster.Time);
        int idle = await CountRequestsAsync(test, seconds: 25);
        Task<int> call = test.Begin("a", new AppendLater("1"));
        await test.WaitAsync(2.5);

        Assert.InRange(await CountRequestsAsync(test, seconds: 25) - idle, -5, 8);
        await test.WaitAsync(0.6);
        Assert.True(call.IsCompletedSuccessfully);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_hung_handler_does_not_keep_the_calls_to_others_waiting_during_a_move(bool isAsynchronous)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.Partitions = 1, members: 2);
        test.OnAwait = (_, text) => Task.Delay(TimeSpan.FromSeconds(text is "hangs" ? 600 : 0.01), test.Cluster.Time);
        test.Enqueue("slow", new AppendLater("hangs"));
        await test.WaitAsync(1);
        string? owner = OwnerOf(test);
        string other = test.Cluster.Members.Select(member => member.Process.Setting.MemberId)
            .First(id => !id.Equals(owner, StringComparison.Ordinal));
        test.Cluster.Time.Run(() => test.Jobs.MoveAsync(EntityCluster.Kind, "0", other));

        for (int i = 1; i <= 70; i++)
        {
            Task<int> call = test.Begin("healthy", isAsynchronous ? new AppendLater("x") : new Append("x"));
            await test.Cluster.RunUntilAsync(() => call.IsCompleted, TimeSpan.FromSeconds(1));
            Assert.Equal(i, await call);
            await test.WaitAsync(0.1);
        }

        Assert.Equal(other, OwnerOf(test));
    }

    [Fact]
    public async Task A_partition_that_stops_begins_no_handler_that_it_would_abandon()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        int begun = 0;
        test.OnAwait = (_, text) =>
        {
            begun += text is "hangs" ? 0 : 1;
            return Task.Delay(TimeSpan.FromSeconds(text is "hangs" ? 600 : 1.3), test.Cluster.Time);
        };
        test.Enqueue("slow", new AppendLater("hangs"));
        Assert.All(new int[20], _ => test.Enqueue("busy", new AppendLater("x")));
        await test.WaitAsync(3);

        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(10);

        Assert.Equal(begun, test.StateOf("busy").Split(' ').Length);
    }

    [Fact]
    public async Task Long_handlers_do_not_turn_repeated_kills_into_a_search()
    {
        await using EntityCluster test =
            await EntityCluster.StartAsync(o => o.Partitions = 8, options: o => o.FindsCrashingJobs = true);
        test.OnAwait = (_, _) => new TaskCompletionSource().Task;
        Assert.All(Enumerable.Range(0, 40), i => test.Enqueue($"{i}", new AppendLater("x")));

        for (int kills = 1; kills <= 5; kills++)
        {
            await test.Cluster.KillAsync(test.Cluster.Members[^1]);
            await test.Cluster.AddMemberAsync();
            Assert.Equal(kills, test.Call("healthy", "x"));
            await test.WaitAsync(4);
        }

        Assert.DoesNotContain(test.Cluster.Log, line => $"{line}".Contains("AO-JOB-0318", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_outage_logs_a_few_lines_and_how_many_were_left_out()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.RedeliveryDelay = TimeSpan.FromHours(1));
        test.OnAwait = (_, _) => throw new TimeoutException();

        Assert.All(Enumerable.Range(0, 100), i => test.Enqueue($"{i}", new AppendLater("x")));
        await test.WaitAsync(61);

        string[] lines = [.. test.Cluster.Log.Select(line => $"{line}")
            .Where(line => line.Contains("AO-JOB-0331", StringComparison.Ordinal))];

        // Each failure has a line with its stack trace, and one about its retry.
        Assert.Equal(2 * (Limits.LinesAtOnce + 1), lines.Length);
        Assert.Equal(2, lines.Count(line => line.Contains("90 more such lines about logs", StringComparison.Ordinal)));
    }

    private static string? OwnerOf(EntityCluster test) =>
        test.Cluster.Time.Run(() => test.Jobs.GetStatusAsync(EntityCluster.Kind, "0"))?.Member;

    private static async Task<int> CountRequestsAsync(EntityCluster test, int seconds)
    {
        int before = test.Cluster.Etcd.History.Calls.Length;
        await test.WaitAsync(seconds);
        return test.Cluster.Etcd.History.Calls.Length - before;
    }
}
