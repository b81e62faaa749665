namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>Whether a subtask gets on, and if not, whether it will by itself. The worst first.</summary>
internal enum SubtaskHealth
{
    /// <summary>It stays stopped until a person resumes it.</summary>
    Failed,

    /// <summary>It should run, and no living worker has its source.</summary>
    NoWorker,

    /// <summary>Its failure may pass, and it is tried again.</summary>
    Retrying,

    /// <summary>A person has paused it, or disabled its source.</summary>
    Paused,

    /// <summary>It starts, or waits for a lock or another subtask.</summary>
    Waiting,

    Normal,

    Finished,
}
