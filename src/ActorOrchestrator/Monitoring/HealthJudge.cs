using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Monitoring;

/// <summary>Says what the status of an orchestrator means for its host: restart it, or send it no work.
/// Pure.</summary>
internal static class HealthJudge
{
    /// <summary>Whether starting the process anew would help. A store that does not answer is no reason.</summary>
    public static ImmutableArray<HealthFinding> Live(OrchestratorStatus status) =>
    [
        .. status.Troubles.Where(trouble => trouble.IsFatal).Select(trouble =>
            new HealthFinding(HealthStatus.Unhealthy, trouble.Code, trouble.Reason, trouble.Since)),
        .. from tree in status.Trees
           from trouble in tree.Troubles
           where tree is { Phase: TreePhase.Failed, IsOff: true } || tree.IsSilent
           select Of(tree, trouble, HealthStatus.Unhealthy),
    ];

    /// <summary>Whether the member can do its work. Not leading is no reason against it.</summary>
    public static ImmutableArray<HealthFinding> Ready(OrchestratorStatus status)
    {
        HealthFinding? whole = status.Phase switch
        {
            OrchestratorPhase.Starting => Whole("AO-SES-1503", "there is no session with etcd yet"),
            OrchestratorPhase.Restarting => Whole("AO-SES-1501", "the session was lost, and the next is being opened"),
            OrchestratorPhase.Draining or OrchestratorPhase.Stopped =>
                Whole("AO-ORC-0103", "this process is handing over its work"),
            _ => null,
        };

        // A job that fails is no reason to keep requests away from its process, unless other processes can run it.
        IEnumerable<HealthFinding> ofJobs =
            from trouble in status.Troubles
            where !trouble.IsFatal
            let health = trouble.BlocksReadiness ? HealthStatus.Unhealthy : HealthStatus.Degraded
            select new HealthFinding(health, trouble.Code, trouble.Reason, trouble.Since);
        return whole is { } finding
            ? [finding, .. status.Trees.SelectMany(Ready).Where(found => found.Status is HealthStatus.Unhealthy)]
            : [.. status.Trees.SelectMany(Ready).Concat(ofJobs).OrderBy(found => found.Status)];

        HealthFinding Whole(string code, string reason) => new(HealthStatus.Unhealthy, code, reason, status.PhaseSince);
    }

    private static IEnumerable<HealthFinding> Ready(TreeStatus tree)
    {
        switch (tree.Phase)
        {
            // A process that knows what it waits for is ready: a rolling update stops the older ones only then.
            case TreePhase.Gating when tree.Troubles.IsEmpty:
                yield return new HealthFinding(
                    HealthStatus.Unhealthy, "AO-TRE-2704", $"{tree.Reactor}: {tree.WaitsFor}", tree.WaitsSince);
                break;
            case TreePhase.Starting when !tree.Troubles.Any(trouble => trouble.IsFatal):
                yield return new HealthFinding(
                    HealthStatus.Unhealthy, "AO-ORC-0106", $"{tree.Reactor}: {tree.WaitsFor}", tree.WaitsSince);
                break;
        }

        foreach (Trouble trouble in tree.Troubles)
        {
            yield return Of(tree, trouble, trouble.IsFatal ? HealthStatus.Unhealthy : HealthStatus.Degraded);
        }
    }

    private static HealthFinding Of(TreeStatus tree, Trouble trouble, HealthStatus status) =>
        new(status, trouble.Code, $"{tree.Reactor}: {trouble.Reason}", trouble.Since);
}

/// <summary>One reason why an orchestrator is not well.</summary>
/// <param name="Status">Degraded or unhealthy.</param>
/// <param name="Code">Of the catalogue.</param>
/// <param name="Reason">For people.</param>
/// <param name="Since">For how long it has been so.</param>
internal sealed record HealthFinding(HealthStatus Status, string Code, string Reason, TimeSpan Since);
