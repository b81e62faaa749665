using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: an id means one thing for its whole life. It is applied once, refuses other commands, and is free after a
/// failure.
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

    // After these minutes, the id has a key, is in a page, and is in a chunk.
    public static TheoryData<int, bool, bool> AgesAndWays() => new()
    {
        { 0, true, false }, { 0, false, false }, { 0, true, true }, { 0, false, true },
        { 5, false, false }, { 5, true, true },
        { 45, true, false }, { 45, false, true },
    };

    [Theory]
    [MemberData(nameof(AgesAndWays))]
    public async Task A_call_of_another_type_is_refused_and_a_repetition_is_not(
        int minutes, bool isLocal, bool isFirstEnqueued)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 2);
        string entity = await UseIdAsync(test, minutes, isLocal, isFirstEnqueued);

        JobException refusal = Assert.Throws<JobException>(
            () => test.Cluster.Time.Run(() => test.Client.CallAsync(entity, new AppendLater("ship"), "x")));
        test.Cluster.Time.Run(() => test.Client.CallAsync(entity, new Append("pay again"), "x"));

        Assert.Equal(("AO-JOB-0321", false, "pay"), (refusal.Code, refusal.IsOutcomeUnknown, test.StateOf(entity)));
    }

    [Theory]
    [MemberData(nameof(AgesAndWays))]
    public async Task An_enqueued_command_of_another_type_is_refused_or_becomes_a_dead_letter(
        int minutes, bool isLocal, bool isFirstEnqueued)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 2);
        string entity = await UseIdAsync(test, minutes, isLocal, isFirstEnqueued);

        Exception? refusal = Record.Exception(() => test.Enqueue(entity, new AppendLater("ship"), "x"));
        await test.WaitAsync(1);

        string? told = refusal?.Message ?? Assert.Single(test.InboxOf(entity).Entries).LastError;
        Assert.Contains("a different command to this entity has used the id x", told, StringComparison.Ordinal);
        Assert.Equal(("pay", 0), (test.StateOf(entity), test.InboxOf(entity).Commands));
    }

    [Fact]
    public async Task A_refused_command_does_not_keep_out_a_repetition_also_after_its_retry()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Call("a", "pay", id: "x");
        test.Enqueue("a", new AppendLater("ship"), "x");
        await test.WaitAsync(1);

        Assert.Equal(1, test.Run(client => client.RetryDeadLettersAsync()));
        await test.WaitAsync(1);
        test.Enqueue("a", new Append("pay"), "x");
        await test.WaitAsync(1);

        Assert.Equal((1, "pay", 1), (test.Call("a", "pay", id: "x"), test.StateOf("a"), test.InboxOf("a").DeadLetters));
    }

    [Fact]
    public async Task A_repetition_is_not_called_unapplied_while_a_different_command_waits_with_its_id()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Call("a", "pay", id: "x");
        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(2);
        test.Enqueue("a", new AppendLater("ship"), "x");

        Assert.True(Assert.Throws<JobException>(() => test.Enqueue("a", new Append("pay"), "x")).IsOutcomeUnknown);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(0, false)]
    [InlineData(45, true)]
    public async Task A_kind_can_ask_that_a_repetition_has_the_same_body(int minutes, bool isLocal)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.IdCoversBody = true, members: 2);
        string entity = await UseIdAsync(test, minutes, isLocal, isEnqueued: false);

        JobException refusal = Assert.Throws<JobException>(() => test.Call(entity, "pay more", id: "x"));
        test.Cluster.Time.Run(() => test.Client.CallAsync(entity, new Append("pay"), "x"));

        Assert.Equal(("AO-JOB-0321", "pay"), (refusal.Code, test.StateOf(entity)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_repetition_is_recognized_after_a_deploy_that_changes_what_ids_cover(bool coversBody)
    {
        bool option = coversBody;
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.IdCoversBody = option);
        test.Call("a", "pay", id: "x");
        option = !coversBody;
        await test.Cluster.StopAsync(test.Cluster.Members[0]);
        await test.Cluster.RestartAsync(test.Cluster.Members[0]);

        Assert.Equal(option, test.Cluster.Members[0].Process.Setting.Options.Jobs[0].Options.IdCoversBody);
        Assert.Equal((1, "pay"), (test.Call("a", "pay", id: "x"), test.StateOf("a")));
    }

    [Fact]
    public async Task Fingerprints_outlast_their_owner_and_are_ignored_if_release_0_6_0_has_changed_their_chunk()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Call("a", "pay", id: "x");
        await test.SkipAsync(TimeSpan.FromMinutes(15));
        await RestartAsync();
        Assert.Equal("AO-JOB-0321", Assert.Throws<JobException>(Ship).Code);

        KeyValue chunk = Assert.Single(test.Keys("entity/ids/"));
        RequestOp grow = Op.Put(chunk.Key, ByteString.CopyFrom([.. new byte[10], .. chunk.Value.Span]));
        test.Cluster.Time.Run(() => test.Cluster.Members[0].Etcd.Kv.TxnAsync(new() { Success = { grow } }).AsTask());
        await RestartAsync();

        Assert.Equal("AO-JOB-0324", Assert.Throws<JobException>(() => test.Call("a", "pay", id: "x")).Code);

        void Ship() => test.Cluster.Time.Run(() => test.Client.CallAsync("a", new AppendLater("ship"), "x"));

        async Task RestartAsync()
        {
            await test.Cluster.StopAsync(test.Cluster.Members[0]);
            await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_call_that_has_failed_is_applied_by_its_next_repetition_and_by_no_later_one(bool isLocal)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 2);
        await test.WaitAsync(30);
        string entity = test.FindEntity(isLocal);
        test.OnAppend = (_, _) => throw new TimeoutException();
        Assert.Throws<JobException>(() => test.Call(entity, "pay", id: "x"));
        Assert.Throws<JobException>(() => test.Call(entity, "pay", id: "x"));
        test.OnAppend = (_, _) => { };

        Assert.Equal(1, test.Call(entity, "pay", id: "x"));
        await test.SkipAsync(TimeSpan.FromMinutes(45));

        Assert.Equal("AO-JOB-0324", Assert.Throws<JobException>(() => test.Call(entity, "pay", id: "x")).Code);
    }

    [Theory]
    [InlineData(0.5, true)]
    [InlineData(5, true)]
    [InlineData(0.5, false)]
    public async Task A_command_that_is_enqueued_with_the_id_of_a_stored_call_is_applied_once(
        double seconds, bool fails)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 2);
        await test.WaitAsync(30);
        string entity = test.FindEntity(isLocal: false);
        int attempts = 0;
        test.OnAwait = async (_, _) =>
        {
            await Task.Delay(TimeSpan.FromSeconds(2), test.Cluster.Time).ConfigureAwait(false);
            if (++attempts == 1 && fails)
            {
                throw new TimeoutException();
            }
        };
        _ = test.Begin(entity, new AppendLater("pay"), "x");
        await test.WaitAsync(seconds);

        test.Enqueue(entity, new AppendLater("pay"), "x");
        await test.WaitAsync(10);

        Assert.Equal("pay", test.StateOf(entity));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_enqueued_command_that_was_given_up_or_discarded_leaves_its_id_free(bool hasDeadline)
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = (_, _) => throw new PermanentFailureException("no");
        test.Run(client => client["a"].EnqueueAsync(new Append("pay"), "x", hasDeadline ? test.Now : null));
        await test.WaitAsync(1);
        test.Run(client => client.DiscardDeadLettersAsync());
        test.OnAppend = (_, _) => { };

        Assert.True(test.Enqueue("a", new Append("pay"), "x"));
        await test.WaitAsync(1);

        Assert.Equal("pay", test.StateOf("a"));
    }

    [Theory]
    [InlineData("500", false, null)]
    [InlineData("900", false, "AO-JOB-0323")]
    [InlineData("900", true, "AO-JOB-0323")]
    public async Task A_handler_may_repeat_its_command_but_not_give_its_id_to_another(
        string second, bool isEnqueued, string? code)
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAwait = async (entity, _) =>
        {
            foreach (Append line in (Append[])[new("500"), new(second)])
            {
                Task sending = isEnqueued
                    ? test.Client.EnqueueAsync("seller", line, entity.CommandId)
                    : test.Client.CallAsync("seller", line, entity.CommandId);
                await sending.ConfigureAwait(false);
            }
        };

        var failure = (JobException?)Record.Exception(
            () => test.Run(client => client.CallAsync<int>("order", new AppendLater("paid"), "x")));
        await test.WaitAsync(1);

        Assert.Equal((code, "500"), (failure?.Code, test.StateOf("seller")));
    }

    [Fact]
    public async Task A_handler_may_give_the_id_of_a_call_that_has_failed_to_another()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = (_, text) => ArgumentOutOfRangeException.ThrowIfEqual(text, "expired");
        test.OnAwait = async (_, _) =>
        {
            await Assert.ThrowsAsync<JobException>(() => test.Client.CallAsync("cards", new Append("expired"), "y"))
                .ConfigureAwait(false);
            await test.Client.CallAsync("cards", new Append("valid"), "y").ConfigureAwait(false);
        };

        test.Run(client => client.CallAsync<int>("order", new AppendLater("paid")));

        Assert.Equal("valid", test.StateOf("cards"));
    }

    private static async Task<string> UseIdAsync(EntityCluster test, int minutes, bool isLocal, bool isEnqueued)
    {
        await test.WaitAsync(30);
        string entity = test.FindEntity(isLocal);
        test.Cluster.Time.Run(() => isEnqueued
            ? test.Client.EnqueueAsync(entity, new Append("pay"), "x")
            : test.Client.CallAsync(entity, new Append("pay"), "x"));
        await (minutes == 0 ? test.WaitAsync(1) : test.SkipAsync(TimeSpan.FromMinutes(minutes)));
        return entity;
    }
}
