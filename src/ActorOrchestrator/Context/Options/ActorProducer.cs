using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Context.Options;

/// <summary>Makes an application's actor from a scope of the container. It runs on that actor's own thread, so a slow
/// constructor holds up nothing else, and one that throws fails only its actor.</summary>
/// <param name="actor">Its type.</param>
/// <param name="services">The scope, unless there is a job, which has its own.</param>
/// <param name="job">Makes the job, which the constructor gets if it asks for it; null if there is none.</param>
internal sealed class ActorProducer(Type actor, IServiceProvider services, Func<IJob>? job) : IIndirectActorProducer
{
    /// <summary>Stands in for the container where there is none.</summary>
    public static IServiceProvider NoServices { get; } = new EmptyContainer();

    public Type ActorType => actor;

    public static Props PropsOf(Type actor, IServiceProvider? services, Func<IJob>? job = null) =>
        Props.CreateBy(new ActorProducer(actor, services ?? NoServices, job));

    public ActorBase Produce()
    {
        IJob? made = job?.Invoke();
        bool isAskedFor = actor.GetConstructors().SelectMany(constructor => constructor.GetParameters())
            .Any(parameter => parameter.ParameterType.IsInstanceOfType(made));
        return (ActorBase)ActivatorUtilities.CreateInstance(
            made?.Services ?? services, actor, isAskedFor ? [made!] : []);
    }

    public void Release(ActorBase actor)
    {
        // Whoever made the scope disposes of it, after the actor has ended.
    }

    private sealed class EmptyContainer : IServiceProvider
    {
        public object? GetService(Type serviceType) => null;
    }
}
