using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Bounds;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Monitoring;
using Google.Protobuf;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: ids fill neither a host nor the store without notice, and an operator can forget the old ones.
/// Method: an <see cref="EntityCluster"/> in virtual time, whose budget holds a few chunks.
/// </summary>
public sealed class IdBudgetTests
{
    private const string Kind = EntityCluster.Kind;

    // A full chunk takes 120,000 bytes, so seven fit.
    private const int Budget = 1 << 20;
    private const int ChunkMemory = 120_000;

    [Fact]
    public async Task A_partition_whose_ids_do_not_fit_says_why_and_waits_for_a_host_with_room()
    {
        await using EntityCluster test = await StartAsync(partitions: 2);
        await SeedAsync(test, partition: 0, chunks: 2);
        await SeedAsync(test, partition: 1, chunks: 9);
        await test.WaitAsync(300);

        Assert.Equal(2 * ChunkMemory, MemoryOf(test).IdBytes);
        Assert.Equal((JobState.Running, JobState.Retrying), (StatusOf(test, 0).State, StatusOf(test, 1).State));
        Assert.InRange(StatusOf(test, 1).Restarts, 3, 15);
        Assert.Contains(test.Summarize().Alerts, alert => Has(alert.Text, "no memory for the ids"));
        Assert.Contains(test.Cluster.Log, line => Has($"{line}", "AO-JOB-0351"));

        TestMember large = await test.Cluster.AddMemberAsync(o => o.Advanced.EntityMemoryBytes = 4 * Budget);
        await test.WaitAsync(10);

        Assert.Equal((JobState.Running, large.Name), (StatusOf(test, 1).State, StatusOf(test, 1).Member));
    }

    [Fact]
    public async Task A_host_that_declines_its_only_partition_of_a_kind_stays_ready()
    {
        await using EntityCluster test = await StartAsync();
        await test.Cluster.AddMemberAsync(o => o.Advanced.EntityMemoryBytes = 4 * Budget);
        await SeedAsync(test, partition: 0, chunks: 9);
        await test.WaitAsync(20);

        Assert.Equal(9 * ChunkMemory, test.Cluster.Members[1].Process.Setting.Entities.Memory.IdBytes);
        Assert.Equal(1, StatusOf(test, 0).Restarts);
        OrchestratorStatus small = await test.Cluster.Members[0].AskAsync(new GetStatus());
        Assert.DoesNotContain(small.Troubles, trouble => trouble.BlocksReadiness);
    }

    [Fact]
    public async Task Ids_that_outgrow_the_budget_stop_one_partition_and_are_not_forgotten()
    {
        await using EntityCluster test = await StartAsync(partitions: 2, budget: 257_000);
        await SeedAsync(test, partition: 0, chunks: 1, idsEach: 7_400);
        await SeedAsync(test, partition: 1, chunks: 1, idsEach: 7_400);
        string entity = Enumerable.Range(0, 99).Select(i => $"{i}").First(id => EntityHash.PartitionOf(id, 2) == 1);

        int calls = 0;
        while (MemoryOf(test).IdBytes > ChunkMemory && calls < 1_000)
        {
            test.Run(client => client.CallAsync<int>(entity, new Length(), $"{calls++}"));
            await test.WaitAsync(0.01);
        }

        await test.WaitAsync(10);
        Assert.Equal((0L, 1L), (StatusOf(test, 0).Restarts, StatusOf(test, 1).Restarts));
        await test.Cluster.AddMemberAsync();
        await test.WaitAsync(10);
        JobException taken = Assert.Throws<JobException>(() => test.Call(entity, "other", id: $"{calls - 1}"));
        Assert.NotEqual(JobException.NoReplyCode, taken.Code);
    }

