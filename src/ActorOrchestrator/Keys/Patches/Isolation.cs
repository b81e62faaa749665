namespace ActorOrchestrator;

/// <summary>Which concurrent changes conflict with a group.</summary>
public enum Isolation
{
    /// <summary>
    /// Changes to the keys that the group writes or requires. Keys that it only reads may change concurrently (write
    /// skew).
    /// </summary>
    WriteSet,

    /// <summary>Also changes of every key that it reads.</summary>
    ReadWriteSet,

    /// <summary>Every change below a prefix, also of keys that did not exist. Such groups are committed one by one.
    /// </summary>
    SerializablePrefix,
}

/// <summary>How the store proves that an absent key was absent all the time, and not created and deleted
/// again.</summary>
public enum AbsenceGuard
{
    /// <summary>
    /// Detects deletes by orchestrators. Costs nothing extra, but a delete of a nearby key counts as a conflict.
    /// </summary>
    Epoch,

    /// <summary>Detects deletes by any client, and by lease expiry. Costs a second transaction.</summary>
    Hold,
}
