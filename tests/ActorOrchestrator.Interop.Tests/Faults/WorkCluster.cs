using ActorOrchestrator.Interop.Tests.Cli;

namespace ActorOrchestrator.Interop.Tests.Faults;

/// <summary>Members as processes that share jobs on one etcd, and the journal of what they have done.</summary>
internal sealed class WorkCluster : IAsyncDisposable
{
    // The tests wait for its end, and count who leads: a busy machine must not end one by itself.
    private static readonly IReadOnlyDictionary<string, string> ShortSession =
        ImmutableDictionary<string, string>.Empty.Add("ACTORORCHESTRATOR__DEMO__SESSIONTTL", "5s");

    private readonly EtcdClient _etcd;
    private readonly List<AoNode> _nodes = [];

    private WorkCluster(ServerCluster store, EtcdClient etcd, WorkJournal journal) =>
        (Store, _etcd, Journal) = (store, etcd, journal);

    public ServerCluster Store { get; }

    public WorkJournal Journal { get; }

    public IReadOnlyList<AoNode> Nodes => _nodes;

    public AoNode this[string name] => _nodes.Single(node => node.Name.Equals(name, StringComparison.Ordinal));

    /// <summary>Starts etcd and members, of which one leads and all work.</summary>
    public static Task<WorkCluster> StartAsync(params string[] names) => StartAsync(new ServerProcessOptions(), names);

    /// <inheritdoc cref="StartAsync(string[])"/>
    public static async Task<WorkCluster> StartAsync(ServerProcessOptions options, params string[] names)
    {
        ServerCluster store = await ServerCluster.StartAsync(options);
        var etcd = TestClient.Connect($"{store.Address}");
        var cluster = new WorkCluster(store, etcd, await WorkJournal.OpenAsync(etcd));
        await cluster.AddNodesAsync(store.Address, names);
        return cluster;
    }

    /// <summary>Starts members, all at once, and waits until they stand in the election.</summary>
    public async Task AddNodesAsync(EtcdAddress etcd, params string[] names)
    {
        _nodes.AddRange(await Task.WhenAll(names.Select(
            name => AoNode.StartAsync(etcd, name, ShortSession, "--with", "jobs"))));
        await Journal.UntilAsync(() => Journal.Candidates == _nodes.Count, "all stand in the election");
    }

    /// <summary>Waits until the jobs are spread over all members, and each of them works.</summary>
    /// <returns>Who leads.</returns>
    public async Task<string> BeginAsync()
    {
        await Journal.UntilAsync(() => Journal.Holders == _nodes.Count, "each member has jobs");
        await WorkAsync();
        return Journal.Owner!;
    }

    /// <summary>Waits until each job has done another step. The journal proves that each step was done once.</summary>
    public async Task WorkAsync()
    {
        long now = await Journal.ReadAllAsync();
        await Journal.UntilAsync(() => Journal.HaveAllSavedAfter(now), "each job has done another step");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (AoNode node in _nodes)
        {
            await node.DisposeAsync();
        }

        await Journal.DisposeAsync();
        await _etcd.DisposeAsync();
        await Store.DisposeAsync();
    }
}
