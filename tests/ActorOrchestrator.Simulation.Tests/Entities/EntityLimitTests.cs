namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a limit refuses as little as it can, and never a deletion.
/// Method: an <see cref="EntityCluster"/> in virtual time.
/// </summary>
public sealed class EntityLimitTests
{
    private const long Quota = 8 << 20;

    [Fact]
    public async Task A_filling_store_refuses_new_entities_then_all_commands_and_still_deletes()
    {
        await using EntityCluster test = await StartSmallAsync();

        int created = CallUntilRefused(i => test.Call($"{i}", "x", id: "first"), "new entity", isUnknown: true);
        Assert.Equal(2, test.Call("0", "x", id: "first"));
        long revision = test.Cluster.Etcd.Revision;
        int changed = CallUntilRefused(i => test.Call($"{i}", "x"), "quota");
        Assert.InRange(test.Keys("seen/").Count(key => key.CreateRevision > revision), 0, changed / 4);
        Assert.Equal(2, test.Call("0", "x", id: "first"));

        Assert.InRange(changed, 2, created / 8);
        Assert.All(Enumerable.Range(0, created), i => Assert.True(test.Run(client => client.DeleteAsync($"{i}"))));
        test.Cluster.Etcd.CompactAsAnotherClient();
        await test.WaitAsync(5);
        Assert.Equal(2, test.Call($"{created}", "x", id: "first"));
    }

    [Fact]
    public async Task A_job_cannot_create_entities_until_the_store_is_full()
    {
        JobException? refusal = null;
        await using EntityCluster test = await StartSmallAsync(o => o.AddJobs<int>("imports", ImportAsync, Declare));

        test.Cluster.Time.RunUntil(() => refusal is not null);

        Assert.Equal(("AO-JOB-0330", 4), (refusal!.Code, test.Call("50", "x")));

        static void Declare(JobOptions<int> jobs) => jobs.Declare("all", 0);

        async Task ImportAsync(IJob<int> job)
        {
            for (int i = 0; refusal is null; i++)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100), job.Time);
                var changes =
                    new JobChanges { ContinueOnRefusal = true }.Enqueue(EntityCluster.Kind, $"{i}", new Append(""));
                refusal = await Record.ExceptionAsync(() => job.CommitAsync(changes)) as JobException;
            }
        }
    }

    [Fact]
    public async Task A_very_large_command_is_refused_with_the_limit_of_commands()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();

        JobException refusal = Assert.Throws<JobException>(() => test.Call("a", new string('x', 300_000)));

        Assert.Contains("up to 65536", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Handlers_cannot_flood_one_entity_and_their_refused_turns_change_nothing()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.InboxLimit = 3);
        test.OnAwait = (_, _) => throw new TimeoutException();
        test.OnAppend = (entity, text) => entity.Send(EntityCluster.Kind, "failing", new AppendLater(text));
        Assert.All("123", text => test.Call("a", $"{text}"));
        await test.WaitAsync(1);

        JobException refusal = Assert.Throws<JobException>(() => test.Call("a", "4"));

        Assert.Contains("InboxLimit", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(("1 2 3", 3), (test.StateOf("a"), test.InboxOf("failing").Commands));
    }

    [Fact]
    public async Task Two_full_entities_that_send_to_each_other_make_room()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.InboxLimit = 2);
        test.OnAwait = (entity, other) =>
        {
            entity.Send(EntityCluster.Kind, other, new Append("in"));
            return Task.Delay(TimeSpan.FromSeconds(1), test.Cluster.Time);
        };

        Assert.All("abab", id => test.Enqueue($"{id}", new AppendLater(id is 'a' ? "b" : "a")));
        await test.WaitAsync(30);

        Assert.Equal(("b b in in", "a a in in"), (test.StateOf("a"), test.StateOf("b")));
    }

    [Fact]
    public async Task A_full_entity_does_not_hold_up_what_a_schedule_sends_to_others()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(
            o => o.InboxLimit = 1, options: o => o.AddSchedule("s", "10 * * * * *", SendAsync));
        test.OnAwait = (_, _) => throw new TimeoutException();
        test.Enqueue("full", new AppendLater("x"));

        await test.WaitAsync(30);

        Assert.Equal(("sent", 1), (test.StateOf("other"), test.InboxOf("full").Commands));

        static Task SendAsync(ScheduledRun run, CancellationToken cancel)
        {
            run.Enqueue(EntityCluster.Kind, "full", new Append("sent"));
            run.Enqueue(EntityCluster.Kind, "other", new Append("sent"));
            return Task.CompletedTask;
        }
    }

    [Fact]
    public async Task A_full_backlog_refuses_commands_but_neither_a_repeated_id_nor_a_deletion()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.BacklogLimit = 20);
        test.Call("a", "1", id: "x");
        test.OnAwait = (_, _) => throw new TimeoutException();

        Assert.Equal(20, CallUntilRefused(i => test.Enqueue($"{i}", new AppendLater("x")), "BacklogLimit"));

        Assert.Equal((1, true), (test.Call("a", "1", id: "x"), test.Run(client => client.DeleteAsync("a"))));
    }

    [Fact]
    public async Task A_sent_command_that_is_too_large_fails_only_its_handler()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = (entity, _) => entity.Send(EntityCluster.Kind, "b", new AppendLater(new string('x', 70_000)));

        JobException failure = Assert.Throws<JobException>(() => test.Call("a", "1"));

        Assert.Equal(("AO-JOB-0323", ""), (failure.Code, test.StateOf("a")));
    }

    // Small commands make large states.
    private static async Task<EntityCluster> StartSmallAsync(Action<OrchestratorOptions>? options = null)
    {
        EntityCluster test = await EntityCluster.StartAsync(
            etcd: new() { QuotaBytes = Quota }, options: options + (o => o.Advanced.AssumedQuotaBytes = Quota));
        test.OnAppend = (entity, _) => entity.State.Add(new string('x', 50_000));
        return test;
    }

    private static int CallUntilRefused(Action<int> call, string reason, bool isUnknown = false)
    {
        int count = 0;
        JobException refusal = Assert.Throws<JobException>(() =>
        {
            for (; count < 1_000; count++)
            {
                call(count);
            }
        });
        Assert.Equal(("AO-JOB-0330", isUnknown), (refusal.Code, refusal.IsOutcomeUnknown));
        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
        return count;
    }
}
