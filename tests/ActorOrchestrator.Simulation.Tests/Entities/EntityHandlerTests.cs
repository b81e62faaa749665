using ActorOrchestrator.Entities;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: what a handler sees and stores does not depend on its signature, or on the initial state.
/// Method: handlers that are added to the entities of a simulated cluster.
/// </summary>
public sealed class EntityHandlerTests
{
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public async Task Only_a_handler_that_has_declared_it_sees_uncommitted_state(bool isAsynchronous, bool runsAhead)
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        List<bool> followsCommit = [];
        test.OnActivated = entity =>
        {
            Turn? previous = null;
            entity.Add<Probe, int>(
                _ =>
                {
                    followsCommit.Add(previous?.Committed.Task.IsCompleted ?? true);
                    previous = RunningTurn.Current!.Turn;
                    entity.State.Add("x");
                    return new(entity.State.Count);
                },
                isAsynchronous);
            if (runsAhead)
            {
                entity.RunAhead<Probe>();
            }
        };

        Task<int>[] calls = test.CallTogether(Enumerable.Repeat(("ann", (object)new Probe()), 10));

        Assert.Equal(Enumerable.Range(1, 10), await Task.WhenAll(calls));
        Assert.Equal(runsAhead, followsCommit.Contains(false));
    }

    [Fact]
    public async Task An_assigned_state_is_stored_even_if_it_equals_the_initial_one()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnActivated = entity => entity.Add<Probe, int>(
            _ =>
            {
                entity.State = [];
                if (entity.Id is "deleted")
                {
                    entity.Delete();
                }

                return new(0);
            },
            isAsynchronous: false);

        test.CallTogether(
            [("assigned", new Probe()), ("deleted", new Probe()), ("deleted", new Length()), ("read", new Length())]);

        Assert.Equal<string>(["assigned"], test.Run(client => client.ListPageAsync(10)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_reminder_or_command_for_itself_without_a_handler_is_refused_when_it_is_set(bool isReminder)
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = isReminder
            ? (entity, _) => entity.Schedule("expiry", new Probe(), test.Now.AddDays(30))
            : (entity, _) => entity.Send(EntityCluster.Kind, entity.Id, new Probe());

        JobException refusal = Assert.Throws<JobException>(() => test.Call("ann", "x"));

        Assert.EndsWith("for Probe. Add one with On or Command.", refusal.Message, StringComparison.Ordinal);
        Assert.Equal((0, ""), (test.InboxOf("ann").Entries.Length, test.StateOf("ann")));
    }

    [Fact]
    public async Task The_caller_and_the_inbox_get_the_innermost_cause()
    {
        const string Cause = "See the inner exception. Caused by IOException: UNIQUE constraint failed";
        await using EntityCluster test = await EntityCluster.StartAsync();
        var inner = new TimeoutException("Between.", new IOException("UNIQUE constraint failed"));
        test.OnAppend = (_, _) => throw new InvalidOperationException("See the inner exception.", inner);

        JobException failure = Assert.Throws<JobException>(() => test.Call("ann", "x"));
        test.Enqueue("ann", new Append("x"));
        await test.WaitAsync(1);

        Assert.EndsWith(Cause, failure.Message, StringComparison.Ordinal);
        Assert.Equal($"InvalidOperationException: {Cause}", test.InboxOf("ann").LastError);
    }

    [Fact]
    public async Task A_call_that_asks_for_another_type_of_reply_fails()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();

        JobException failure =
            Assert.Throws<JobException>(() => test.Run(client => client.CallAsync<DayOfWeek>("ann", new Append("x"))));

        Assert.Equal((JobException.MessageTypeCode, "x"), (failure.Code, test.StateOf("ann")));
    }

    private sealed record Probe;
}
