namespace ActorOrchestrator;

/// <summary>Why all keys are read anew.</summary>
public enum ResyncReason
{
    /// <summary>The history that the watch needs is compacted.</summary>
    Compacted,

    /// <summary>A revision that must have come did not come.</summary>
    Silent,

    /// <summary>The regular comparison with the store.</summary>
    Audit,

    /// <summary>Somebody asked for it.</summary>
    Requested,
}
