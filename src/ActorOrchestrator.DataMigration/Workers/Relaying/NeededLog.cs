using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers.Relaying;

/// <summary>Knows the first file of a log that a subtask could still read. Who serves the source sees its subtasks, and
/// tells it to those who copy the log without serving.</summary>
internal static class NeededLog
{
    /// <returns>Empty if it is not known; null if no subtask reads the log.</returns>
    public static string? From(WorkerTick work, ImmutableArray<BoundRecord> served, string source)
    {
        if (work.Snapshot.HasUnreadable(work.Keys.SubtaskStages, source))
        {
            return "";
        }

        KeyValuePair<SubtaskId, Lookup<StageRecord>.Found>[] subtasks =
            [.. work.Snapshot.Entries(work.Keys.SubtaskStages, source)];
        BoundRecord? bound = served.FirstOrDefault(one => one.Source.Equals(source, StringComparison.Ordinal));
        return subtasks is [] ? null
            : bound is null ? work.Snapshot.ValueOf(work.Keys.Serving, source)?.NeededFrom ?? ""
            : subtasks.Select(subtask => From(work, bound, subtask.Key, subtask.Value.State.CreateRevision))
                .Min(StringComparer.Ordinal);
    }

    /// <summary>Writes it beside who serves the source: once for each file of the log.</summary>
    public static void Tell(WorkerTick work, ImmutableArray<BoundRecord> served, string source)
    {
        string? first = From(work, served, source) is { Length: > 0 } known ? known : null;
        if (work.Snapshot.ValueOf(work.Keys.Serving, source) is { } told
            && !string.Equals(told.NeededFrom, first, StringComparison.Ordinal))
        {
            work.Write(PatchGroup.Named($"needed/{source}").Mutate(
                work.Keys.Serving, source,
                now => now is Lookup<ServingRecord>.Found found && work.IsOurs(found.Value)
                    ? Patch.Set(found.Value with { NeededFrom = first }, LeaseBinding.Session)
                    : Patch.Unchanged));
        }
    }

    // The runner of an earlier task with the same name may still be on its way out: it knows nothing about this one.
    private static string? From(WorkerTick work, BoundRecord bound, SubtaskId id, long madeAt) =>
        work.Crew.Subtasks.GetValueOrDefault(id) is { IsOpen: true } status
        && status.Epoch == bound.Epoch && status.Wanted >= madeAt
            ? status.Runner.NeededFrom
            : "";
}
