namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a reminder is handled once, at its time, and never after it was cancelled.
/// Method: an <see cref="EntityCluster"/> in virtual time.
/// </summary>
public sealed class EntityReminderTests
{
    [Fact]
    public async Task An_overdue_reminder_wakes_its_entity_after_a_restart_and_a_distant_one_does_not()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = (entity, _) => entity.Schedule("r", new AppendLater("due"), test.Now.AddDays(entity.Id.Length));
        test.CallTogether([("a", new Append("1")), ("a", new Append("2")), ("far", new Append("1"))]);

        await test.Cluster.StopAsync(test.Cluster.Members[0]);
        test.Cluster.Time.JumpWallClock(TimeSpan.FromDays(2));
        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        await test.WaitAsync(5);

        Assert.Equal(("1 2 due", "1", 1), (test.StateOf("a"), test.StateOf("far"), test.Active));
        test.Cluster.Time.JumpWallClock(TimeSpan.FromDays(1));
        await test.WaitAsync(11);
        Assert.Equal("1 due", test.StateOf("far"));
    }

    [Fact]
    public async Task A_takeover_reads_neither_states_nor_distant_reminders()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = (entity, _) => entity.Schedule("r", new Length(), test.Now.AddDays(1));
        await Task.WhenAll(test.CallTogether(Enumerable.Range(0, 200).Select(i => ($"{i}", (object)new Append("x")))));
        await test.Cluster.AddMemberAsync();
        int before = test.Cluster.Etcd.History.Calls.Length;

        await test.Cluster.StopAsync(test.Cluster.Members[0]);
        Assert.Equal(2, test.Call("0", "y"));

        object?[] responses = [.. test.Cluster.Etcd.History.Calls.Skip(before).Select(call => call.Response)];
        IEnumerable<ResponseOp> parts = responses.OfType<TxnResponse>().SelectMany(txn => txn.Responses);
        IEnumerable<RangeResponse> reads =
            responses.Concat(parts.Select(part => part.ResponseRange)).OfType<RangeResponse>();
        Assert.InRange(reads.Sum(read => read.Count), 1, 100);
    }

    [Fact]
    public async Task A_reminder_that_is_cancelled_while_it_is_in_the_inbox_is_not_handled()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = (entity, _) => entity.Schedule("r", new AppendLater("due"), test.Now.AddSeconds(2));
        test.Call("a", "set");
        test.OnAwait = (_, _) => Task.Delay(TimeSpan.FromSeconds(3), test.Cluster.Time);
        test.OnAppend = (entity, _) => entity.CancelReminder("r");

        test.CallTogether([("a", new AppendLater("slow")), ("a", new Append("cancel"))]);
        await test.WaitAsync(10);

        Assert.Equal("set slow cancel", test.StateOf("a"));
    }

    [Fact]
    public async Task A_failing_reminder_lets_commands_pass_and_its_dead_letter_can_be_retried_or_cancelled()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.MaxDeliveries = 4);
        test.OnAwait = (_, _) => throw new TimeoutException();
        test.OnAppend = (entity, _) => entity.Schedule("r", new AppendLater("due"), test.Now);
        test.CallTogether([("a", new Append("set")), ("b", new Append("set"))]);
        await test.WaitAsync(2);
        test.Run(client => client.CallAsync<int>("a", new Length()));
        Assert.Empty(test.Run(client => client.ListDeadLettersAsync(9)));
        await test.WaitAsync(10);

        test.OnAppend = (entity, _) => entity.CancelReminder("r");
        test.Call("b", "cancel");
        InboxEntry dead = Assert.Single(test.Run(client => client.ListDeadLettersAsync(9)));
        Assert.Equal(("a", 4), (dead.EntityId, dead.Attempts));

        Assert.Equal(1, test.Run(client => client.RetryDeadLettersAsync()));
        await test.WaitAsync(2);
        test.OnAwait = (_, _) => Task.CompletedTask;
        await test.WaitAsync(5);
        Assert.Equal(("set due", "set cancel"), (test.StateOf("a"), test.StateOf("b")));
    }

    [Fact]
    public async Task A_reminder_that_deletes_its_entity_also_removes_the_other_reminders()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = (entity, name) => entity.Schedule(name, new Append(new('x', 2_000)), test.Now.AddMinutes(1));
        await Task.WhenAll(test.CallTogether(Enumerable.Range(0, 20).Select(i => ("a", (object)new Append($"{i}")))));
        Assert.Throws<JobException>(() => test.Call("a", "one too many"));
        int handled = 0;
        test.OnAppend = (entity, _) =>
        {
            handled++;
            entity.Delete();
        };

        await test.WaitAsync(190);

        Assert.Equal(1, handled);
        Assert.EndsWith("/kind/logs", Assert.Single(test.Keys("entity/")).Key.ToStringUtf8(), StringComparison.Ordinal);
    }
}
