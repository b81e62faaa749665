namespace ActorOrchestrator.Dashboard.Views;

/// <summary>Judges the health of a member. Pure.</summary>
internal static class Health
{
    public static HealthState Of(ClusterMember member)
    {
        if (member is not { Silence: null, Status: { } status })
        {
            // Of a member without an address only its lease is known, and that lives.
            return member is { Silence: not null, Address: not "" } ? HealthState.Retrying : HealthState.Normal;
        }

        Trouble[] troubles = [.. status.Troubles, .. status.Trees.SelectMany(tree => tree.Troubles)];
        return status.Phase switch
        {
            _ when troubles.Any(trouble => trouble.IsFatal) => HealthState.Failed,
            _ when troubles is not [] => HealthState.Retrying,
            OrchestratorPhase.Restarting => HealthState.Retrying,
            _ when status.Trees.Any(tree => tree.Waits is WaitReason.Paused) => HealthState.Paused,
            OrchestratorPhase.Running => HealthState.Normal,
            _ => HealthState.Waiting,
        };
    }
}
