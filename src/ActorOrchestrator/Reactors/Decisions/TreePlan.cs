namespace ActorOrchestrator.Reactors;

/// <summary>Which trees are to run. Pure.</summary>
internal static class TreePlan
{
    public static bool IsWanted(ReactorScope scope, in TreeFacts facts) => !facts.IsDraining && scope switch
    {
        ReactorScope.Owner => facts.IsLeading && facts.IsSchemaRight,
        ReactorScope.Member => facts.HasSession && facts.IsSchemaRight,
        ReactorScope.Unfenced => facts.HasStandaloneLease,
        _ => throw new InvalidOperationException($"{scope} is not a scope."),
    };
}

/// <summary>All that the decision depends on.</summary>
internal readonly record struct TreeFacts(
    bool HasSession, bool HasStandaloneLease, bool IsLeading, bool IsSchemaRight, bool IsDraining);
