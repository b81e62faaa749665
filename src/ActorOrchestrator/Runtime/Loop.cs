namespace ActorOrchestrator.Runtime;

/// <summary>What an actor does, without the actor: a state and its reaction to one message at a time.</summary>
/// <remarks>
/// A loop waits for nothing, and has no thread, no clock and no socket of its own. So a whole cluster of loops runs on
/// one thread in virtual time, and what is simulated is what is shipped.
/// </remarks>
internal abstract class Loop
{
    /// <summary>Whether all children end when one of them throws: each has concluded from what others know.</summary>
    public virtual bool ChildrenEndTogether => false;

    /// <summary>Whether it logs what its children throw, so that its carrier does not.</summary>
    public virtual bool LogsFailuresOfChildren => false;

    /// <summary>Called once, before the first message.</summary>
    public virtual void Begin()
    {
    }

    /// <summary>Takes one message.</summary>
    /// <returns>False if it is none that the loop knows.</returns>
    public abstract bool Handle(object message, IPeer sender);

    /// <summary>Called once, after the last message: closes what is open.</summary>
    public virtual void End()
    {
    }
}

/// <summary>What a loop is made of: whoever starts a child says this, and its carrier makes it.</summary>
internal abstract record LoopSpec
{
    public abstract Loop Make(ICarrier carrier);
}
