namespace ActorOrchestrator.EtcdServer;

/// <summary>Which old revisions are given up without being asked.</summary>
public enum AutoCompactionMode
{
    /// <summary>Those that are older than some time.</summary>
    Periodic,

    /// <summary>All but the newest ones.</summary>
    Revision,
}
