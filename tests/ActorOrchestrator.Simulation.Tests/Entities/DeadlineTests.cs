using ActorOrchestrator.Entities;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a command never begins after its deadline, and its sender learns exactly once that it was given up.
/// Method: an <see cref="EntityCluster"/> in virtual time. The entity "sender" sends each text that it gets to "slow".
/// </summary>
public sealed class DeadlineTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task A_failing_command_and_one_behind_it_expire_on_time_and_the_entity_continues()
    {
        await using EntityCluster test = await StartAsync(o => o.RedeliveryDelay = TimeSpan.FromHours(1));
        test.OnAwait = (_, _) => throw new TimeoutException();
        test.Call("sender", "1");
        test.Run(client => client["slow"].EnqueueAsync(new Append("early"), deadline: test.Now + (Minute / 2)));
        test.Enqueue("slow", new Append("later"));

        await test.WaitAsync(31);
        Assert.Equal(("1", 2), (test.StateOf("sender"), test.InboxOf("slow").Commands));

        await test.WaitAsync(30);
        Assert.Equal(("1 failed-1", "later"), (test.StateOf("sender"), test.StateOf("slow")));
        Assert.Empty(test.Keys("entity/inbox/"));
    }

    [Fact]
    public async Task A_handler_that_has_begun_may_finish_and_a_call_behind_it_fails_at_its_deadline()
    {
        await using EntityCluster test = await StartAsync();
        test.OnAwait = (_, _) => Task.Delay(2 * Minute, test.Cluster.Time);
        test.Call("sender", "1");
        await test.WaitAsync(1);

        JobException late = Assert.Throws<JobException>(
            () => test.Run(client => client["slow"].CallAsync(new Append("call"), "id", test.Now.AddSeconds(5))));
        await test.WaitAsync(120);

        Assert.Equal((JobException.DeadlinePassedCode, false), (late.Code, late.IsOutcomeUnknown));
        Assert.Equal(("1", "1"), (test.StateOf("sender"), test.StateOf("slow")));
        Assert.Equal(2, test.Call("slow", "call", "id"));
    }

    [Fact]
    public async Task A_repetition_after_its_deadline_gets_the_first_reply()
    {
        await using EntityCluster test = await StartAsync(members: 2);
        await test.WaitAsync(5);
        test.OnAwait = (_, _) => Task.Delay(TimeSpan.FromMilliseconds(500), test.Cluster.Time);
        string id = test.FindEntity(isLocal: true);
        Task<int> first = test.Begin(id, new AppendLater("1"), "id");
        await test.WaitAsync(0.1);
        IEntity<List<string>> fromAfar = test.Cluster.Members[1].Process.Entities<List<string>>()[id];

        int again = test.Cluster.Time.Run(() => fromAfar.CallAsync(new AppendLater("1"), "id", test.Now));

        Assert.Equal((1, 1), (await first, again));
    }

    [Theory]
    [InlineData("permanent")]
    [InlineData("attempts")]
    [InlineData("discard")]
    [InlineData("erase")]
    public async Task The_sender_is_told_in_place_of_a_dead_letter(string end)
    {
        await using EntityCluster test = await StartAsync(o => o.MaxDeliveries = end is "attempts" ? 3 : 100);
        List<int> attempts = [];
        test.OnAwait = (entity, _) =>
        {
            attempts.Add(entity.Attempt);
            throw end is "permanent" ? new PermanentFailureException("no") : new TimeoutException();
        };
        test.Call("sender", "1");
        await test.WaitAsync(5);

        if (end is "discard")
        {
            string key = test.InboxOf("slow").Entries[0].Key;
            test.Run(client => client.DiscardDeadLettersAsync(key));
        }
        else if (end is "erase")
        {
            test.Run(client => client["slow"].EraseAsync());
        }

        await test.WaitAsync(1);
        Assert.Equal("1 failed-1", test.StateOf("sender"));
        Assert.Equal(end is "permanent" ? [1] : [1, 2, 3], attempts);
        Assert.Empty(test.Keys("entity/inbox/"));
    }

    [Theory]
    [InlineData("erased", "")]
    [InlineData("erased and used again", "2 failed-2")]
    [InlineData("deleted", "failed-1")]
    public async Task A_sender_gets_its_notice_unless_it_was_erased_after_sending(string fate, string state)
    {
        await using EntityCluster test = await StartAsync();
        test.OnAwait = (_, _) => throw new TimeoutException();
        test.Call("sender", "1");

        test.Run(client => fate is "deleted" ? client["sender"].DeleteAsync() : client["sender"].EraseAsync());
        if (fate is "erased and used again")
        {
            test.Call("sender", "2");
        }

        await test.WaitAsync(61);

        Assert.Equal(state, test.StateOf("sender"));
        Assert.Empty(test.Keys("entity/inbox/").Concat(test.Keys("entity/ticket/")));
    }

    [Fact]
    public async Task One_turn_can_send_twenty_commands_with_notices_whose_success_leaves_no_key()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = (entity, text) => Assert.All(Enumerable.Range(0, 20), number => entity.Send(
            EntityCluster.Kind, $"{number}", new AppendLater(text), deadline: null, onFailure: new Length()));

        test.Call("sender", new string('x', 2_000), id: "id");
        await test.WaitAsync(1);

        Assert.Equal(21, test.Keys("entity/state/").Length);
        Assert.Empty(test.Keys("entity/ticket/"));
    }

    [Fact]
    public async Task A_full_backlog_does_not_refuse_the_notice()
    {
        await using EntityCluster test = await StartAsync(o => o.BacklogLimit = 3);
        test.OnAwait = (_, _) => throw new TimeoutException();
        Assert.All("123456", text => test.Call("sender", $"{text}"));
        Assert.Throws<JobException>(() => test.Call("sender", "7"));

        await test.WaitAsync(61);

        Assert.Equal(6, test.StateOf("sender").Split(' ').Count(IsNotice));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Through_kills_each_command_is_either_applied_in_time_or_reported_once(int seed)
    {
        var random = new Random(seed);
        await using EntityCluster test = await StartAsync(members: 3);
        Dictionary<string, DateTimeOffset> lastBegun = new(StringComparer.Ordinal);
        test.OnAwait = async (_, text) =>
        {
            lastBegun[text] = test.Now;
            await Task.Delay(TimeSpan.FromSeconds(random.Next(4)), test.Cluster.Time).ConfigureAwait(false);
            Assert.Equal(0, random.Next(2));
        };
        Dictionary<string, DateTimeOffset> sentBy = new(StringComparer.Ordinal);
        for (int number = 0; number < 150; number++)
        {
            test.Call("sender", $"{number}", id: $"{number}");
            sentBy[$"{number}"] = test.Now;
            await test.WaitAsync(random.Next(3));
            if (number % 30 == 29)
            {
                await test.Cluster.KillAsync(test.Cluster.Members.Where(one => one.IsRunning).ElementAt(number % 3));
                await test.Cluster.AddMemberAsync();
            }
        }

        await test.WaitAsync(120);

        string[] applied = test.StateOf("slow").Split(' ');
        string[] reported = [.. test.StateOf("sender").Split(' ').Where(IsNotice).Select(text => text[7..])];
        Assert.Equal(sentBy.Keys.Order(StringComparer.Ordinal), applied.Concat(reported).Order(StringComparer.Ordinal));
        Assert.InRange(reported.Length, 1, 149);
        Assert.All(lastBegun, begun => Assert.True(begun.Value <= sentBy[begun.Key] + Minute));
    }

    private static bool IsNotice(string text) => text.StartsWith("failed-", StringComparison.Ordinal);

    private static async Task<EntityCluster> StartAsync(
        Action<EntityOptions<List<string>>>? configure = null, int members = 1)
    {
        EntityCluster test = await EntityCluster.StartAsync(configure, members);
        test.OnAppend = Forward;
        return test;

        void Forward(EntityBehavior<List<string>> entity, string text)
        {
            if (entity.Id is "sender" && !IsNotice(text))
            {
                var notice = new Append($"failed-{text}");
                entity.Send(EntityCluster.Kind, "slow", new AppendLater(text), test.Now + Minute, notice);
            }
        }
    }
}
