using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Tests.Reactors.Commands;

/// <summary>A simulated leader and a follower, with an etcd whose history shows what they have asked of it.</summary>
internal sealed class Shop(TestCluster cluster) : IAsyncDisposable
{
    public const string Orders = "/shop/__ao__/order/shop/";
    public const string FollowerName = "node-2";

    public static readonly KeyPrefix Prefix = KeyPrefix.Of("/shop/");
    public static readonly KeySchema Schema = KeySchema.Under(Prefix);
    public static readonly KeyFamily<int, long> Stock = Schema.Table<int, long>("stock/{item}", Codec.Int64);
    public static readonly KeyFamily<string, string> Texts = Schema.Table<string, string>("text/{id}", Codec.Utf8);

    public TestCluster Cluster => cluster;

    public TestMember Leader => cluster.Members[0];

    public TestMember Follower => cluster.Members[1];

    /// <summary>The follower, as its application sees it.</summary>
    public IOrchestrator App => new MemberAsked(Follower);

    public List<object> Inputs { get; } = [];

    /// <summary>The keys in which the follower has sent something.</summary>
    public PutRequest[] Letters =>
    [
        .. Requests<TxnRequest>().SelectMany(txn => txn.Success).Select(op => op.RequestPut)
            .Where(put => put?.Key.ToStringUtf8().StartsWith(Orders, StringComparison.Ordinal) == true),
    ];

    public static async Task<Shop> StartAsync(
        Action<OrchestratorOptions>? all = null, Action<ReactorOptions>? leader = null, FaultPlan? faults = null)
    {
        var shop = new Shop(await TestCluster.StartAsync(
            members: 0, configure: all, etcd: new ModelEtcdOptions { Faults = faults ?? FaultPlan.None }));
        foreach (Action<ReactorOptions>? reactor in new[] { leader, null })
        {
            await shop.Cluster.AddMemberAsync(o => o
                .AddReactor("shop", Prefix, () => new Listener(shop.Inputs), configure: reactor)
                .AddInput("number", Codec.Int64));
            await shop.WaitAsync(1);
        }

        return shop;
    }

    /// <summary>What the follower has asked of etcd.</summary>
    public IEnumerable<T> Requests<T>() => cluster.Etcd.History.Calls
        .Where(call => call.Client is FollowerName).Select(call => call.Request).OfType<T>();

    public Task<WriteResult> Put(int item, long count) => App.PutAsync(Stock, item, count).AsTask();

    public Task<WriteResult> Increment(int item) =>
        App.UpdateAsync(Stock, item, old => Patch.Set(old.OrElse(0) + 1)).AsTask();

    public long StockOf(int item) => cluster.Get(Stock, item).OrElse(0);

    public Task WaitAsync(double seconds) => cluster.AdvanceAsync(TimeSpan.FromSeconds(seconds));

    public async Task<T[]> AllAsync<T>(params IEnumerable<Task<T>> tasks)
    {
        Task<T>[] all = [.. tasks];
        await cluster.RunUntilAsync(() => Array.TrueForAll(all, task => task.IsCompleted));
        return await Task.WhenAll(all);
    }

    public async Task<T> OneAsync<T>(Task<T> task) => (await AllAsync(task))[0];

    /// <summary>The keys that are in the mailboxes now.</summary>
    public async Task<IList<KeyValue>> MailAsync()
    {
        KeyRange all = KeyPrefix.Of(Orders).Range;
        var request = new RangeRequest { Key = all.Key, RangeEnd = all.End };
        return (await AskEtcdAsync(etcd => etcd.Kv.RangeAsync(request))).Kvs;
    }

    public async Task<T> AskEtcdAsync<T>(Func<IEtcdClient, ValueTask<T>> call)
    {
        await using IEtcdClient etcd = cluster.Etcd.CreateClient("test");
        return await OneAsync(call(etcd).AsTask());
    }

    public ValueTask DisposeAsync() => cluster.DisposeAsync();

    private sealed class Listener(List<object> heard) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            heard.AddRange(context.Inputs);
            return TickResult.Nothing;
        }
    }
}
