using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.States;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: watchers and streams get committed states, in order, and end at the latest one after any fault.
/// Method: an <see cref="EntityCluster"/> in virtual time.
/// </summary>
public sealed class StateStreamTests : IDisposable
{
    // Without a token, all watchers would await one task, and .NET would resume them outside the simulation.
    private readonly CancellationTokenSource _end = new();

    public void Dispose() => _end.Dispose();

    [Fact]
    public async Task A_watcher_gets_the_absence_each_state_and_the_deletion_and_nothing_else()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnActivated = entity => entity.Add<int, int>(
            days =>
            {
                entity.Schedule("r", days, test.Now.AddDays(days));
                return new(days);
            },
            isAsynchronous: false);
        List<string> seen = Watch(test, "a", TimeSpan.Zero);
        await test.WaitAsync(1);

        test.Call("a", "1");
        test.Call("ab", "other");
        test.Run(client => client.CallAsync<int>("a", 1));
        test.Call("a", "2");
        test.Run(client => client.DeleteAsync("a"));
        await test.WaitAsync(1);

        Assert.Equal(["none", "1", "2", "none"], seen);
    }

    [Fact]
    public async Task A_slow_watcher_skips_to_the_latest_state()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Call("a", "0");
        List<string> seen = Watch(test, "a", TimeSpan.FromMinutes(1));
        await test.WaitAsync(1);

        Assert.All(Enumerable.Range(1, 50), number => test.Call("a", $"{number}"));
        await test.WaitAsync(300);

        Assert.Equal(["0", "50"], seen);
    }

    [Fact]
    public async Task Ten_thousand_watchers_share_one_watch_and_survive_a_compaction_that_it_has_missed()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 2);
        IEntities<List<string>> other = test.Cluster.Members[1].Process.Entities<List<string>>();
        string id = test.FindEntity(isLocal: false);
        List<string>[] seen = [.. Enumerable.Range(0, 10_000).Select(_ => Watch(test, id, TimeSpan.Zero))];
        await test.WaitAsync(5);
        Assert.Single(
            $"{test.Cluster.Etcd.History}".Split('\n'),
            line => line.Contains("Watch >", StringComparison.Ordinal)
                && line.Contains("entity/state/", StringComparison.Ordinal));

        test.Cluster.Etcd.Disconnect(test.Cluster.Members[0].Name);
        test.Cluster.Etcd.CutStreams(test.Cluster.Members[0].Name);
        Assert.All("123", text => test.Cluster.Time.Run(() => other.CallAsync(id, new Append($"{text}"))));
        test.Cluster.Etcd.CompactAsAnotherClient();
        test.Cluster.Etcd.Reconnect(test.Cluster.Members[0].Name);
        await test.WaitAsync(15);
        test.Call(id, "4");
        await test.WaitAsync(1);

        Assert.All(seen, states => Assert.Equal(["none", "3", "4"], states));
    }

    [Fact]
    public async Task After_a_restore_a_watcher_gets_the_restored_state_and_its_changes()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Call("a", "saved");
        long backup = test.Cluster.Etcd.Revision;
        Assert.All(Enumerable.Range(0, 200), _ => test.Call("a", "lost"));
        List<string> seen = Watch(test, "a", TimeSpan.Zero);
        await test.WaitAsync(1);

        test.Cluster.Etcd.RestoreBackup(backup);
        await test.WaitAsync(30);
        test.Call("a", "new");
        await test.WaitAsync(1);

        Assert.Equal(["lost", "saved", "new"], seen);
    }

    [Fact]
    public async Task A_stream_has_the_states_of_one_moment_and_leaves_out_an_entity_with_only_a_reminder()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        string[] ids = PutStates(test, 300);
        test.Put("entity/state/logs/0", "{}\n");

        List<EntityChange<List<string>>> read = ReadAll(test, afterFirst: () =>
        {
            test.Call(ids[^1], "later");
            test.Call("new", "later");
            test.Run(client => client.DeleteAsync(ids[^2]));
        });

        Assert.Equal(ids, read.Select(one => one.Id));
        Assert.All(read, one => Assert.Equal(["x"], one.State));
    }

    [Fact]
    public async Task A_stream_reads_only_a_few_states_ahead_and_fails_if_their_moment_is_compacted()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        PutStates(test, 17);

        JobException failure = Assert.Throws<JobException>(() => ReadAll(test, afterFirst: () =>
        {
            test.Put("other", "");
            test.Cluster.Etcd.CompactAsAnotherClient();
        }));

        Assert.Equal("AO-JOB-0348", failure.Code);
    }

    [Fact]
    public async Task The_scan_of_a_rewrite_continues_after_a_compaction()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        string[] ids = PutStates(test, 300);
        IAsyncEnumerator<IEnumerable<StoredState>> pages = new EntityStoreClient(test.Jobs.Inboxes, EntityCluster.Kind)
            .States.ReadPagesAsync(StateScanClient.AnyRevision, default).GetAsyncEnumerator();
        List<string> read = [];

        while (test.Cluster.Time.Run(() => pages.MoveNextAsync().AsTask()))
        {
            read.AddRange(pages.Current.Select(stored => stored.Id));
            test.Put("other", "");
            test.Cluster.Etcd.CompactAsAnotherClient();
        }

        Assert.Equal(ids, read);
    }

    private static string[] PutStates(EntityCluster test, int count)
    {
        string[] ids = [.. Enumerable.Range(1_000, count).Select(number => $"{number}")];
        Assert.All(ids, id => test.Put($"entity/state/logs/{id}", "\n+[\"x\"]"));
        return ids;
    }

    private static List<EntityChange<List<string>>> ReadAll(EntityCluster test, Action afterFirst)
    {
        IAsyncEnumerator<EntityChange<List<string>>> states = test.Client.ReadAllAsync().GetAsyncEnumerator();
        List<EntityChange<List<string>>> read = [];
        while (test.Cluster.Time.Run(() => states.MoveNextAsync().AsTask()))
        {
            read.Add(states.Current);
            if (read.Count == 1)
            {
                afterFirst();
            }
        }

        return read;
    }

    /// <returns>The last text of each state so far.</returns>
    private List<string> Watch(EntityCluster test, string id, TimeSpan pause)
    {
        List<string> seen = [];
        test.Cluster.Time.Inside(() => _ = FollowAsync());
        return seen;

        async Task FollowAsync()
        {
            await foreach (EntityChange<List<string>> change in test.Client[id].WatchAsync(_end.Token)
                .ConfigureAwait(false))
            {
                seen.Add(change.IsDeleted ? "none" : change.State![^1]);
                await Task.Delay(pause, test.Cluster.Time).ConfigureAwait(false);
            }
        }
    }
}
