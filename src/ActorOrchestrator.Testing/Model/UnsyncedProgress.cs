namespace ActorOrchestrator.Testing.Model;

/// <summary>How a progress request is handled on a stream with a watch that is behind.</summary>
public enum UnsyncedProgress
{
    /// <summary>It is dropped, as in etcd since 3.4.25 and 3.5.8: the client has to ask again.</summary>
    Dropped,

    /// <summary>
    /// It is answered as soon as all watches of the stream have caught up, as the embedded server does.
    /// </summary>
    Remembered,

    /// <summary>It is answered at once, with a revision that the watch has not seen: the fault of older versions
    /// (etcd#15220). They answer on a stream without watches, too.</summary>
    Answered,
}
