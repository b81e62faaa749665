using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: the work of entities never fills the store, and deleting works even if something else has.
/// Method: an <see cref="EntityCluster"/> in virtual time, with a small quota.
/// </summary>
public sealed class FullStoreTests
{
    private const long Quota = 8 << 20;
    private const int Entities = 300;

    private int _attempts;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Work_that_would_fill_the_store_waits_and_continues_when_there_is_room(bool isReminder)
    {
        await using EntityCluster test = await StartFillingAsync(isReminder);
        int attempts = _attempts;
        await test.WaitAsync(300);
        Assert.Equal(attempts, _attempts);
        Assert.InRange(StatusOf(test).DbSizeInUse, Quota * 0.8, Quota * 0.92);
        string[] grown = [.. Ids().Where(id => test.StateOf(id).Length > 100)];

        Assert.All(grown, id => Assert.True(test.Run(client => client.DeleteAsync(id))));
        test.Cluster.Etcd.CompactAsAnotherClient();
        await test.WaitAsync(10);

        IEnumerable<string> held = Ids().Except(grown, StringComparer.Ordinal);
        Assert.All(held, id => Assert.InRange(test.StateOf(id).Length, 40_000, 40_100));
        Assert.Empty(test.Keys("entity/inbox/"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_entity_whose_work_waits_for_room_can_be_deleted(bool isReminder)
    {
        await using EntityCluster test = await StartFillingAsync(isReminder);
        string[] held = [.. Ids().Where(id => test.StateOf(id).Length < 100).Take(isReminder ? 50 : 5)];

        Assert.All(held, id => Assert.True(test.Run(client => client.DeleteAsync(id))));
        test.Cluster.Etcd.CompactAsAnotherClient();
        await test.WaitAsync(10);

        Assert.All(held, id => Assert.Equal(("", 0), (test.StateOf(id), test.InboxOf(id).Commands)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_store_that_refuses_all_puts_deletes_and_the_owner_forgets_the_state(bool isOperator)
    {
        await using EntityCluster test = await StartAsync();
        test.OnAppend = (entity, _) => entity.Schedule("r", new Length(), test.Now.AddDays(1));
        Assert.All("ab", id => test.Call($"{id}", "old"));
        test.OnAppend = (_, _) => { };
        test.OnAwait = (_, _) => new TaskCompletionSource().Task;
        test.Enqueue("b", new AppendLater("waits"));
        IEtcdClient etcd = test.Cluster.Etcd.CreateClient("other");
        Assert.Throws<EtcdException>(() => Array.ForEach(new int[20], _ =>
            test.Cluster.Time.Run(() => etcd.Kv.PutAsync("other", new string('x', 1 << 20)).AsTask())));

        Assert.Equal((true, false), (Delete("a"), Delete("a")));
        JobException refusal = Assert.Throws<JobException>(() => Delete("b"));
        Assert.Contains("must be handled", refusal.Message, StringComparison.Ordinal);
        Assert.Single(test.Keys("entity/due/"));

        await ReclaimAsync(test, etcd);
        Assert.Equal((1, "old"), (test.Call("a", "new"), test.StateOf("b")));

        bool Delete(string id) => isOperator
            ? test.Repair(repairs => repairs.DeleteAsync(id, default))
            : test.Run(client => client.DeleteAsync(id));
    }

    [Fact]
    public async Task A_store_that_refuses_all_puts_erases_an_entity_with_its_waiting_commands()
    {
        await using EntityCluster test = await StartAsync();
        test.OnAwait = (_, _) => new TaskCompletionSource().Task;
        test.Enqueue("a", new Append("old"));
        test.Enqueue("a", new AppendLater(new string('x', 5_000)));
        IEtcdClient etcd = test.Cluster.Etcd.CreateClient("other");
        Assert.Throws<EtcdException>(() => Array.ForEach(new int[20], _ =>
            test.Cluster.Time.Run(() => etcd.Kv.PutAsync("other", new string('x', 1 << 20)).AsTask())));

        Assert.True(test.Run(client => client["a"].EraseAsync()));

        Assert.Empty(test.Keys("entity/inbox/").Concat(test.Keys("entity/weight/")));
        await ReclaimAsync(test, etcd);
        Assert.Equal(1, test.Call("a", "new"));
    }

    [Fact]
    public async Task A_command_that_can_never_fit_does_not_block_the_one_that_makes_room()
    {
        await using EntityCluster test = await StartAsync();
        test.OnAppend = (entity, text) => entity.State = text is "clear" ? [text] : [new string('x', 300_000)];

        test.Enqueue("a", new Append("grow"));
        test.Enqueue("a", new Append("clear"));
        await test.WaitAsync(1);

        Assert.Equal(("clear", 1), (test.StateOf("a"), test.InboxOf("a").DeadLetters));
    }

    private static IEnumerable<string> Ids() => Enumerable.Range(0, Entities).Select(i => $"{i}");

    private static Task<EntityCluster> StartAsync() => EntityCluster.StartAsync(
        o => (o.Partitions, o.MaxDeliveries) = (4, 2), etcd: new() { QuotaBytes = Quota },
        options: o => o.Advanced.AssumedQuotaBytes = Quota);

    private static StatusResponse StatusOf(EntityCluster test) =>
        test.Cluster.Time.Run(() => test.Cluster.Members[0].Etcd.Maintenance.StatusAsync().AsTask());

    internal static async Task ReclaimAsync(EntityCluster test, IEtcdClient etcd)
    {
        test.Cluster.Etcd.CompactAsAnotherClient();
        test.Cluster.Time.Run(() => etcd.Maintenance.DefragmentAsync().AsTask());
        foreach (AlarmMember alarm in test.Cluster.Time.Run(() => etcd.Maintenance.AlarmAsync(new()).AsTask()).Alarms)
        {
            var disarm = new AlarmRequest
            {
                Action = AlarmRequest.Types.AlarmAction.Deactivate,
                MemberID = alarm.MemberID,
                Alarm = alarm.Alarm,
            };
            test.Cluster.Time.Run(() => etcd.Maintenance.AlarmAsync(disarm).AsTask());
        }

        await test.WaitAsync(5);
    }

    // All the work is accepted while the store is empty, and together needs one and a half times the quota.
    private async Task<EntityCluster> StartFillingAsync(bool isReminder)
    {
        EntityCluster test = await StartAsync();
        DateTimeOffset start = test.Now.AddSeconds(30);
        test.OnAppend = (entity, _) =>
        {
            if (isReminder)
            {
                entity.Schedule("grow", new AppendLater("grown"), start);
            }
            else
            {
                entity.Send(EntityCluster.Kind, entity.Id, new AppendLater("grown"));
            }
        };
        test.OnAwait = async (entity, _) =>
        {
            _attempts++;
            TimeSpan left = start > test.Now ? start - test.Now : TimeSpan.Zero;
            await Task.Delay(left, test.Cluster.Time).ConfigureAwait(false);
            entity.State.Add(new string('x', 40_000));
        };
        await Task.WhenAll(test.CallTogether(Ids().Select(id => (id, (object)new Append("set")))));
        await test.WaitAsync(60);
        return test;
    }
}
