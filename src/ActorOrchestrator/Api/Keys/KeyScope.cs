namespace ActorOrchestrator;

/// <summary>Who deletes the keys of a kind. It decides how the absence of such a key can be guarded.</summary>
public enum KeyScope
{
    /// <summary>Orchestrators only, in transactions.</summary>
    Owned,

    /// <summary>Anybody.</summary>
    Shared,

    /// <summary>Leases that end.</summary>
    LeaseBound,
}
