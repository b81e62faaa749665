using ActorOrchestrator.Interop.Tests.Cli;
using WorkAssignment;

namespace ActorOrchestrator.Interop.Tests.Faults;

/// <summary>Members as processes that share jobs on one etcd, and the journal of what they have done.</summary>
internal sealed class WorkCluster : IAsyncDisposable
{
    private const int JobsAtOnce = 9;
    private const int StepsOfJob = 30;

    // The tests wait for its end, and count who leads: a busy machine must not end one by itself.
    private static readonly IReadOnlyDictionary<string, string> ShortSession =
        ImmutableDictionary<string, string>.Empty.Add("ACTORORCHESTRATOR__WORK__SESSIONTTL", "5s");

    private readonly EtcdClient _etcd;
    private readonly List<AoNode> _nodes = [];
    private int _batches;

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
        var etcd = EtcdClient.Connect($"{store.Address}");
        var cluster = new WorkCluster(store, etcd, await WorkJournal.OpenAsync(etcd));
        await cluster.AddNodesAsync(store.Address, names);
        return cluster;
    }

    /// <summary>Starts members, all at once, and waits until they stand in the election.</summary>
    public async Task AddNodesAsync(EtcdAddress etcd, params string[] names)
    {
        _nodes.AddRange(await Task.WhenAll(names.Select(
            name => AoNode.StartAsync(etcd, name, ShortSession, "--with", "work", "--pace", "100ms"))));
        await Journal.UntilAsync(() => Journal.Candidates == _nodes.Count, "all stand in the election");
    }

    /// <summary>Adds jobs, and waits until they were given to members: somebody leads.</summary>
    /// <returns>How long that took.</returns>
    public async Task<TimeSpan> AddJobsAsync()
    {
        long since = RealTime.Clock.GetTimestamp();
        string batch = $"{(char)('a' + _batches++)}";
        string[] jobs = [.. Enumerable.Range(0, JobsAtOnce).Select(job => batch + job)];
        await JobFile.LoadAsync(_etcd, jobs.ToDictionary(job => job, _ => (long)StepsOfJob, StringComparer.Ordinal));
        await Journal.UntilAsync(() => jobs.All(Journal.IsAssigned), $"the jobs {batch} were given to somebody");
        return RealTime.Clock.GetElapsedTime(since);
    }

    /// <summary>Adds jobs, and waits until members are in the middle of them.</summary>
    /// <returns>Who leads.</returns>
    public async Task<string> BeginAsync()
    {
        await AddJobsAsync();
        await Journal.UntilAsync(() => Journal.StepsDone > JobsAtOnce, "some steps are done");
        return Journal.Owner!;
    }

    /// <summary>Waits until all jobs are done. The journal proves that each step was done once.</summary>
    public async Task FinishAsync()
    {
        await Journal.UntilAsync(() => Journal.IsDone, "all jobs are done");
        await Journal.ReadAllAsync();
        Assert.True(Journal.IsDone);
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
