using ActorOrchestrator.Entities;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a handler is a transaction, and a repeated id gets the first result.
/// Method: an <see cref="EntityCluster"/> in virtual time.
/// </summary>
public sealed class EntityCallTests
{
    [Fact]
    public async Task A_handler_that_throws_commits_nothing_and_leaves_its_id_free()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Call("a", "1");
        test.OnAppend = (entity, _) =>
        {
            entity.Send(EntityCluster.Kind, "b", new Append("sent"));
            entity.Schedule("r", new Append("due"), test.Now);
            throw new FormatException("no");
        };

        JobException first = Assert.Throws<JobException>(() => test.Call("a", "2", id: "x"));
        test.OnAppend = (_, _) => { };
        await test.WaitAsync(5);

        Assert.Equal((typeof(FormatException).FullName, false), (first.ExceptionType, first.IsOutcomeUnknown));
        test.Call("a", "3", id: "x");
        Assert.Equal(("1 3", ""), (test.StateOf("a"), test.StateOf("b")));
    }

    [Fact]
    public async Task A_repeated_id_gets_its_reply_after_a_deletion_and_a_crash_and_is_new_to_other_entities()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 2);
        test.Call("a", "1");
        test.Call("a", "2", id: "x");
        test.OnAppend = (entity, _) => entity.Delete();
        test.Call("a", "delete");
        test.OnAppend = (_, _) => { };
        await test.Cluster.KillAsync(test.Cluster.Members[0]);

        Assert.Equal((2, 1), (test.Call("a", "2", id: "x"), test.Call("b", "1", id: "x")));
        Assert.Equal("b", Assert.Single(test.Run(client => client.ListPageAsync(10))));
    }

    [Fact]
    public async Task A_timeout_ends_only_the_wait()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAwait = (_, _) => Task.Delay(TimeSpan.FromSeconds(45), test.Cluster.Time);

        Assert.True(Assert.Throws<JobException>(() => Call()).IsOutcomeUnknown);

        Assert.Equal((1, "1"), (Call(), test.StateOf("a")));

        int Call() => test.Run(client => client.CallAsync<int>("a", new AppendLater("1"), id: "x"));
    }

    [Fact]
    public async Task A_hot_entity_handles_its_calls_in_order_and_many_in_one_commit()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        Task<int>[] calls = test.CallTogether(Enumerable.Range(0, 300).Select(i => ("a", (object)new Append($"{i}"))));

        Assert.Equal(Enumerable.Range(1, 300), await Task.WhenAll(calls));
        Assert.InRange(Assert.Single(test.Keys("entity/state/")).Version, 1, 15);
    }

    [Fact]
    public async Task A_refused_command_fails_only_its_handler_and_no_asynchronous_handler_sees_its_state()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(
            options: o => o.AddJobClient<int>("jobs").AddMessage<Length>());
        List<string> seen = [];
        test.OnAppend = (entity, text) => SendIf(text is "bad", entity);
        test.OnAwait = (entity, _) =>
        {
            seen.Add(string.Join(' ', entity.State));
            return Task.CompletedTask;
        };

        Task<int>[] calls = test.CallTogether(
        [
            ("a", new Append("1")), ("b", new Append("1")), ("a", new Append("2")), ("a", new Append("bad")),
            ("b", new Append("2")), ("a", new Append("3")), ("a", new AppendLater("4")),
        ]);

        Assert.Same(calls[3], Assert.Single(calls, call => call.IsFaulted));
        Assert.Equal(("1 2 3 4", "1 2", "1 2 3"), (test.StateOf("a"), test.StateOf("b"), Assert.Single(seen)));

        static void SendIf(bool isBad, EntityBehavior<List<string>> entity)
        {
            if (isBad)
            {
                entity.Send("jobs", "missing", new Length());
            }
        }
    }

    [Fact]
    public async Task A_cycle_of_calls_fails_at_once()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAwait = (entity, _) => test.Client.CallAsync(entity.Id is "a" ? "b" : "a", new AppendLater("x"));

        Task<int> call = test.CallTogether([("a", new AppendLater("x"))])[0];

        JobException failure = await Assert.ThrowsAsync<JobException>(() => call);
        Assert.Contains("cycle", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(3, true)]
    public async Task Calls_that_began_independently_and_wait_in_a_cycle_fail_without_an_effect(int count, bool hasIds)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 2);
        test.OnAwait =
            (entity, next) => test.Client.CallAsync(next, new Append("in"), hasIds ? entity.CommandId : null);
        DateTimeOffset began = test.Now;

        Task<int>[] calls = test.CallTogether(
            Enumerable.Range(0, count).Select(i => ($"{i}", (object)new AppendLater($"{(i + 1) % count}"))));

        Assert.InRange((test.Now - began).TotalSeconds, 1, 3);
        Assert.Contains(calls, call => call.Exception?.Message.Contains("cycle", StringComparison.Ordinal) is true);
        await test.WaitAsync(5);
        Assert.All(calls, (call, i) => Assert.Equal(
            call.IsCompletedSuccessfully, test.StateOf($"{(i + 1) % count}").Contains("in", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_slow_call_of_a_retried_handler_is_no_cycle_and_its_command_id_applies_it_once()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        int attempts = 0;
        test.OnAwait = (entity, _) =>
            entity.Id is "b" ? Task.Delay(TimeSpan.FromSeconds(10), test.Cluster.Time) : CallAndFailTwiceAsync(entity);

        test.Enqueue("a", new AppendLater("1"));
        await test.WaitAsync(60);

        Assert.Equal(("1", "in", 3), (test.StateOf("a"), test.StateOf("b"), attempts));

        async Task CallAndFailTwiceAsync(EntityBehavior<List<string>> entity)
        {
            await test.Client.CallAsync("b", new AppendLater("in"), entity.CommandId).ConfigureAwait(false);
            if (++attempts < 3)
            {
                throw new TimeoutException();
            }
        }
    }

    [Fact]
    public async Task Commits_whose_answers_are_lost_apply_each_command_and_each_retried_dead_letter_once()
    {
        FaultPlan faults = new FaultPlan(2, [])
            .With(new FaultTrigger.Chance(0.3), new Fault.DropResponse(), new FaultMatch(Method: "Txn"));
        await using EntityCluster test = await EntityCluster.StartAsync(etcd: new() { Faults = faults });
        HashSet<string> failed = new(StringComparer.Ordinal);
        test.OnAppend = (entity, text) => entity.Send(EntityCluster.Kind, "b", new AppendLater(text));
        test.OnAwait = (_, text) => failed.Add(text) ? throw new PermanentFailureException("no") : Task.CompletedTask;

        for (int i = 1; i <= 30; i++)
        {
            Assert.Equal(i, test.Call("a", $"{i}"));
            while (test.StateOf("b").Split(' ', StringSplitOptions.RemoveEmptyEntries).Length < i)
            {
                test.Run(client => client.RetryDeadLettersAsync());
            }
        }

        await test.WaitAsync(10);
        Assert.Equal((test.StateOf("a"), 0), (test.StateOf("b"), test.InboxOf("b").DeadLetters));
    }

    [Fact]
    public async Task After_a_restore_calls_continue_from_the_backup_and_replies_are_prompt_again()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Call("a", "kept");
        long backup = test.Cluster.Etcd.Revision;
        Assert.All(Enumerable.Range(0, 100), _ => test.Call("a", "lost"));

        test.Cluster.Etcd.RestoreBackup(backup);
        await test.WaitAsync(60);
        Assert.Equal(2, test.Call("a", "1"));
        DateTimeOffset began = test.Now;

        Assert.Equal((3, 4), (test.Call("a", "2"), test.Call("a", "3")));
        Assert.InRange((test.Now - began).TotalSeconds, 0, 0.5);
    }

    [Fact]
    public async Task Unusual_ids_are_separate_entities_and_a_list_skips_none_while_they_are_deleted()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 3);
        string[] ids = ["a", "a/", "a/b", "a%2Fb", "%*", "?", " ", "a\n", "\0", "é", "😀", new('語', 256)];
        Assert.All(ids, id => Assert.Equal(1, test.Call(id, "1", id)));
        test.OnAppend = (entity, _) => entity.Delete();

        List<string> listed = [];
        while (test.Run(client => client.ListPageAsync(2, listed.LastOrDefault())) is [var first, ..] page)
        {
            Assert.Empty(page.Intersect(listed, StringComparer.Ordinal));
            listed.AddRange(page);
            test.Call(first, "delete");
        }

        Assert.Equal(ids.Order(StringComparer.Ordinal), listed.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Schedules_and_jobs_send_commands_to_entities_and_entities_to_jobs()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(options: Configure);
        test.OnAppend = (entity, _) => entity.Send("jobs", "j", new AppendLater(entity.Id));

        await test.WaitAsync(30);

        Assert.Equal(30, test.StateOf("sum").Split(' ').Distinct(StringComparer.Ordinal).Count());

        static void Configure(OrchestratorOptions options) => options.AddMessage<AppendLater>()
            .AddJobs<int>("jobs", ForwardAsync, jobs => jobs.Declare("j", 0))
            .AddSchedule("s", "10 * * * * *", (run, _) =>
            {
                for (int i = 0; i < 30; i++)
                {
                    run.Enqueue(EntityCluster.Kind, $"{i}", new Append("x"));
                }

                return Task.CompletedTask;
            });

        static async Task ForwardAsync(IJob<int> job)
        {
            while (await job.ReceiveAsync() is { } delivery)
            {
                await job.CommitAsync(
                    new JobChanges().Acknowledge(delivery).Enqueue(EntityCluster.Kind, "sum", delivery.Message));
            }
        }
    }
}
