using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>Feeds, jobs and members in the states that subtasks have. Pure.</summary>
internal static class Health
{
    public static HealthState Of(FeedView feed) => feed.State switch
    {
        FeedState.Failed => HealthState.Failed,
        _ when feed.IsHeld => HealthState.Failed,
        _ when feed.HasNoWorker => HealthState.NoWorker,
        FeedState.Warning => HealthState.Retrying,
        FeedState.Stopped => HealthState.Paused,
        FeedState.Pending => HealthState.Waiting,
        _ => HealthState.Normal,
    };

    /// <param name="job">The job.</param>
    /// <param name="hasMembers">Whether any member of its cluster runs.</param>
    public static HealthState Of(JobStatus job, bool hasMembers) => job.State switch
    {
        JobState.Stuck or JobState.Failed => HealthState.Failed,
        JobState.Waiting when !hasMembers => HealthState.NoWorker,
        JobState.Waiting or JobState.Stopping => HealthState.Waiting,
        JobState.Retrying => HealthState.Retrying,
        JobState.Paused => HealthState.Paused,
        JobState.Finished => HealthState.Finished,
        _ => HealthState.Normal,
    };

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

    /// <summary>What will not heal by itself is an error; what is being retried is not.</summary>
    public static Severity SeverityOf(HealthState health) =>
        health is HealthState.Failed or HealthState.NoWorker ? Severity.Error : Severity.Warning;
}
