namespace ActorOrchestrator;

/// <summary>Why all keys are read again.</summary>
public enum ResyncReason
{
    /// <summary>The history that the watch needs is compacted.</summary>
    Compacted,

    /// <summary>An expected revision did not arrive.</summary>
    Silent,

    /// <summary>The regular comparison with the store.</summary>
    Audit,

    /// <summary>It was requested by a command.</summary>
    Requested,
}
