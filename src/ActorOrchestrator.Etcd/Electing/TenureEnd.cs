namespace ActorOrchestrator.Etcd;

/// <summary>How a leadership or the hold of a lock ended.</summary>
public enum TenureEnd
{
    /// <summary>The owner resigned or unlocked, and the key was deleted.</summary>
    GivenBack,

    /// <summary>Somebody else deleted the key.</summary>
    KeyGone,

    /// <summary>The session is over; the key vanishes with its lease.</summary>
    SessionLost,
}
