namespace ActorOrchestrator.EtcdServer;

/// <summary>How old revisions are compacted automatically.</summary>
public enum AutoCompactionMode
{
    /// <summary>Those that are older than some time.</summary>
    Periodic,

    /// <summary>All but the newest ones.</summary>
    Revision,
}
