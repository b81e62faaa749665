using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Projections;
using Akka.Actor;

namespace ActorOrchestrator;

/// <summary>Adds entities to an orchestrator.</summary>
public static class EntityOptionsExtensions
{
    /// <summary>Runs entities of a kind in this process, and offers them as <see cref="IEntities{TState}"/>.</summary>
    /// <typeparam name="TActor">Made from a scope of the container at each activation.</typeparam>
    /// <typeparam name="TState">What is stored for each entity.</typeparam>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="kind">1 to 64 letters, digits and hyphens. No kind of jobs may have the same name.</param>
    /// <param name="configure">Changes the defaults.</param>
    public static OrchestratorOptions AddEntities<TActor, TState>(
        this OrchestratorOptions options, string kind, Action<EntityOptions<TState>>? configure = null)
        where TActor : EntityActor<TState>
    {
        if (typeof(TActor).IsAssignableTo(typeof(IActorStash)))
        {
            throw new NotSupportedException(
                $"{typeof(TActor).Name} has a stash, but a stashed command would count as handled. Keep commands that "
                + "must wait in the state.");
        }

        return EntityKind.AddTo(
            options, kind, configure, behavior => new ActorInstance<TState>(typeof(TActor), behavior), typeof(TActor));
    }

    /// <summary>Offers <see cref="IEntities{TState}"/> for entities that other processes run.</summary>
    public static OrchestratorOptions AddEntityClient<TState>(
        this OrchestratorOptions options, string kind, Action<EntityOptions<TState>>? configure = null) =>
        EntityKind.AddTo(options, kind, configure, activate: null);

    /// <summary>Adds a projection, which gets the latest states of a kind. Of the processes that add it, one runs it.
    /// </summary>
    /// <remarks>It is the only job of a kind, and both have its name. So <c>ao job</c> shows, pauses and resets it.
    /// </remarks>
    /// <typeparam name="TProjection">Made from a new scope of the container for each batch.</typeparam>
    /// <typeparam name="TState">As in <c>AddEntities</c> or <c>AddEntityClient</c>, which this process calls too.
    /// </typeparam>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="name">1 to 64 letters, digits and hyphens. No kind may have the same name.</param>
    /// <param name="kind">Of the entities. Needed only if several kinds have that state.</param>
    public static OrchestratorOptions AddProjection<TProjection, TState>(
        this OrchestratorOptions options, string name, string? kind = null)
        where TProjection : class, IProjection<TState>
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(name);
        ProjectionKind.AddTo<TProjection, TState>(options, name, kind);
        return options;
    }
}
