namespace ActorOrchestrator;

/// <summary>Which concurrent changes conflict with a group.</summary>
public enum Isolation
{
    /// <summary>Changes of the keys that it writes, and of those that it requires. What it only reads may change at the
    /// same moment (write skew).</summary>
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
    /// <summary>Deletes by orchestrators are noticed. Costs nothing, but a delete nearby is treated as a
    /// conflict.</summary>
    Epoch,

    /// <summary>Deletes by anybody are noticed, also by leases that end. Costs a second transaction.</summary>
    Hold,
}
