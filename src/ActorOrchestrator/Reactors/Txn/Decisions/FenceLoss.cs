namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Why a tree may not write any more.</summary>
internal enum FenceLoss
{
    /// <summary>The leader key or member key is gone, or the gate is closed.</summary>
    KeyGone,

    /// <summary>Another process writes under this member's name.</summary>
    MarkerTaken,

    /// <summary>The lease of the session is gone.</summary>
    LeaseGone,
}
