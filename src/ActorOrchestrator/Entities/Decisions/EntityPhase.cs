namespace ActorOrchestrator.Entities;

/// <summary>The lifecycle of an entity in its partition. <c>docs/contributing/entities.md</c> has its diagram.
/// </summary>
internal enum EntityPhase
{
    /// <summary>It has no actor, and its first command waits for a retry.</summary>
    Passive,
    AwaitingRoom,
    Loading,
    Ready,
    Handling,

    /// <summary>Its next handler must not see uncommitted state.</summary>
    AwaitingCommit,

    /// <summary>Its actor is stopped, such as after a failure. It is passive once its turns are committed.</summary>
    Passivating,
}

internal static class EntityPhases
{
    /// <exception cref="InvalidOperationException">The lifecycle has no such transition.</exception>
    public static EntityPhase TransitionTo(this EntityPhase from, EntityPhase to) =>
        IsAllowed(from, to) ? to : throw new InvalidOperationException($"An entity cannot go from {from} to {to}.");

    private static bool IsAllowed(EntityPhase from, EntityPhase to) => (from, to) switch
    {
        (EntityPhase.Passive, EntityPhase.AwaitingRoom) => true,
        (EntityPhase.AwaitingRoom, EntityPhase.Loading) => true,
        (EntityPhase.Loading, EntityPhase.Ready) => true,
        (EntityPhase.Ready, EntityPhase.Handling or EntityPhase.Passive) => true,
        (EntityPhase.Handling, EntityPhase.Ready or EntityPhase.AwaitingCommit) => true,
        (EntityPhase.AwaitingCommit, EntityPhase.Ready) => true,
        (EntityPhase.Passivating, EntityPhase.Passive) => true,
        (not (EntityPhase.Passive or EntityPhase.AwaitingRoom), EntityPhase.Passivating) => true,
        _ => false,
    };
}
