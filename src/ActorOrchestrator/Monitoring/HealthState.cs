namespace ActorOrchestrator.Monitoring;

/// <summary>Whether a subtask, feed, job or member gets on, and if not, whether it will by itself. The worst first.
/// </summary>
internal enum HealthState
{
    /// <summary>It stays stopped until a person acts.</summary>
    Failed,

    /// <summary>It should run, and no living member has it.</summary>
    NoWorker,

    /// <summary>Its failure may pass, and it is tried again.</summary>
    Retrying,

    /// <summary>A person has paused it, or disabled its source.</summary>
    Paused,

    /// <summary>It starts, moves, or waits for a lock.</summary>
    Waiting,

    Normal,

    Finished,
}
