using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers.Relaying;

/// <summary>Says which logs a worker copies, and which copies it deletes.</summary>
internal static class RelayKeeping
{
    /// <summary>Whether a worker that serves a source copies its log, or has paused that.</summary>
    public static bool IsRelayed(WorkerTick work, string source) =>
        work.Snapshot.ValueOf(work.Keys.RelayStages, source)?.Expect is Stage.Running or Stage.Paused
        && (HasOwnRelay(work, source) || source.Equals(Named(work), StringComparison.Ordinal));

    public static IEnumerable<(SubtaskId Id, SubtaskOrder Order)> Of(
        WorkerTick work, ImmutableArray<BoundRecord> served)
    {
        foreach (BoundRecord bound in served.Where(bound => IsCopiedByNamed(work, bound.Source)))
        {
            NeededLog.Tell(work, served, bound.Source);
        }

        HashSet<string> relayed =
        [
            with(StringComparer.Ordinal),
            .. served.Select(bound => bound.Source).Append(Named(work))
                .Where(source => source is not "" && IsRelayed(work, source)),
        ];
        HashSet<string> copied =
        [
            with(StringComparer.Ordinal),
            .. work.Snapshot.Entries(work.Keys.RelayCopies, work.Worker).Select(copy => copy.Key.Source),
        ];
        foreach (string source in relayed.Where(source => !copied.Contains(source)))
        {
            // It is noted before there is anything to delete: so no copy is forgotten on the disk.
            work.Write(Note(work, source, Patch.Set(new CopyRecord())));
        }

        foreach (string source in copied)
        {
            var id = SubtaskId.RelayOf(source);
            if (relayed.Contains(source))
            {
                yield return (id, Order(work, source, RelayUse.Write) with { Purge = Purge(work, served, source) });
            }
            else if (work.Crew.Subtasks.GetValueOrDefault(id) is { Stage: Stage.Finished })
            {
                work.Write(Note(work, source, Patch.Delete));
            }
            else if (!IsKept(work, source) && !IsInDoubt(work, source))
            {
                yield return (id, Order(work, source, RelayUse.Delete));
            }
        }
    }

    /// <summary>Writes down whether there is a copy.</summary>
    private static PatchGroup Note(WorkerTick work, string source, PatchResult<CopyRecord> what) =>
        PatchGroup.Named($"relay/{source}").Mutate(
            work.Keys.RelayCopies, new BoundId(work.Worker, source), _ => what);

    private static SubtaskOrder Order(WorkerTick work, string source, RelayUse use)
    {
        var stage = work.Snapshot.Get(work.Keys.RelayStages, source) as Lookup<StageRecord>.Found;
        var config = new SubtaskConfig("", source)
        {
            From = work.Snapshot.ValueOf(work.Keys.Sources, source)?.From ?? new Upstream(),
        };
        bool isPaused = use is RelayUse.Write && stage?.Value.Expect is Stage.Paused;
        return new SubtaskOrder(0, config, isPaused, stage?.State.ModRevision ?? 0) { Relay = use };
    }

    private static PurgeOrder Purge(WorkerTick work, ImmutableArray<BoundRecord> served, string source) => new(
        work.Snapshot.ValueOf(work.Keys.Sources, source)?.Purge ?? new SourcePurge(),
        NeededLog.From(work, served, source));

    /// <summary>A worker that begins again goes on with its copy, unless another one has taken the source meanwhile.
    /// </summary>
    private static bool IsKept(WorkerTick work, string source) => HasOwnRelay(work, source)
        && (work.Snapshot.ValueOf(work.Keys.Serving, source) is not { } serving
            || serving.Worker.Equals(work.Worker, StringComparison.Ordinal));

    /// <summary>Whether a value that says if the copy is wanted cannot be read.</summary>
    private static bool IsInDoubt(WorkerTick work, string source) =>
        work.Snapshot.IsUnreadable(work.Keys.Sources, source)
        || work.Snapshot.IsUnreadable(work.Keys.RelayStages, source)
        || work.Snapshot.IsUnreadable(work.Keys.RelayWorkers, work.Worker);

    /// <summary>Whether workers that were named copy a log, whoever serves its source.</summary>
    private static bool IsCopiedByNamed(WorkerTick work, string source) => !HasOwnRelay(work, source)
        && work.Snapshot.Get(work.Keys.RelayStages, source) is Lookup<StageRecord>.Found;

    /// <summary>Whether whoever serves a source relays it.</summary>
    private static bool HasOwnRelay(WorkerTick work, string source) =>
        work.Snapshot.ValueOf(work.Keys.Sources, source) is { EnableRelay: true };

    /// <summary>The source that somebody has named for this worker; empty for none.</summary>
    private static string Named(WorkerTick work) =>
        work.Snapshot.ValueOf(work.Keys.RelayWorkers, work.Worker)?.Source ?? "";
}
