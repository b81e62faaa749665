namespace ActorOrchestrator.TestSupport;

/// <summary>Which command runs a test class, such as <c>[Trait(Tier.Name, Tier.Slow)]</c>.</summary>
/// <remarks>A class without the trait runs in <c>./build.sh test</c>; it also runs in <c>--unit</c> if its project
/// needs no server.</remarks>
public static class Tier
{
    public const string Name = "Tier";

    /// <summary>Runs in <c>--unit</c> too: it needs no server, although others in its project do.</summary>
    public const string Unit = "Unit";

    /// <summary>Is left out of <c>--unit</c>, also if it needs no server: it takes many seconds.</summary>
    public const string Full = "Full";

    /// <summary>Runs only in <c>--slow</c>: it takes more than a few seconds, and also passes on a busy machine.
    /// </summary>
    public const string Slow = "Slow";

    /// <summary>Runs only in <c>--slow</c>, also if its class or project names another tier, and with no other real
    /// deadline on the machine: it keeps up a load under short leases, or needs both cores.</summary>
    public const string Alone = "Alone";
}
