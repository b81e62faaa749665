using System.Reflection;
using System.Text.RegularExpressions;
using Akka.Actor;

namespace ActorOrchestrator.Architecture.Tests.Rules;

/// <summary>A5: actors are internal and sealed, made by one <c>Props</c>, and a parent states its strategy.</summary>
internal static class Actors
{
    private const BindingFlags Own = BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    public static bool IsActor(Type type) => typeof(ActorBase).IsAssignableFrom(type);

    /// <param name="actor">The actor.</param>
    /// <param name="sources">The files that may hold it; its own are those that declare it.</param>
    public static IEnumerable<string> Violations(Type actor, IEnumerable<SourceFile> sources)
    {
        // What several actors have in common is an actor too, but nobody makes one.
        if (actor is { IsAbstract: true, IsVisible: false } || actor == typeof(EntityActor<>))
        {
            yield break;
        }

        if (actor is not { IsSealed: true, IsVisible: false })
        {
            yield return $"{actor}: an actor is internal and sealed.";
        }

        int props = actor.GetMethods(BindingFlags.Public | BindingFlags.Static | BindingFlags.DeclaredOnly)
            .Count(method => method.ReturnType == typeof(Props));

        // The orchestrator makes an application's actors from the container.
        bool isAdded = sources.Any(source => source.Says($"AddJobs<{actor.Name},")
            || source.Says($"AddEntities<{actor.Name},")
            || source.Says($"AddSingleton<{actor.Name}>") || source.Says($"AddReactorActor<{actor.Name}>"));
        if (props != 1 && !(props == 0 && isAdded))
        {
            yield return $"{actor}: one public static Props Props(...), not {props}.";
        }

        IEnumerable<SourceFile> own = sources.Where(source => source.Lines.Any(
            line => Regex.IsMatch(line, $@"\bclass {actor.Name}\b")));
        bool parent = own.Any(source => source.Says("Context.ActorOf("));
        if (parent && actor.GetMethod("SupervisorStrategy", Own, Type.EmptyTypes) is null)
        {
            yield return $"{actor}: it has children, so it overrides SupervisorStrategy (Akka's never gives up).";
        }
    }
}
