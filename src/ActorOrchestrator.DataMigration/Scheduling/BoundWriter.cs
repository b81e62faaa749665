using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling.Placing;

namespace ActorOrchestrator.DataMigration.Scheduling;

/// <summary>Writes who serves what. All that a decision has relied on is proved with it (M3).</summary>
/// <remarks>Only the leader writes bounds, and it sees all that it has written before it decides again. So what is
/// left to prove is what others can change, and what other groups of the same tick can.</remarks>
/// <param name="keys">The keys of the cluster.</param>
/// <param name="options">How it behaves.</param>
/// <param name="revision">Of the snapshot that the decisions are taken on: the epoch of new bounds (M11).</param>
/// <param name="now">The wall clock.</param>
internal sealed class BoundWriter(DmKeys keys, MigrationOptions options, long revision, DateTimeOffset now)
{
    private readonly long _now = now.ToUnixTimeMilliseconds();

    /// <summary>A source leaves a worker.</summary>
    public PatchGroup Unbind(PatchGroup group, string worker, string source) =>
        group.Mutate(keys.Bounds, new BoundId(worker, source), _ => Patch.Delete);

    /// <summary>A source gets a worker. What it leaves has to be deleted before, in the same group.</summary>
    /// <param name="group">The group.</param>
    /// <param name="source">The source; its configuration must be there.</param>
    /// <param name="worker">The worker; it must be alive.</param>
    /// <param name="left">Sources that must have left the worker: they have made room.</param>
    public PatchGroup Bind(PatchGroup group, string source, WorkerView worker, IEnumerable<SourceView> left)
    {
        var id = new BoundId(worker.Name, source);
        PatchGroup bound = left.Aggregate(group, (some, gone) => some.Require(
            keys.Bounds, new BoundId(worker.Name, gone.Id), old => old is Lookup<BoundRecord>.Absent
                ? Requirement.Met
                : Stale($"{gone.Id} has not left {worker.Name}")));
        return bound
            .Require(keys.Alive, worker.Name, old => Present(old, $"worker {worker.Name} is lost"))
            .Require(keys.Workers, worker.Name, old => Present(old, $"worker {worker.Name} was removed"))
            .Mutate(keys.Bounds, id, _ => Patch.Set(new BoundRecord(source, worker.Name, revision)))
            .Mutate(keys.LastBounds, worker.Name, old => Changed(old, new LastBoundRecord(), last => last with
            {
                Sources =
                [
                    .. last.Sources.Remove(source, StringComparer.Ordinal).Prepend(source).Take(worker.Capacity),
                ],
            }));
    }

    /// <summary>Proves that a source is still configured.</summary>
    public PatchGroup RequireSource(PatchGroup group, string source) =>
        group.Require(keys.Sources, source, old => Present(old, $"source {source} was removed"));

    /// <summary>Notes an automatic move, as far as somebody wants to know.</summary>
    public PatchGroup Moved(PatchGroup group, SourceView source) =>
        options.MovesPerMinuteMax == 0 && source.Place.LostWorker is ""
            ? group
            : group.Mutate(keys.Places, source.Id, old => Changed(
                old, source.Place, place => Damping.Moved(place, options, _now)));

    /// <summary>Notes that a source waits for the worker that it has lost.</summary>
    public PatchGroup Lost(PatchGroup group, SourceView source, string worker) => options.HoldForLast == TimeSpan.Zero
        ? group
        : group.Mutate(keys.Places, source.Id, old => Changed(
            old, source.Place, place => place with { LostWorker = worker, LostAt = _now }));

    /// <summary>Notes that a worker was lost while it served something.</summary>
    public PatchGroup Lost(PatchGroup group, WorkerView worker) => group.Mutate(
        keys.Health, worker.Name, old => Changed(old, new HealthRecord(), health => health with
        {
            Losses = [.. health.Losses.Append(_now).TakeLast(Limits.LossesKept)],
        }));

    /// <summary>Says the same again, so that the worker hears it (M10).</summary>
    public PatchGroup Kick(PatchGroup group, WorkerView worker, string source)
    {
        PatchGroup kicked = group.Mutate(keys.Bounds, new BoundId(worker.Name, source), Again);
        return worker.Relay is "" ? kicked : kicked.Mutate(keys.RelayWorkers, worker.Name, Again);
    }

    /// <summary>The same value again; nothing if there is none.</summary>
    public static PatchResult<T> Again<T>(Lookup<T> old) =>
        old is Lookup<T>.Found found ? Patch.Set(found.Value) : Patch.Unchanged;

    // What nobody can read is left alone, and stops nothing else.
    private static PatchResult<T> Changed<T>(Lookup<T> old, T first, Func<T, T> change) =>
        old is Lookup<T>.Malformed ? Patch.Unchanged : Patch.Set(change(old.OrElse(first)));

    private static Requirement Present<T>(Lookup<T> old, string missing) =>
        old is Lookup<T>.Absent ? Stale(missing) : Requirement.Met;

    private static Requirement Stale(string what) => Requirement.Abort(Refusal.Stale,
        $"The state has changed: {what}.");
}
