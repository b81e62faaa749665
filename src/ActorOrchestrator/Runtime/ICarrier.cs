namespace ActorOrchestrator.Runtime;

/// <summary>Carries a loop: gives it one message at a time, and does what it cannot do itself. In production an actor;
/// in a simulation a single thread with virtual time.</summary>
internal interface ICarrier
{
    /// <summary>The loop itself, as others see it.</summary>
    IPeer Self { get; }

    /// <summary>Who started it.</summary>
    IPeer Parent { get; }

    /// <summary>Sends the loop a message later. It replaces a reminder of the same name.</summary>
    void Remind(string name, TimeSpan after, ILocalMessage message);

    /// <summary>Drops a reminder, also one whose message is under way.</summary>
    void Forget(string name);

    /// <summary>Starts a child. What it throws ends it: see <see cref="ChildEnded"/>.</summary>
    IPeer Start(string name, LoopSpec spec);

    /// <summary>Asks to be told by <see cref="ChildEnded"/> when somebody who is no child ends.</summary>
    void Watch(IPeer peer);

    /// <summary>Ends a child after the message that it handles now.</summary>
    void Stop(IPeer child);
}

/// <summary>A child, or somebody who is watched, has ended.</summary>
/// <param name="Child">Who.</param>
/// <param name="Cause">What it threw; null if it was stopped.</param>
internal sealed record ChildEnded(IPeer Child, Exception? Cause) : IInnerMessage
{
    /// <summary>What is to follow, if the child was the actor of a job and has thrown.</summary>
    public FailureResponse Response { get; init; }
}
