using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>One tick of a worker: what it may look at, and what it wants to write.</summary>
internal sealed class WorkerTick(
    DmKeys keys, string worker, string incarnation, Snapshot snapshot, TickContext context, CrewStatus crew)
{
    private readonly ImmutableArray<PatchGroup>.Builder _groups = ImmutableArray.CreateBuilder<PatchGroup>();

    public DmKeys Keys => keys;

    public string Worker => worker;

    public string Incarnation => incarnation;

    public Snapshot Snapshot => snapshot;

    public DateTimeOffset Now => context.Now;

    public TimeSpan Elapsed => context.Elapsed;

    /// <summary>What the runners do, as far as they follow this session's orders.</summary>
    public CrewStatus Crew => IsCrewOurs ? crew : CrewStatus.None;

    /// <summary>Whether nothing of an earlier session runs any more.</summary>
    public bool IsCrewOurs => crew.Incarnation.Equals(incarnation, StringComparison.Ordinal);

    public ImmutableArray<PatchGroup> Groups => _groups.ToImmutable();

    /// <summary>What is done beside the store, when the groups are settled.</summary>
    public List<Effect> Effects { get; } = [];

    /// <summary>When to look again even if nothing changes.</summary>
    public TimeSpan? Again { get; private set; }

    public void Write(PatchGroup group) => _groups.Add(group);

    public void LookAgain(TimeSpan after) => Again = Again is { } other && other < after ? other : after;

    /// <summary>Begins a group that is committed only while this session serves the source.</summary>
    public PatchGroup Serving(string source, string name) => PatchGroup.Named(name).Require(
        keys.Serving, source,
        serving => serving is Lookup<ServingRecord>.Found found && IsOurs(found.Value)
            ? Requirement.Met
            : Requirement.Abort("AO-WRK-4202", $"{worker} no longer serves {source}."));

    /// <summary>As <see cref="Serving"/>, and only while there is the subtask: who stops a task finds nothing of it
    /// afterwards.</summary>
    public PatchGroup Working(ShardId shard, string name) => Serving(shard.Source, $"{name}/{shard}").Require(
        keys.SubtaskStages, new SubtaskId(shard.Source, shard.Task),
        stage => stage is Lookup<StageRecord>.Found
            ? Requirement.Met
            : Requirement.Abort("AO-WRK-4202", $"Task {shard.Task} of {shard.Source} was stopped."));

    public bool IsOurs(ServingRecord serving) => IsSame(serving.Worker, serving.Incarnation);

    public bool IsOurs(AliveRecord alive) => IsSame(alive.Name, alive.Incarnation);

    private bool IsSame(string name, string session) =>
        name.Equals(worker, StringComparison.Ordinal) && session.Equals(incarnation, StringComparison.Ordinal);
}
