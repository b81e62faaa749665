namespace ActorOrchestrator;

/// <summary>Who may delete keys of this kind. It determines how the absence of such a key can be guarded.</summary>
public enum KeyScope
{
    /// <summary>Deleted only by orchestrators, in transactions.</summary>
    Owned,

    /// <summary>May be deleted by any client.</summary>
    Shared,

    /// <summary>Deleted when their lease ends.</summary>
    LeaseBound,
}
