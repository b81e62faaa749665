using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: memory and keys are bounded, and no entity holds up the others of its partition.
/// Method: an <see cref="EntityCluster"/> in virtual time.
/// </summary>
public sealed class PartitionTests
{
    [Fact]
    public async Task Asking_more_ids_than_may_be_active_leaves_no_keys_and_no_actors()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.MaxActive = 5);
        await Task.WhenAll(test.CallTogether(Enumerable.Range(0, 300).Select(i => ($"{i}", (object)new Length()))));
        Assert.Equal(5, test.MostActive);

        await test.WaitAsync(121);

        Assert.Equal(0, test.Active);
        await test.WaitAsync(60);
        KeyValue layout = Assert.Single(test.Keys("entity/").Concat(test.Keys("seen/")).Concat(test.Keys("expiry/")));
        Assert.Equal("""{"version":1,"hash":"sha256-48","partitions":1}""", layout.Value.ToStringUtf8());
    }

    [Fact]
    public async Task A_failing_and_flooded_entity_refuses_only_its_own_commands_and_keeps_their_order()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => (o.InboxLimit, o.MaxActive) = (3, 1));
        test.OnAppend = (_, text) => ArgumentOutOfRangeException.ThrowIfEqual(text, "1");
        Assert.All(Enumerable.Range(1, 3), i => test.Enqueue("a", new Append($"{i}"), id: $"{i}"));
        await test.WaitAsync(5);

        Assert.Equal("AO-JOB-0330", Assert.Throws<JobException>(() => test.Call("a", "4")).Code);
        Assert.False(test.Enqueue("a", new Append("1"), id: "1"));
        Assert.Equal(1, test.Call("b", "other"));

        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        test.OnAppend = (_, _) => { };
        await test.WaitAsync(40);
        Assert.Equal((4, "1 2 3 5"), (test.Call("a", "5"), test.StateOf("a")));
    }

    [Fact]
    public async Task A_hung_handler_holds_up_neither_others_nor_a_shutdown_and_cannot_commit_later()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        var hung = new TaskCompletionSource();
        test.OnAwait = (_, _) => hung.Task;
        test.Enqueue("a", new AppendLater("1"));
        Assert.Equal(1, test.Call("b", "1"));
        test.OnAwait = (_, _) => Task.CompletedTask;
        await test.Cluster.AddMemberAsync();

        await test.Cluster.StopAsync(test.Cluster.Members[0]);
        Assert.Equal(2, test.Call("a", "2"));
        test.Cluster.Time.Inside(hung.SetResult);
        await test.WaitAsync(1);

        Assert.Equal("1 2", test.StateOf("a"));
        Assert.DoesNotContain(test.Cluster.Log, line => $"{line}".Contains("AO-JOB-031", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_handler_that_exceeds_its_timeout_fails_and_is_cancelled()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(
            o => o.DeliveryTimeout = TimeSpan.FromSeconds(1));
        CancellationToken token = default;
        test.OnAwait = (entity, _) => Task.Delay(TimeSpan.FromDays(1), test.Cluster.Time, token = entity.Abandoned);

        Task<int>[] calls = test.CallTogether([("a", new AppendLater("1")), ("a", new Append("2"))]);

        Assert.Equal((true, true, 1), (calls[0].IsFaulted, token.IsCancellationRequested, await calls[1]));
        Assert.EndsWith(
            "its DeliveryTimeout of 00:00:01.", calls[0].Exception!.InnerException!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Damaged_keys_are_kept_and_fail_only_their_own_commands()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Put("entity/state/logs/a", "no line");
        test.Put("entity/state/logs/b", "\n+{}");
        test.Put("entity/inbox/logs/%*/c/0000000000000001/x", "no header");

        Assert.Throws<JobException>(() => test.Call("a", "1"));
        Assert.Throws<JobException>(() => test.Call("b", "1"));

        Assert.Equal(1, test.Call("c", "1"));
        Assert.All(test.Keys("entity/state/"), record => Assert.Equal(1, record.Version));
        Assert.Equal("no header", Assert.Single(test.Run(client => client.ListDeadLettersAsync(9))).Body);
    }

    [Fact]
    public async Task A_process_with_another_number_of_partitions_exits_and_handles_nothing()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Put("entity/kind/logs", EntityKeys.LayoutOf(partitions: 2));

        await test.Cluster.RestartAsync(test.Cluster.Members[0]);

        Assert.True(Assert.Throws<JobException>(() => test.Call("a", "1")).IsOutcomeUnknown);
        Assert.Equal((0, "AO-JOB-0303"), (test.MostActive, test.Cluster.Members[0].Process.Failure?.Code));
    }

    [Fact]
    public async Task Entities_with_the_name_of_stored_jobs_are_refused_and_replace_none()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Put("plan/spec/old/0", "{}\n42");

        TestMember member = await test.Cluster.AddMemberAsync(
            o => EntityKind.AddTo<int>(o, "old", configure: null, _ => throw new InvalidOperationException()));
        await test.WaitAsync(5);

        Assert.Equal("AO-JOB-0303", member.Process.Failure?.Code);
        Assert.Equal("{}\n42", Assert.Single(test.Keys("plan/spec/old/")).Value.ToStringUtf8());
    }

    [Fact]
    public async Task An_entity_with_queued_or_self_sent_work_is_not_passivated()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.IdleTimeout = TimeSpan.FromSeconds(1));
        test.OnAwait = (entity, text) =>
        {
            entity.Send(EntityCluster.Kind, "a", text is "x" ? new Append(text) : new AppendLater(text[1..]));
            return Task.Delay(TimeSpan.FromSeconds(3), test.Cluster.Time);
        };

        test.Enqueue("a", new AppendLater("xxxx"));
        test.Enqueue("a", new AppendLater("x"));
        await test.WaitAsync(20);

        Assert.Equal(("xxxx x xxx x xx x x", 1, 0), (test.StateOf("a"), test.Activations, test.Active));
    }

    [Fact]
    public async Task An_entity_that_is_always_busy_makes_room_for_another()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.MaxActive = 1);
        test.OnAwait = (entity, text) =>
        {
            entity.Send(EntityCluster.Kind, "busy", new AppendLater(text));
            return Task.Delay(TimeSpan.FromMilliseconds(50), test.Cluster.Time);
        };
        Assert.All("123", text => test.Enqueue("busy", new AppendLater($"{text}")));

        Assert.Equal((1, 1), (test.Call("other", "1"), test.MostActive));
    }

    [Fact]
    public async Task A_handler_can_call_an_entity_although_it_has_the_last_room_itself()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.MaxActive = 1);
        test.OnAwait = (_, text) => test.Client.CallAsync("b", new Append(text));

        await test.CallTogether([("a", new AppendLater("1"))])[0];

        Assert.Equal(("1", 1), (test.StateOf("b"), test.Active));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(1_024)]
    public void The_partition_of_an_id_has_its_hash(int partitions) => Assert.All(Enumerable.Range(0, 500), id =>
    {
        int number = EntityHash.PartitionOf($"{id}", partitions);
        Assert.InRange(
            EntityHash.Of($"{id}"),
            EntityHash.StartOf(number, partitions), EntityHash.StartOf(number + 1, partitions) - 1);
    });

    [Fact]
    public void The_hash_is_the_beginning_of_SHA_256() => Assert.Equal(0xba7816bf8f01, EntityHash.Of("abc"));
}
