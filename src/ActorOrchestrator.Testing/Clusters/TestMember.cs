using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Testing.Clusters;

/// <summary>One process of a <see cref="TestCluster"/>: an orchestrator with its own client of etcd and its own clock.
/// </summary>
/// <example>
/// <code>
/// TestMember leader = await cluster.LeaderAsync();
/// OrchestratorStatus status = await leader.AskAsync(new OrchestratorProtocol.GetStatus());
/// </code>
/// </example>
public sealed class TestMember
{
    // More than any test reads; a run that makes more must not run out of memory.
    private const int EventsMax = 100_000;

    private readonly TestCluster _cluster;
    private readonly Recent<OrchestratorEvent> _events = new(EventsMax);

    internal TestMember(TestCluster cluster, string name, Action<OrchestratorOptions>? configure)
    {
        _cluster = cluster;
        Name = name;
        Configure = configure;
        Process = cluster.StartProcess(this);
    }

    /// <summary>Its name: as a member, as a client in faults and histories, and in the log.</summary>
    public string Name { get; }

    /// <summary>Whether its process is running or suspended.</summary>
    public bool IsRunning => !Process.IsDead;

    /// <summary>Whether its process is suspended.</summary>
    public bool IsPaused => Process.IsPaused;

    /// <summary>Whether it currently believes that it is the leader.</summary>
    public bool IsLeader => IsRunning && Process.Board.IsLeader;

    /// <summary>What its application sees of the leadership. Do not await it here: run the cluster until it is as
    /// expected.</summary>
    public ILeadership Leadership => Process.Board;

    /// <summary>The client of its process, for what its application does beside the orchestrator.</summary>
    public IEtcdClient Etcd => Process.Etcd;

    /// <summary>The lease of its session; 0 before there is one. After a loss it is that of the lost one, until the
    /// next has begun.</summary>
    public long LeaseId => _events.OfType<OrchestratorEvent.SessionStarted>().LastOrDefault()?.LeaseId ?? 0;

    /// <summary>Its events, oldest first, across all its restarts.</summary>
    public IReadOnlyList<OrchestratorEvent> Events => _events;

    /// <summary>
    /// The exceptions that its actors have thrown since its last start; each was handled as in production.
    /// </summary>
    public IReadOnlyList<Exception> Faults => Process.Loops.Faults;

    /// <summary>
    /// Why its orchestrator has asked the process to end; null if it has not. The process keeps running, so that a test
    /// can inspect it.
    /// </summary>
    public MemberFailure? Failure => Process.Failure;

    /// <summary>The schedules, as its application sees them. Each call advances time until it is done.</summary>
    /// <remarks>Their runs happen on the cluster's thread: they wait by <see cref="ScheduledRun.Time"/>, and without
    /// <c>ConfigureAwait(false)</c>.</remarks>
    /// <exception cref="InvalidOperationException">The process is not running.</exception>
    public ScheduleClient Schedules => IsRunning
        ? new ScheduleClient(() => Process.Setting) { Simulate = call => _cluster.Time.Run(call) }
        : throw new InvalidOperationException($"{Name} is not running. Call await cluster.RestartAsync({Name}).");

    internal SimulatedProcess Process { get; private set; }

    internal Action<OrchestratorOptions>? Configure { get; private set; }

    /// <summary>
    /// Sends a command, and advances time until the answer arrives; see <see cref="OrchestratorProtocol"/>.
    /// </summary>
    /// <exception cref="TimeoutException">
    /// AO-ORC-0105: no answer within the same timeout as in an application. The command may still take effect.
    /// </exception>
    public Task<TReply> AskAsync<TReply>(ICommand<TReply> command)
        where TReply : class
    {
        Task<TReply> answer = Send(command);
        return _cluster.Time.TryRunUntil(() => answer.IsCompleted, Process.Setting.TimeoutOf(command))
            ? answer
            : throw new TimeoutException(
                $"AO-ORC-0105  {Name} has not answered {command}. It may still happen.{_cluster.LastLines()}");
    }

    /// <summary>Sends a command without advancing time: the reply arrives while the cluster runs.</summary>
    /// <exception cref="InvalidOperationException">The process is not running.</exception>
    public Task<TReply> Send<TReply>(ICommand<TReply> command)
        where TReply : class
    {
        ArgumentNullException.ThrowIfNull(command);
        return IsRunning
            ? Typed<TReply>(Process.Ask(command))
            : throw new InvalidOperationException($"{Name} is not running. Call cluster.RestartAsync({Name}).");
    }

    /// <summary>The jobs of a kind, as its application sees them. Each call advances time until it is done.</summary>
    /// <remarks>Jobs that are methods run here, on the cluster's thread: they wait by <see cref="IJob.Time"/>, and
    /// without <c>ConfigureAwait(false)</c>. Actors need an actor system, which this cluster has not.</remarks>
    /// <param name="kind">Null for the only one whose values have this type.</param>
    /// <exception cref="InvalidOperationException">The process is not running.</exception>
    public IJobs<TValue> Jobs<TValue>(string? kind = null) => IsRunning
        ? new SimulatedJobs<TValue>(Process.Jobs<TValue>(kind), _cluster.Time)
        : throw new InvalidOperationException($"{Name} is not running. Call cluster.RestartAsync({Name}).");

    /// <summary>The name.</summary>
    public override string ToString() => Name;

    internal void Restart(Action<OrchestratorOptions>? configure)
    {
        Configure = configure ?? Configure;
        Process = _cluster.StartProcess(this);
    }

    internal void Note(OrchestratorEvent happened) => _events.Add(happened);

    private static async Task<TReply> Typed<TReply>(Task<object> answer) =>
        (TReply)await answer.ConfigureAwait(false);
}
