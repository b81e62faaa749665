using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Calls;
using ActorOrchestrator.Simulation.Tests.Scenarios;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a direct call is only a shortcut, and keeps the rules of a stored one.
/// Method: an <see cref="EntityCluster"/> in virtual time, whose first member calls.
/// </summary>
public sealed class DirectCallTests
{
    private readonly CallNetwork _network = new();
    private int _handled;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_call_takes_one_commit_and_has_no_key(bool isLocal)
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal);
        long before = test.Cluster.Etcd.Revision;

        Assert.All(Enumerable.Range(1, 10), i => Assert.Equal(i, test.Call(entity, "x", id: $"{i}")));

        Assert.Equal(10, test.Cluster.Etcd.Revision - before);
        Assert.DoesNotContain(
            test.Keys("seen/").Concat(test.Keys("entity/reply/")), key => key.CreateRevision > before);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_call_does_not_overtake_a_confirmed_command_that_the_watch_has_not_shown(bool isLocal)
    {
        FaultPlan lag = new FaultPlan(1, []).With(
            new FaultTrigger.Chance(1), new Fault.WatchDelay(TimeSpan.FromSeconds(5)),
            new FaultMatch(KeyPrefix: $"{Durable.Mailroom.Root}entity/inbox/"));
        await using EntityCluster test = await StartAsync(new() { Faults = lag });
        string entity = test.FindEntity(isLocal);

        test.Enqueue(entity, new Append("first"));

        Assert.Equal((2, "first second"), (test.Call(entity, "second"), test.StateOf(entity)));
    }

    [Fact]
    public async Task Commands_that_are_not_awaited_keep_their_order_across_both_paths()
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: false);
        _network.Delays = _ => [0.3];

        test.Cluster.Time.Inside(() => _ = new Task[]
        {
            test.Client.CallAsync(entity, new Append("1")), test.Client.EnqueueAsync(entity, new Append("2")),
            test.Client.CallAsync(entity, new Append("3")), test.Client.CallAsync(entity, new Append("4")),
        });
        await test.WaitAsync(5);

        Assert.Equal(("1 2 3 4", 4), (test.StateOf(entity), _handled));
    }

    [Fact]
    public async Task A_call_waits_until_the_earlier_commands_of_its_process_are_confirmed()
    {
        FaultPlan slowEnqueues = new FaultPlan(1, []).With(
            new FaultTrigger.Chance(1), new Fault.Delay(TimeSpan.FromSeconds(0.3)),
            new FaultMatch(KeyPrefix: $"{Durable.Mailroom.Root}seen/"));
        await using EntityCluster test = await StartAsync(new() { Faults = slowEnqueues });
        string entity = test.FindEntity(isLocal: true);

        test.Cluster.Time.Inside(() => _ = new Task[]
        {
            test.Client.EnqueueAsync(entity, new Append("1"), "x"), test.Client.CallAsync(entity, new Append("2")),
        });
        await test.WaitAsync(5);

        Assert.Equal("1 2", test.StateOf(entity));
    }

    [Fact]
    public async Task A_full_inbox_refuses_a_direct_call_and_never_applies_it()
    {
        await using EntityCluster test = await StartAsync(configure: o => o.InboxLimit = 1);
        string entity = test.FindEntity(isLocal: true);
        test.OnAwait = (_, _) => Task.Delay(TimeSpan.FromSeconds(10), test.Cluster.Time);
        test.Enqueue(entity, new AppendLater("1"));
        await test.WaitAsync(2);

        JobException refusal = Assert.Throws<JobException>(() => test.Call(entity, "2"));
        await test.WaitAsync(20);

        Assert.Equal((false, "1"), (refusal.IsOutcomeUnknown, test.StateOf(entity)));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("x")]
    public async Task A_call_whose_reply_is_lost_is_stored_and_gets_the_reply_of_its_first_attempt(string? id)
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: false);
        _network.Delays = items => items is [CallItem.Reply] ? [] : [0.001];

        Assert.Equal((1, 1), (test.Call(entity, "1", id), _handled));
    }

    [Fact]
    public async Task A_failure_is_not_repeated_by_the_stored_copy_of_its_call()
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: false);
        _network.Delays = items => items is [CallItem.Reply] ? [] : [0.001];
        test.OnAppend = (own, _) => own.State.Add(new string('x', ++_handled == 1 ? 300_000 : 1));

        Assert.Throws<JobException>(() => test.Call(entity, "1", id: "x"));

        Assert.Equal((1, ""), (_handled, test.StateOf(entity)));
    }

    [Theory]
    [InlineData(5)]
    [InlineData(400)]
    public async Task A_call_that_arrives_after_its_stored_copy_is_not_applied_again(int seconds)
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: false);
        _network.Delays = items => items is [CallItem.Calls] ? [seconds] : [0.001];

        test.Call(entity, "1");
        await test.WaitAsync(seconds + 5);

        Assert.Equal("1", test.StateOf(entity));
    }

    [Fact]
    public async Task A_caller_that_was_frozen_does_not_store_a_call_that_the_owner_may_have_forgotten()
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: false);
        _network.Delays = items => items is [CallItem.Reply] ? [] : [0.001];
        Task<int> call = test.Begin(entity, new Append("1"));
        await test.WaitAsync(0.5);

        await test.Cluster.PauseAsync(test.Cluster.Members[0]);
        await test.WaitAsync(400);
        await test.Cluster.ResumeAsync(test.Cluster.Members[0]);
        await test.WaitAsync(60);

        Assert.True((await Assert.ThrowsAsync<JobException>(() => call)).IsOutcomeUnknown);
        Assert.Equal("1", test.StateOf(entity));
    }

    [Fact]
    public async Task A_call_that_cannot_be_stored_after_a_direct_attempt_has_an_unknown_outcome()
    {
        await using EntityCluster test = await StartAsync(configure: o => o.BacklogLimit = 1);
        string entity = test.FindEntity(isLocal: false);
        test.OnAwait = (_, _) => throw new TimeoutException();
        test.Enqueue("failing", new AppendLater("x"));
        _network.Delays = items => items is [CallItem.Reply] ? [] : [0.001];

        JobException refusal = Assert.Throws<JobException>(() => test.Call(entity, "1"));

        Assert.Equal(("AO-JOB-0330", true, "1"), (refusal.Code, refusal.IsOutcomeUnknown, test.StateOf(entity)));
    }

    [Fact]
    public async Task An_owner_that_cannot_be_reached_delays_one_call_is_reported_once_and_is_used_again()
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: false);
        _network.Delays = _ => [];
        int groups = _network.Groups;

        for (int i = 0; i < 100; i++)
        {
            test.Call(entity, "x");
            await test.WaitAsync(1);
        }

        Assert.Equal(groups + 1, _network.Groups);
        Assert.Single(test.Cluster.Log, line => $"{line}".Contains("AO-JOB-0325", StringComparison.Ordinal));
        _network.Delays = _ => [0.001];
        test.Call(entity, "x");
        test.Call(entity, "x");
        Assert.Equal(groups + 2, _network.Groups);
    }

    [Fact]
    public async Task A_slow_call_appears_in_the_inbox_where_an_operator_can_discard_it()
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: true);
        test.OnAwait = (_, _) => Task.Delay(TimeSpan.FromSeconds(10), test.Cluster.Time);
        Task<int> call = test.Begin(entity, new AppendLater("1"));
        await test.WaitAsync(2);

        string key = Assert.Single(test.InboxOf(entity).Entries).Key;
        Assert.Equal(1, test.Run(client => client.DiscardDeadLettersAsync(key)));
        await test.WaitAsync(20);

        Assert.Equal((true, ""), (call.IsFaulted, test.StateOf(entity)));
    }

    [Fact]
    public async Task Two_attempts_of_one_id_that_arrive_together_run_its_handler_once()
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: true);
        _ = test.Begin(entity, new Length());

        Task<int>[] calls = [test.Begin(entity, new Append("1"), "x"), test.Begin(entity, new Append("1"), "x")];
        await test.WaitAsync(1);

        Assert.Equal((1, 1, 1), (await calls[0], await calls[1], _handled));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_repetition_gets_its_reply_from_an_entity_whose_inbox_is_full(bool isLocal)
    {
        await using EntityCluster test = await StartAsync(configure: o => o.InboxLimit = 2);
        string entity = test.FindEntity(isLocal);
        test.Call(entity, "1", id: "x");
        test.OnAwait = (_, _) => throw new TimeoutException();
        Assert.All("ab", text => test.Enqueue(entity, new AppendLater($"{text}")));
        await test.WaitAsync(2);

        // The first call leaves alone, and the others share a group.
        Task<int>[] calls = [.. "wxy".Select(id => test.Begin(entity, new Append("1"), $"{id}"))];
        await test.WaitAsync(0.5);

        JobException refusal = Assert.IsType<JobException>(calls[2].Exception?.InnerException);
        Assert.Equal(("AO-JOB-0330", true), (refusal.Code, refusal.IsOutcomeUnknown));
        Assert.Equal(1, test.Cluster.Time.Run(() => calls[1]));
    }

    [Fact]
    public async Task After_a_call_that_was_stored_for_its_slowness_its_repetition_is_answered_directly()
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: false);
        test.OnAwait = (_, _) => Task.Delay(TimeSpan.FromSeconds(1.2), test.Cluster.Time);
        _network.Delays = items => items is [CallItem.Reply] ? [] : [0.001];
        test.Run(client => client.CallAsync<int>(entity, new AppendLater("1"), "x"));
        _network.Delays = _ => [0.001];
        long revision = test.Cluster.Etcd.Revision;

        Assert.Equal(1, test.Run(client => client.CallAsync<int>(entity, new AppendLater("1"), "x")));

        Assert.Equal(revision, test.Cluster.Etcd.Revision);
    }

    [Theory]
    [InlineData(30)]
    [InlineData(-30)]
    public async Task Calls_are_direct_between_clocks_that_differ_by_what_the_manual_allows(int seconds)
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: false);
        test.SetClockAhead(member: 0, TimeSpan.FromSeconds(seconds));
        long before = test.Cluster.Etcd.Revision;

        test.Call(entity, "1");

        Assert.DoesNotContain(test.Keys("seen/"), key => key.CreateRevision > before);
    }

    [Fact]
    public async Task A_late_copy_from_a_clock_that_is_ahead_is_not_applied_again_however_short_the_window_is()
    {
        await using EntityCluster test = await StartAsync(configure: o => o.DuplicateWindow = TimeSpan.FromSeconds(1));
        string entity = test.FindEntity(isLocal: false);
        test.SetClockAhead(member: 0, TimeSpan.FromSeconds(30));
        _network.Delays = items => items is [CallItem.Calls] ? [0.001, 69] : [0.001];

        test.Call(entity, "1", id: "x");
        await test.WaitAsync(80);

        Assert.Equal("1", test.StateOf(entity));
    }

    [Fact]
    public async Task Calls_that_are_declined_for_long_are_counted_and_the_log_says_why_once()
    {
        await using EntityCluster test = await StartAsync();
        string entity = test.FindEntity(isLocal: false);
        Func<long> declined = test.Cluster.Members[1].Measure("entities.declined");
        test.SetClockAhead(member: 0, TimeSpan.FromSeconds(50));

        for (int i = 0; i < 100; i++)
        {
            test.Call(entity, "x");
            await test.WaitAsync(1);
        }

        string line = Assert.Single(test.Cluster.Log.Select(one => $"{one}"), IsAboutDeclines);
        Assert.Equal((true, 100), (line.Contains("clock", StringComparison.Ordinal), declined()));

        static bool IsAboutDeclines(string line) => line.Contains("AO-JOB-0355", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, 8, false)]
    [InlineData(false, 8, false)]
    [InlineData(false, 20, true)]
    public async Task A_call_waits_for_an_owner_that_answers_others_but_is_stored_before_it_times_out(
        bool isLocal, int seconds, bool isStored)
    {
        await using EntityCluster test = await StartAsync();
        string slow = test.FindEntity(isLocal);
        string other = Enumerable.Range(0, 100).Select(number => $"other{number}")
            .First(id => EntityHash.PartitionOf(id, 2) == EntityHash.PartitionOf(slow, 2));
        test.OnAwait = (_, _) => Task.Delay(TimeSpan.FromSeconds(seconds), test.Cluster.Time);
        long before = test.Cluster.Etcd.Revision;

        Task<int> call = test.Begin(slow, new AppendLater("1"));
        while (!call.IsCompleted)
        {
            test.Call(other, "x");
            await test.WaitAsync(0.5);
        }

        Assert.Equal((1, isStored), (await call, test.Keys("seen/").Any(key => key.CreateRevision > before)));
    }

    [Fact]
    public async Task Calls_to_a_slow_entity_stay_direct_while_it_answers_the_earlier_ones_of_their_group()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAwait = (_, _) => Task.Delay(TimeSpan.FromSeconds(0.4), test.Cluster.Time);

        await Task.WhenAll(test.CallTogether(Enumerable.Repeat(("a", (object)new AppendLater("x")), 10)));

        Assert.Empty(test.Keys("seen/"));
    }

    [Fact]
    public async Task A_flood_of_calls_to_one_entity_is_refused_rather_than_stored_and_leaves_room_for_others()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        Task<int>[] calls = [];

        test.Cluster.Time.Inside(() => calls =
        [
            .. new int[10_000].Select(_ => test.Client.CallAsync<int>("hot", new Length())),
            test.Client.CallAsync<int>("other", new Length()),
        ]);
        test.Cluster.Time.RunUntil(() => calls[^1].IsCompleted && calls[Limits.PendingGroups / 2].IsCompleted);

        Assert.Empty(test.Keys("seen/"));
        Assert.Equal("AO-JOB-0330", Assert.IsType<JobException>(calls[^2].Exception?.InnerException).Code);
        Assert.Equal((0, 0), (await calls[Limits.PendingGroups / 2], await calls[^1]));
    }

    [Fact]
    public async Task Offers_and_stored_calls_have_the_members_that_release_0_6_0_reads()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        await test.WaitAsync(1);
        string offer = Assert.Single(test.Keys("plan/offer/")).Value.ToStringUtf8();
        OrchestratorSetting setting = test.Cluster.Members[0].Process.Setting;
        Envelope command = setting.Envelopes.Pack(setting.Options.Jobs[0], "a", new Length());

        OutgoingMessage call = setting.Encoder.Command(command, id: null, test.Now, span: null, callers: []);

        Assert.Contains("\"remembersIds\":true", offer, StringComparison.Ordinal);
        Assert.Contains("\"wantsReplyType\":true", call.Value.ToStringUtf8(), StringComparison.Ordinal);
    }

    private async Task<EntityCluster> StartAsync(
        ModelEtcdOptions? etcd = null, Action<EntityOptions<List<string>>>? configure = null)
    {
        EntityCluster test = await EntityCluster.StartAsync(configure, members: 2, etcd, _network.AddTo);
        await test.WaitAsync(30);

        // The first calls find the owner and wait for its ping.
        for (int i = 0; i < 3; i++)
        {
            test.Run(client => client.CallAsync<int>(test.FindEntity(isLocal: false), new Length()));
            await test.WaitAsync(2);
        }

        test.OnAppend = (_, _) => _handled++;
        return test;
    }
}
