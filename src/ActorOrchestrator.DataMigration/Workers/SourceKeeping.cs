using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Takes and gives back sources, as the master's bounds say.</summary>
internal static class SourceKeeping
{
    /// <returns>The bounds that the worker may act on now.</returns>
    public static ImmutableArray<BoundRecord> Serve(WorkerTick work)
    {
        var served = ImmutableArray.CreateBuilder<BoundRecord>();
        var wanted = new HashSet<string>(StringComparer.Ordinal);
        foreach ((BoundId id, Lookup<BoundRecord>.Found bound) in work.Snapshot.Entries(work.Keys.Bounds, work.Worker))
        {
            if (work.Snapshot.Get(work.Keys.Sources, id.Source)
                is not Lookup<SourceConfig>.Found { Value.Enable: true })
            {
                continue;
            }

            wanted.Add(id.Source);
            if (Serving(work, id.Source) is { } serving && serving.Epoch == bound.Value.Epoch)
            {
                served.Add(bound.Value);
            }
            else if (!IsBusy(work, id.Source))
            {
                Acquire(work, id, bound.Value);
            }
        }

        foreach ((string source, ServingRecord serving) in work.Snapshot.All(work.Keys.Serving))
        {
            if (work.IsOurs(serving) && !wanted.Contains(source) && !IsBusy(work, source))
            {
                Release(work, source);
            }
        }

        return served.DrainToImmutable();
    }

    /// <summary>Gives all sources back.</summary>
    public static void GiveBack(WorkerTick work)
    {
        foreach ((string source, ServingRecord serving) in work.Snapshot.All(work.Keys.Serving))
        {
            if (work.IsOurs(serving))
            {
                Release(work, source);
            }
        }
    }

    private static ServingRecord? Serving(WorkerTick work, string source) =>
        work.Snapshot.Get(work.Keys.Serving, source) is Lookup<ServingRecord>.Found { Value: var serving }
        && work.IsOurs(serving)
            ? serving
            : null;

    /// <summary>Whether a runner still acts on an older bound, or on one of an earlier session.</summary>
    private static bool IsBusy(WorkerTick work, string source) => !work.IsCrewOurs
        || work.Crew.Subtasks.Keys.Any(id => !id.IsRelay && id.Source.Equals(source, StringComparison.Ordinal));

    private static void Acquire(WorkerTick work, BoundId id, BoundRecord bound)
    {
        var mine = new ServingRecord(work.Worker, bound.Epoch, work.Incarnation);
        if (work.Snapshot.Get(work.Keys.Serving, id.Source) is Lookup<ServingRecord>.Found { Value: var other }
            && !work.IsOurs(other))
        {
            return; // W2: its end is a change, and so a tick.
        }

        work.Write(PatchGroup.Named($"acquire/{id}")
            .Require(work.Keys.Bounds, id, now => now is Lookup<BoundRecord>.Found found
                && found.Value.Epoch == bound.Epoch
                    ? Requirement.Met
                    : Requirement.Abort("AO-WRK-4206", $"{id.Source} is now bound to another worker."))
            .Mutate(work.Keys.Serving, id.Source, now => now is Lookup<ServingRecord>.Found found
                && !work.IsOurs(found.Value)
                    ? Patch.Abort("AO-WRK-4208", $"{id.Source} is still served by {found.Value.Worker}.")
                    : Patch.Set(mine, LeaseBinding.Session)));
    }

    private static void Release(WorkerTick work, string source) => work.Write(
        PatchGroup.Named($"release/{source}").Mutate(
            work.Keys.Serving, source,
            now => now is Lookup<ServingRecord>.Found found && work.IsOurs(found.Value)
                ? Patch.Delete
                : Patch.Unchanged));
}
