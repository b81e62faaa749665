namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: repeated crashes of processes stop only an entity that causes them.
/// Method: an <see cref="EntityCluster"/> in virtual time, whose one process is replaced after each crash.
/// </summary>
public sealed class EntityCrashTests
{
    [Fact]
    public async Task Repeated_kills_do_not_delay_partitions_that_have_run_their_commands()
    {
        await using EntityCluster test = await StartAsync(partitions: 8);
        test.OnAppend = (_, text) => ArgumentOutOfRangeException.ThrowIfEqual(text, "fails");
        test.Enqueue("failing", new Append("fails"));

        for (int kills = 1; kills <= 8; kills++)
        {
            await ReplaceAsync(test);
            Assert.Equal(kills, test.Call("a", "x"));
            await test.WaitAsync(1);
        }

        Assert.DoesNotContain(test.Cluster.Log, line => $"{line}".Contains("AO-JOB-0318", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Repeated_kills_during_a_long_backlog_quarantine_nothing()
    {
        await using EntityCluster test = await StartAsync(partitions: 1);
        int begun = 0;
        test.OnAwait = (_, _) =>
        {
            begun++;
            return Task.Delay(TimeSpan.FromSeconds(1), test.Cluster.Time);
        };
        Assert.All(Enumerable.Range(0, 30), i => test.Enqueue("a", new AppendLater($"{i}")));

        for (int kills = 0; kills < 8; kills++)
        {
            await ReplaceAsync(test);
            begun = 0;
            await test.Cluster.RunUntilAsync(() => begun == 2, TimeSpan.FromMinutes(6));
        }

        Assert.Equal(31, test.Call("a", "last"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(32)]
    public async Task A_command_that_crashes_its_process_stops_only_its_own_entity_until_it_is_retried(int partitions)
    {
        await using EntityCluster test = await StartAsync(partitions);
        string[] others = [.. Enumerable.Range(0, 60).Select(i => $"{i}")];
        var never = new TaskCompletionSource();
        test.OnAwait = (_, _) => never.Task;
        Assert.All(others[..30], id => test.Enqueue(id, new AppendLater("1")));
        Assert.All("1!3", text => test.Enqueue("a", new AppendLater($"{text}")));
        Assert.All(others[30..], id => test.Enqueue(id, new AppendLater("1")));
        bool hasCrashed = true;
        test.OnAwait = (_, text) =>
        {
            hasCrashed |= text is "!";
            return text is "!" ? never.Task : Task.Delay(TimeSpan.FromMilliseconds(20), test.Cluster.Time);
        };

        for (int crashes = 1; hasCrashed; crashes++)
        {
            Assert.InRange(crashes, 1, 6);
            hasCrashed = false;
            await ReplaceAsync(test);
            DateTimeOffset end = test.Now.AddMinutes(3);
            await test.Cluster.RunUntilAsync(() => hasCrashed || test.Now >= end, TimeSpan.FromMinutes(4));
        }

        Assert.All(others, id => Assert.Equal(2, test.Call(id, "2")));
        Assert.Equal("1", test.StateOf("a"));
        InboxEntry held = test.InboxOf("a").Entries[0];
        Assert.Contains("quarantined", held.LastError, StringComparison.Ordinal);

        test.OnAwait = (_, _) => Task.CompletedTask;
        test.Repair(repairs => repairs.RetryNowAsync("a", default));
        Assert.Equal(4, test.Call("a", "4"));
    }

    private static Task<EntityCluster> StartAsync(int partitions) =>
        EntityCluster.StartAsync(o => o.Partitions = partitions, options: o => o.FindsCrashingJobs = true);

    private static async Task ReplaceAsync(EntityCluster test)
    {
        await test.Cluster.KillAsync(test.Cluster.Members[^1]);
        await test.Cluster.AddMemberAsync();
    }
}
