namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: an operator's change is exact, whatever the entity is doing.
/// Method: an <see cref="EntityCluster"/> in virtual time, and the client that the tools use.
/// </summary>
public sealed class EntityRepairTests
{
    [Fact]
    public async Task A_cancellation_also_ends_a_reminder_that_a_running_handler_sets_again()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAwait = (entity, text) =>
        {
            entity.Schedule("again", new AppendLater(text), test.Now);
            return Task.Delay(TimeSpan.FromSeconds(2), test.Cluster.Time);
        };
        test.Enqueue("a", new AppendLater("1"));
        await test.WaitAsync(3);

        Assert.True(test.Repair(repairs => repairs.CancelReminderAsync("a", "again", default)));

        await test.WaitAsync(10);
        Assert.Equal("1 1", test.StateOf("a"));
    }

    [Fact]
    public async Task Discarding_a_hung_call_cancels_its_handler_tells_its_caller_and_frees_the_entity()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        CancellationToken token = default;
        var hung = new TaskCompletionSource();
        test.OnAwait = (entity, _) =>
        {
            token = entity.Abandoned;
            return hung.Task;
        };
        Task<int> call = test.Begin("a", new AppendLater("1"), id: "x");
        await test.WaitAsync(20);
        InboxEntry running = Assert.Single(test.InboxOf("a").Entries);

        Assert.Equal(1, test.Run(client => client.DiscardDeadLettersAsync(running.Key)));
        test.Cluster.Time.Inside(hung.SetResult);

        Assert.NotNull(running.RunningSince);
        JobException failure = Assert.Throws<JobException>(() => test.Cluster.Time.Run(() => call));
        Assert.Contains("discarded", failure.Message, StringComparison.Ordinal);
        Assert.Equal((true, 1), (token.IsCancellationRequested, test.Call("a", "2", id: "x")));
    }

    [Fact]
    public async Task A_command_that_is_discarded_while_its_partition_is_stopped_never_runs()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(1);
        test.Enqueue("a", new Append("poison"));
        string key = test.InboxOf("a").Entries[0].Key;

        Assert.True(
            Assert.Throws<JobException>(() => test.Repair(to => to.DiscardAsync("a", key, default))).IsOutcomeUnknown);
        test.Cluster.Time.Run(() => test.Jobs.ResumeAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(1);

        Assert.Equal((0, 1), (test.Activations, test.Call("a", "1")));
    }

    [Fact]
    public Task A_command_is_either_discarded_or_applied_in_its_order() => Seeds.ForEachAsync(5, async seed =>
    {
        var random = new Random(seed);
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.MaxActive = 1 + (seed % 3));
        test.OnAwait = (_, _) => random.Next(6) == 0
            ? throw new TimeoutException()
            : Task.Delay(TimeSpan.FromMilliseconds(random.Next(30)), test.Cluster.Time);
        List<string>[] expected = [[], [], []];
        for (int i = 0; i < 200; i++)
        {
            int id = random.Next(expected.Length);
            test.Enqueue($"{id}", random.Next(2) == 0 ? new Append($"{i}") : new AppendLater($"{i}"), id: $"{i}");
            expected[id].Add($"{i}");
            if (random.Next(2) == 0 && test.InboxOf($"{id}").Entries.ElementAtOrDefault(random.Next(2)) is { } entry
                && test.Repair(to => to.DiscardAsync($"{id}", entry.Key, default)) == 1)
            {
                expected[id].Remove(entry.Id!);
            }
            else if (random.Next(4) == 0)
            {
                test.Repair(to => to.RetryNowAsync(entity: null, default));
            }
        }

        await test.WaitAsync(200);
        Assert.InRange(expected.Sum(texts => texts.Count), 50, 195);
        Assert.All(expected, (texts, id) => Assert.Equal(string.Join(' ', texts), test.StateOf($"{id}")));
        Assert.DoesNotContain(test.Cluster.Log, line => $"{line}".Contains("AO-JOB-0311", StringComparison.Ordinal));
    });

    [Fact]
    public async Task Retrying_now_ends_the_backoff_of_a_command_and_a_reminder_and_leaves_a_future_one()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.RedeliveryDelay = TimeSpan.FromHours(1));
        await FailReminderAsync(test);
        test.Enqueue("a", new AppendLater("command"));
        await test.WaitAsync(1);
        test.OnAwait = (_, _) => Task.CompletedTask;

        Assert.Equal(2, test.Repair(to => to.RetryNowAsync("a", default)));

        await test.WaitAsync(1);
        Assert.Equal(("set command due", "later"), (test.StateOf("a"), Assert.Single(test.InboxOf("a").Entries).Name));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(100)]
    public async Task Discarded_and_cancelled_reminders_leave_the_key_of_their_entity(int deliveries)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.MaxDeliveries = deliveries);
        await FailReminderAsync(test);
        string key = test.InboxOf("a").Entries.Single(entry => entry.Name is "now").Key;

        Assert.Equal(1, test.Repair(to => to.DiscardAsync("a", key, default)));
        Assert.True(test.Repair(to => to.CancelReminderAsync("a", "later", default)));

        Assert.Equal("\n+[\"set\"]", Assert.Single(test.Keys("entity/state/")).Value.ToStringUtf8());
        Assert.Empty(test.Keys("entity/due/").Concat(test.Keys("entity/inbox/")));
    }

    [Fact]
    public async Task Dead_letters_are_listed_in_pages_changed_for_one_entity_and_keep_their_ids()
    {
        await using EntityCluster test =
            await EntityCluster.StartAsync(o => o.DuplicateWindow = TimeSpan.FromSeconds(10));
        test.OnAppend = (_, _) => throw new PermanentFailureException("no");
        Assert.All("abca", (id, i) => test.Enqueue($"{id}", new Append($"{i}"), id: $"{i}"));
        await test.WaitAsync(150);
        test.OnAppend = (_, _) => { };
        string third = test.Run(client => client.ListDeadLettersAsync(3))[^1].Key;

        Assert.Single(test.Run(client => client.ListDeadLettersAsync(3, third)));
        Assert.False(test.Enqueue("c", new Append("2"), id: "2"));
        Assert.Equal(2, test.Repair(to => to.RetryAsync("a", key: null, default)));
        Assert.Equal(1, test.Repair(to => to.DiscardAsync("b", key: null, default)));

        await test.WaitAsync(1);
        Assert.Equal(("0 3", 0, 1), (test.StateOf("a"), test.InboxOf("b").DeadLetters, test.InboxOf("c").DeadLetters));
    }

    [Fact]
    public async Task A_deletion_follows_earlier_commands_ends_the_actor_and_needs_no_readable_state()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Put("entity/state/logs/unreadable", "\n+{}");
        test.OnAwait = (entity, _) =>
        {
            entity.Schedule("r", new Length(), test.Now.AddDays(1));
            return Task.Delay(TimeSpan.FromSeconds(1), test.Cluster.Time);
        };
        test.Enqueue("a", new AppendLater("1"));

        Assert.Equal((true, false, true), (Delete("a"), Delete("a"), Delete("unreadable")));

        Assert.Empty(test.Keys("entity/state/").Concat(test.Keys("entity/due/")));
        Assert.Equal(0, test.Active);

        bool Delete(string id) => test.Run(client => client.DeleteAsync(id));
    }

    private static Task FailReminderAsync(EntityCluster test)
    {
        test.OnAwait = (_, _) => throw new TimeoutException();
        test.OnAppend = (entity, _) =>
        {
            entity.Schedule("now", new AppendLater("due"), test.Now);
            entity.Schedule("later", new AppendLater("late"), test.Now.AddDays(1));
        };
        test.Call("a", "set");
        return test.WaitAsync(0.5);
    }
}