    [Fact]
    public async Task Entities_get_the_memory_that_ids_leave_and_a_stopped_partition_returns_it()
    {
        await using EntityCluster test = await StartAsync();
        await SeedAsync(test, partition: 0, chunks: 6);
        EntityMemory memory = MemoryOf(test);
        Assert.Equal(Budget - (6 * ChunkMemory), memory.ActiveLimit + memory.BodyLimit);

        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(Kind, "0"));
        await test.WaitAsync(2);

        Assert.Equal(0, memory.IdBytes);
    }

    [Fact]
    public async Task An_alert_says_that_the_other_host_could_not_hold_the_ids()
    {
        await using EntityCluster test = await StartAsync(partitions: 2, members: 2);
        await SeedAsync(test, partition: 0, chunks: 3);
        await SeedAsync(test, partition: 1, chunks: 3);
        Assert.Empty(test.Summarize().Alerts);

        await SeedAsync(test, partition: 1, chunks: 5);

        Alert alert = Assert.Single(test.Summarize().Alerts);
        Assert.Equal((IdAlerts.MemoryCode, true), (alert.Code, Has(alert.Text, "896 KiB after the loss of one")));
    }

    [Theory]
    [InlineData(IdAlerts.MemoryCode, 40_000, 1L << 30)]
    [InlineData(IdAlerts.StoreCode, Budget, 1 << 20)]
    public async Task A_steady_rate_raises_an_alert_hours_ahead_that_outlasts_a_restart(
        string code, int budget, long quota)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(
            o => o.DuplicateWindow = TimeSpan.FromDays(1), etcd: new() { QuotaBytes = quota },
            options: o => (o.Advanced.EntityMemoryBytes, o.Advanced.AssumedQuotaBytes) = (budget, quota));
        string reply = new('x', 1_000);
        test.OnActivated = entity => entity.Add<Echo, string>(_ => new(reply), isAsynchronous: false);
        await test.WaitAsync(10);

        for (int interval = 0; interval < 3; interval++)
        {
            Assert.Empty(test.Summarize().Alerts);
            for (int call = 0; call < 30; call++)
            {
                test.Run(client => client.CallAsync<string>("a", new Echo(), $"{interval}/{call}"));
            }

            await test.SkipAsync(TimeSpan.FromMinutes(10));
        }

        Assert.Equal(code, Assert.Single(test.Summarize().Alerts).Code);
        await RestartAsync(test, partition: 0);
        Assert.Equal(code, Assert.Single(test.Summarize().Alerts).Code);
    }

    [Fact]
    public async Task Few_ids_are_not_reported_and_many_only_when_they_change()
    {
        await using EntityCluster test = await StartAsync();
        test.Call("a", "1", id: "x");
        await test.SkipAsync(TimeSpan.FromMinutes(30));
        Assert.Empty(test.Keys("entity/report/"));

        await SeedAsync(test, partition: 0, chunks: 2);
        test.Call("a", "2", id: "y");
        await test.SkipAsync(TimeSpan.FromMinutes(30));

        Assert.Equal(1, Assert.Single(test.Keys("entity/report/")).Version);
    }

    [Fact]
    public async Task Forgetting_keeps_younger_ids_and_frees_the_memory_of_an_idle_owner()
    {
        await using EntityCluster test = await StartAsync();
        test.Call("a", "old", id: "old");
        await test.SkipAsync(TimeSpan.FromHours(2));
        test.Call("a", "young", id: "young");
        await test.SkipAsync(TimeSpan.FromHours(2));
        test.Call("a", "recent", id: "recent");
        await test.WaitAsync(1); // The reply comes before the partition counts the id.
        long before = MemoryOf(test).IdBytes;

        OldIds forgotten = Forget(test, TimeSpan.FromMinutes(121));
        await test.WaitAsync(5);

        Assert.Equal((1, 1), (forgotten.Count, forgotten.KeptWithReplies));
        Assert.InRange(MemoryOf(test).IdBytes, 1, before - 1);
        Assert.Equal((1, 1), (test.Keys("entity/ids/").Length, test.Keys("entity/prints/").Length));
        Assert.Equal(4, test.Call("a", "old", id: "old"));
        JobException repeated = Assert.Throws<JobException>(() => test.Call("a", "young", id: "young"));
        Assert.Equal(JobException.AlreadyAppliedCode, repeated.Code);
    }

    [Fact]
    public async Task Forgetting_lets_a_partition_run_that_no_host_could_hold()
    {
        await using EntityCluster test = await StartAsync();
        await SeedAsync(test, partition: 0, chunks: 9);
        await test.WaitAsync(100);

        Assert.Equal(9 * IdChunk.Capacity, Forget(test, TimeSpan.FromHours(1)).Count);
        await test.WaitAsync(3);

        Assert.Equal(JobState.Running, StatusOf(test, 0).State);
    }

    [Fact]
    public async Task Forgetting_works_while_etcd_refuses_all_puts()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(etcd: new() { QuotaBytes = 4 << 20 });
        await SeedAsync(test, partition: 0, chunks: 2);
        IEtcdClient etcd = test.Cluster.Etcd.CreateClient("other");
        Assert.Throws<EtcdException>(() => Array.ForEach(new int[20], _ =>
            test.Cluster.Time.Run(() => etcd.Kv.PutAsync("other", new string('x', 1 << 20)).AsTask())));

        Forget(test, TimeSpan.FromHours(1));
        await test.WaitAsync(5);

        Assert.Equal((0, 0), (test.Keys("entity/ids/").Length, MemoryOf(test).IdBytes));
        await FullStoreTests.ReclaimAsync(test, etcd);
        Assert.Equal(1, test.Call("a", "new"));
    }

    private static Task<EntityCluster> StartAsync(int partitions = 1, int members = 1, int budget = Budget) =>
        EntityCluster.StartAsync(
            o => o.Partitions = partitions, members, options: o => o.Advanced.EntityMemoryBytes = budget);

    // The ids are twelve hours old.
    private static Task SeedAsync(EntityCluster test, int partition, int chunks, int idsEach = IdChunk.Capacity)
    {
        var keys = new IdKeys(test.Cluster.Members[0].Process.Setting.Entities.Keys.Entities, Kind, partition);
        long until = test.Now.ToUnixTimeSeconds() / 3_600 * 3_600 + (12 * 3_600);
        var hashes = ByteString.CopyFrom(new byte[idsEach * IdHash.Bytes]);
        var request = new TxnRequest();
        for (int number = 0; number < chunks; number++)
        {
            request.Success.Add(Op.Put(ByteString.CopyFromUtf8(keys.Chunk(until, number)), hashes));
        }

        test.Cluster.Time.Run(() => test.Jobs.Inboxes.Etcd.Kv.TxnAsync(request).AsTask());
        return RestartAsync(test, partition);
    }

    private static Task RestartAsync(EntityCluster test, int partition)
    {
        test.Cluster.Time.Run(() => test.Jobs.RestartAsync(Kind, $"{partition}"));
        return test.WaitAsync(15);
    }

    private static OldIds Forget(EntityCluster test, TimeSpan age)
    {
        var client = new OldIdsClient(test.Jobs, new EntityStoreClient(test.Jobs.Inboxes, Kind));
        OldIds found = test.Cluster.Time.Run(() => client.FindAsync(test.Now, age, default));
        test.Cluster.Time.Run(() => client.ForgetAsync(found, default));
        return found;
    }

    private static JobStatus StatusOf(EntityCluster test, int partition) =>
        test.Cluster.Time.Run(() => test.Jobs.GetStatusAsync(Kind, $"{partition}"))!;

    private static EntityMemory MemoryOf(EntityCluster test) => test.Cluster.Members[0].Process.Setting.Entities.Memory;

    private static bool Has(string text, string part) => text.Contains(part, StringComparison.Ordinal);

    private sealed record Echo;
}
