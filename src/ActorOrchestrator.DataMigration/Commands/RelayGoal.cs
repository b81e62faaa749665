using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.Scheduling.Commands;

namespace ActorOrchestrator.DataMigration.Commands;

/// <summary>Decides whether the workers have carried out the commands about a source's relay. Pure.</summary>
internal static class RelayGoal
{
    /// <summary>What is still missing, as a sentence; null for nothing.</summary>
    public static string? Missing(SchedulerView view, string source)
    {
        (DmKeys keys, Snapshot snapshot) = (view.Keys, view.Snapshot);
        List<string> assigned = [.. RelayRules.WorkersOf(view, source)];
        if (view.Source(source) is { Config.EnableRelay: true, Bound: { } bound })
        {
            assigned.Add(bound.Worker.Name);
        }

        Stage? wanted = snapshot.ValueOf(keys.RelayStages, source)?.Expect;
        foreach (WorkerView worker in view.Workers)
        {
            bool isAssigned = assigned.Contains(worker.Name, StringComparer.Ordinal);
            if (isAssigned && (wanted is Stage.Running || (wanted is Stage.Paused && worker.IsOnline)))
            {
                ReportRecord? report = keys.ReportOf(snapshot, worker.Name, SubtaskId.RelayOf(source));
                if (report?.Stage != wanted)
                {
                    string state = wanted is Stage.Running ? "running" : "paused";
                    return $"The relay of {source} is not {state} on {worker.Name} yet. {report?.Error}".TrimEnd();
                }
            }

            // An offline worker deletes its copy when it returns.
            bool hasCopy = snapshot.ValueOf(keys.RelayCopies, new BoundId(worker.Name, source)) is not null;
            if (!isAssigned && worker.IsOnline && hasCopy)
            {
                return $"Worker {worker.Name} still has a relay log of {source}.";
            }
        }

        return null;
    }
}
