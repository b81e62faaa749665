namespace ActorOrchestrator.Cluster;

/// <summary>The errors of this package.</summary>
internal static class Errors
{
    public static ImmutableArray<AoError> All => ClusterCatalogue.Lines;
}
