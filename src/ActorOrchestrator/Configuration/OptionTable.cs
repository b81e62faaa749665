namespace ActorOrchestrator.Configuration;

/// <summary>The keys of a configuration: an orchestrator's, and those of its reactors.</summary>
internal static class OptionTable
{
    /// <summary>Below it stand the reactors.</summary>
    public const string Reactors = "reactors";

    public static ImmutableArray<Option> OfOrchestrator { get; } =
        Option.Of(new OrchestratorOptions(), options => options.Advanced);

    public static ImmutableArray<Option> OfReactor { get; } =
        Option.Of(new ReactorOptions(), options => options.Advanced);
}
