namespace ActorOrchestrator;

/// <summary>Why a tree does not tick. The first reason that applies is reported.</summary>
public enum WaitReason
{
    /// <summary>It ticks.</summary>
    None,

    /// <summary>The tenure or session is over.</summary>
    Fenced,

    /// <summary>The reactor has finished.</summary>
    Finished,

    /// <summary>The keys are being read for the first time.</summary>
    Loading,

    /// <summary>The keys are being read again.</summary>
    Resyncing,

    /// <summary>A tick is running.</summary>
    TickRunning,

    /// <summary>Groups are being committed.</summary>
    PendingGroups,

    /// <summary>The watch has not delivered the tree's own last write yet.</summary>
    Barrier,

    /// <summary>Ticks are paused by a command.</summary>
    Paused,

    /// <summary>The last tick failed.</summary>
    FaultBackoff,

    /// <summary>Nothing has changed.</summary>
    NotDue,

    /// <summary>Ticks are rate limited.</summary>
    RateLimited,
}
