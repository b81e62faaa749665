using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Testing.Clusters;

/// <summary>Several members and an etcd in one process, without ports, threads or real waiting.</summary>
/// <remarks>
/// <para>
/// The orchestrators are the real ones, but they run on a single thread instead of in actors, and against a
/// <see cref="ModelEtcd"/> instead of etcd. Time is virtual: it only moves when a call advances it, and an hour of it
/// costs next to nothing. The seed determines the order of concurrent events, so the same seed gives the same run.
/// </para>
/// <para>
/// <b>All calls complete on the calling thread.</b> The returned tasks are already complete, so a test reads like a
/// unit test, and <c>await</c> never leaves its thread. Reactors run inside these calls. Their exceptions do not
/// propagate to the test; they are handled as in production, and logged. Not thread-safe.
/// </para>
/// </remarks>
/// <example>
/// <code>
/// await using TestCluster cluster = await TestCluster.StartAsync(members: 3, seed: 42);
/// TestMember owner = await cluster.LeaderAsync();
/// await cluster.LoseSessionAsync(owner);
/// await cluster.AdvanceAsync(TimeSpan.FromSeconds(12));
/// Assert.NotEqual(owner, await cluster.LeaderAsync());
/// </code>
/// </example>
public sealed partial class TestCluster : IAsyncDisposable
{
    // More than any test reads; a run that makes more must not run out of memory.
    private const int LogMax = 100_000;
    private const int LinesShown = 20;

    // Longer than any time to live, deadline or pause with the default options.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly Recent<TestLogLine> _log = new(LogMax);
    private readonly List<TestMember> _members = [];
    private readonly Action<OrchestratorOptions>? _configure;
    private readonly IServiceProvider? _services;
    private readonly Random _random;

    private TestCluster(
        IServiceProvider? services, int seed, Action<OrchestratorOptions>? configure, ModelEtcdOptions? etcd)
    {
        _services = services;
        Seed = seed;
        _random = new Random(seed);
        _configure = configure;
        Etcd = new ModelEtcd((etcd ?? new ModelEtcdOptions()) with { Seed = seed });
    }

    /// <summary>Print it when a test fails: it reproduces the run.</summary>
    public int Seed { get; }

    /// <summary>The simulated etcd, with its fault injection.</summary>
    public ModelEtcd Etcd { get; }

    /// <summary>The clock that all members share.</summary>
    public VirtualTime Time => Etcd.Time;

    /// <summary>The members, in the order of their first start; including those that are not running.</summary>
    public IReadOnlyList<TestMember> Members => _members;

    /// <summary>What the members have logged, oldest first, without debug messages.</summary>
    public IReadOnlyList<TestLogLine> Log => _log;

    /// <summary>Creates a store and starts members. No time has passed yet.</summary>
    /// <param name="members">How many: <c>node-1</c>, <c>node-2</c> and so on.</param>
    /// <param name="seed">Decides the order of what happens.</param>
    /// <param name="configure">
    /// Adds reactors and sets options, as in the application. Called at each start of a member. The cluster sets etcd
    /// and the member's name. If no reactor is added, a no-op reactor is used.
    /// </param>
    /// <param name="etcd">The store's options and faults; null means one healthy server.</param>
    public static Task<TestCluster> StartAsync(
        int members = 3, int seed = 1, Action<OrchestratorOptions>? configure = null, ModelEtcdOptions? etcd = null) =>
        StartAsync(services: null, members, seed, configure, etcd);

    /// <summary>Creates a store and starts members that have a container. No time has passed yet.</summary>
    /// <param name="services">What scheduled tasks, jobs and reactors get. All members share it, and the test disposes
    /// of it.</param>
    /// <param name="members">How many: <c>node-1</c>, <c>node-2</c> and so on.</param>
    /// <param name="seed">Decides the order of what happens.</param>
    /// <param name="configure">Adds schedules, jobs and reactors, as in the application.</param>
    /// <param name="etcd">The store's options and faults; null means one healthy server.</param>
    public static Task<TestCluster> StartAsync(
        IServiceProvider? services, int members = 3, int seed = 1, Action<OrchestratorOptions>? configure = null,
        ModelEtcdOptions? etcd = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(members);
        var cluster = new TestCluster(services, seed, configure, etcd);
        for (int i = 0; i < members; i++)
        {
            cluster.Add(null);
        }

        return Task.FromResult(cluster);
    }

    /// <summary>Advances time.</summary>
    public Task AdvanceAsync(TimeSpan by)
    {
        Time.Advance(by);
        return Task.CompletedTask;
    }

    /// <summary>Advances time until a condition holds.</summary>
    /// <param name="condition">Evaluated whenever something has happened.</param>
    /// <param name="limit">How far the time may move; null is 2 minutes.</param>
    /// <exception cref="TimeoutException">
    /// The condition was not met in time; the message includes the last lines of the log.
    /// </exception>
    public Task RunUntilAsync(Func<bool> condition, TimeSpan? limit = null) =>
        Time.TryRunUntil(condition, limit ?? Patience)
            ? Task.CompletedTask
            : throw new TimeoutException($"The condition does not hold after {limit ?? Patience}, with seed "
                + $"{Seed}.{LastLines()}");

    /// <summary>Advances time until a member leads.</summary>
    /// <param name="limit">How far the time may move; null is 2 minutes.</param>
    /// <exception cref="TimeoutException">There is no leader.</exception>
    public async Task<TestMember> LeaderAsync(TimeSpan? limit = null)
    {
        await RunUntilAsync(() => _members.Exists(member => member.IsLeader), limit).ConfigureAwait(false);
        return _members.First(member => member.IsLeader);
    }

    /// <summary>Ends all processes. Nothing is handed over.</summary>
    public ValueTask DisposeAsync()
    {
        foreach (TestMember member in _members)
        {
            member.Process.Dispose();
        }

        return ValueTask.CompletedTask;
    }

    /// <summary>For messages: what was logged last.</summary>
    internal string LastLines() =>
        string.Concat(_log.TakeLast(LinesShown).Select(line => $"{Environment.NewLine}{line}"));
}
